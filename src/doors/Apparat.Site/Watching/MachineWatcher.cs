namespace Apparat.Site;

/// <summary>Plays the pairs of the moving picture, in the words of the scenario's story.</summary>
internal sealed class MachineWatcher(Machine machine, GameStoryFile story)
{
    /// <summary>How many runs are simulated for a side that has no saved ones.</summary>
    public const int CountedRuns = 100;

    private readonly MonthTeller _teller = new(machine, story.Rename, story.Alliances);
    private readonly RecentResultCache<RunRecord> _unchanged = new(4);

    public Machine Machine => machine;

    public RunRecord Record(EnsemblePlan version, int run) => _teller.Record(version, run);

    public RunPair Pair(VersionPair versions, int run)
    {
        var key = FormattableString.Invariant($"{versions.Before.Seed} {run} {versions.Before.WorldName}");
        var left = _unchanged.Find(key) ?? _unchanged.Add(key, Record(versions.Before, run));
        var right = Record(versions.After, run);
        var same = left.Fingerprints.Zip(right.Fingerprints).TakeWhile(month => month.First == month.Second).Count();
        // A chronicle looks ahead to see which alliances last, so it may word the same past in two ways.
        RunMonth[] months = [.. right.Months.Select((month, at) => at < same ? month with { Event = left.Months[at].Event } : month)];
        return new(ShownChange.Of(versions), left, right with { Months = months, Followed = null }, same);
    }

    /// <summary>The holder's letter in each run.</summary>
    public string FatesIn(RunOutcomes runs) =>
        string.Concat(runs.Fates.Select(fates => fates[machine.Scenario.Cast.Contenders.IndexOf(machine.Holder)]));

    /// <summary>Simulates some runs of a version.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static async Task<RunOutcomes> Simulate(
        EnsemblePlan version,
        int from,
        int runs,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        var plan = RunOutcomes.Plan(version.Scenario, version.Change, version.Seed, from, runs);
        var ended = await SimulationResults.Simulate([plan], new(), new LocalRunner(), progress, cancel).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return ended[plan.WorldName];
    }

    /// <param name="first">The first pair.</param>
    /// <param name="pick">Why that was picked as close to the record, and what it lacks; null if it was not picked.</param>
    /// <param name="real">What really happened.</param>
    /// <param name="counted">The runs of some versions, by their names.</param>
    public WatchView View(
        VersionPair first,
        int run,
        RunPick? pick,
        RealEvent[] real,
        IEnumerable<KeyValuePair<string, RunOutcomes>> counted
    )
    {
        var (scenario, stage) = (machine.Scenario, machine.Stage);
        var runs = counted.ToDictionary();
        string[] basis =
        [
            runs.GetValueOrDefault(first.Before.WorldName)?.MissedRecord(scenario) ?? "",
            scenario.Question is null
                ? "To count who wins in many runs, give the scenario a question."
                : SimulationWording.WinningIn(scenario),
            first.Before.World.ReplayUntil is { } day
                ? $"Until {DateText.MonthOf(day)}, the seats that are on record are kept as they really were."
                : "",
            scenario.Question is null ? "" : SimulationWording.AssumedSupport(scenario, "The simulation"),
        ];
        return new(
            stage,
            story.Faces,
            real,
            Opening(stage),
            string.Join(' ', basis.Where(sentence => sentence.Length > 0)),
            pick is not null ? RunPick.Caution
                : scenario is { Record.Tenures.IsEmpty: true, Question.Scope: var scope } ? string.Join(' ', scope)
                : "",
            pick is null ? "" : $"The unchanged run was picked {pick.Why}",
            pick?.Lacks ?? "",
            [.. (pick?.Departures ?? []).GroupBy(one => machine.MonthOf(one.Day)).Select(Correction)],
            Pair(first, run),
            runs.Where(version => version.Value.Fates.Length > 0)
                .ToDictionary(version => version.Key, version => RunTally.Of(version.Value.BarOf("", scenario, machine.Holder)))
        );
    }

    private static RealEvent Correction(IGrouping<int, Departure> month) => new(month.Key, Departure.InWords(month));

    private string Opening(Stage stage)
    {
        var holder = Writing.Capital(InText.Person(machine.Scenario[machine.Holder].Name));
        var filled = Array.FindIndex(stage.Bodies, body => body.OfficeDoes.Length > 0);
        if (filled < 0)
        {
            var other = machine.OtherAppointer is { } office
                ? $" {Writing.Capital(office.NameInText)} appoints {InText.The(stage.Bodies[0].Name)}."
                : "";
            return $"{holder} is {stage.Office}, and that office fills none of these seats.{other}";
        }
        var body = stage.Bodies[filled];
        var steps = stage.Bodies.Skip(filled).TakeWhile(one => one.DoesToNext.Length > 0).Count();
        var chain = stage.Bodies.Skip(filled + 1).Take(steps).Select(one => InText.The(one.Name)).ToList();
        var then = chain switch
        {
            [] => "",
            [var first, .. var rest] when body.Kind == StageBodyKind.Bosses =>
                $" They pick the delegates to {string.Join(", which elects ", rest.Prepend(first))}.",
            _ => $" They elect {string.Join(", which elects ", chain)}.",
        };
        var whom = body.Kind == StageBodyKind.Bosses ? body.Name.ToLowerInvariant() : $"members of {InText.The(body.Name)}";
        return $"{holder} is {stage.Office}, and that office {body.OfficeDoes} {whom}.{then}";
    }
}
