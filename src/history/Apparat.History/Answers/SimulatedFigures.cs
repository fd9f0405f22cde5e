namespace Apparat.History;

/// <summary>Lets an author's text rest on the runs.</summary>
internal sealed class SimulatedFigures(SimulationResults results, MachineWording? machine)
{
    private readonly AnswerVariants _trials = results.Trials;

    public void AddTo(QuotableFigures findings)
    {
        foreach (
            var (name, test) in new[]
            {
                ("", _trials.Main),
                (" if well backed", _trials.WellBacked),
                (" from the later day", _trials.Later),
            }
        )
        {
            if (test is null)
                continue;
            AddRuns(name, test.With);
            AddRuns($" without the powers{name}", test.Without);
            findings.Add($"wins that needed the powers{name}", results.WinsThatNeeded(test));
        }
        if (_trials.Support is { } support)
            findings.Add("support at the start", new((int)Math.Round(100 * support), 100));
        AddMajorities(findings);
        foreach (var cause in _trials.Causes)
            AddRuns($" without {cause.Name}", cause.Plan);
        foreach (var version in _trials.Quoted)
            AddRuns($" if {version.Name}", version.Plan);
        foreach (var body in machine?.Table.Bodies ?? [])
            findings.Add($"years with a majority in {body.Name}", Frequency.Of(body.Lines[0].Shares[1..], share => share?.Median > 50));

        void AddRuns(string version, EnsemblePlan plan) => findings.AddRuns(results.Bar(version, plan));
    }

    private void AddMajorities(QuotableFigures findings)
    {
        if (SupporterColumns.Of(_trials.Scenario) is not { } layout || results.EndingsOf(_trials.Unchanged).Supporters is not { } runs)
            return;
        var shares = new SupporterShares(runs);
        foreach (var (body, id) in layout.Bodies.Index())
        {
            foreach (var (day, date) in layout.Days.Index().Skip(1))
                findings.Add(
                    Invariant($"majority in {_trials.Scenario.Charter[id].Name} in {date.Year}"),
                    shares.MajoritiesAt(layout.PlaceOf(body, day))
                );
        }
    }
}
