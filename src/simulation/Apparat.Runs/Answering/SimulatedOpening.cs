namespace Apparat.Runs;

/// <summary>
/// The opening of an answer that has only the runs to go by. The verdict says how far the office explains the outcome, so it stands right under
/// the author's question only if that asks the same.
/// </summary>
internal sealed class SimulatedOpening(SimulationResults results)
{
    // "Presidency" and "President" agree this far.
    private const int LettersOfAStem = 5;

    private readonly SimulationWording _model = new(results);
    private readonly Scenario _scenario = results.Trials.Scenario;

    private Question Question => _scenario.Question!;

    private RunOutcomes Runs =>
        results.EndingsOf(results.Has(results.Trials.Period.With) ? results.Trials.Period.With : results.Trials.Main.With);

    private string Wins =>
        $"{CardResultsWording.Percent(Runs.BarOf("", _scenario, Question.Holder).Wins.Share)} of {Writing.Count(Runs.Fates.Length, "simulated run")}";

    private bool AsksHowFarTheOfficeExplains
    {
        get
        {
            var words = WordScanner.Words(Question.Text).ToArray();
            var subject = words.TakeWhile(word => word is not ("explain" or "explains")).ToArray();
            var names = WordScanner.Words(_scenario.Charter[Question.Office].Name).Concat(["office", "post", "position", "job"]);
            return words is ["how", "far" or "much", ..] or ["to", "what", "extent", ..]
                && subject.Length < words.Length
                && subject.Select(Stem).Intersect(names.Select(Stem)).Any();

            static string Stem(string word) => word[..Math.Min(word.Length, LettersOfAStem)];
        }
    }

    /// <param name="summary">The effect of the office, and what it rests on.</param>
    public string[] Paragraphs(string summary)
    {
        var verdict = $"How far do the powers of the office explain that? {_model.Verdict}";
        if (_model.IsEmpty || _model.TooFewPeople is not null)
            return [_model.Verdict, summary, _model.Winning];
        if (!_model.IsChanged && RunOutcomes.RealFate(_scenario, Question.Holder) is { } fate)
        {
            var holder = Writing.Capital(InText.Person(_scenario[Question.Holder].Name));
            return
            [
                $"{holder} really {(fate == RunOutcomes.Wins ? "won" : "did not win")}, and wins {Wins}. {_model.Winning}",
                Rivals(),
                verdict,
                summary,
            ];
        }
        var outcome = InText.Say(
            _scenario.Outcomes.First(one => one.Name == Question.Headline),
            _scenario,
            _scenario[Question.Holder].Name
        );
        return AsksHowFarTheOfficeExplains
            ? [_model.Verdict, summary, _model.Winning]
            : [$"In {Wins}, {outcome} on {Figures.Day(_scenario.Calendar.Until)}. That counts as winning.", verdict, summary];
    }

    private string Rivals()
    {
        var shares = (
            from rival in _scenario.Cast.Contenders.Index()
            where rival.Item != Question.Holder
            let real = RunOutcomes.RealFate(_scenario, rival.Item)
            let share = Frequency.Of(Runs.Fates, fates => fates[rival.Index] == real).Share
            select $"{InText.Person(_scenario[rival.Item].Name)} in {CardResultsWording.Percent(share)}"
        ).ToList();
        return shares.Count == 0 ? "" : $"The other contenders end as they really did in this share of runs: {Writing.List(shares)}.";
    }
}
