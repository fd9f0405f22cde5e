namespace Apparat.Tests;

/// <summary>
/// Shipped scenarios give identical results: every draw, outcome and measure, and one run with its forecasts and votes.
/// <see cref="PinnedFingerprints"/> says how to move a pin on purpose.
/// </summary>
[Trait("Speed", "Slow")]
public sealed class PinnedTables
{
    private const ulong Seed = 1922;

    [Fact]
    public void Shipped_scenarios_and_their_other_forms_give_what_they_gave() =>
        Holds(
            "shipped",
            ScenarioFile
                .Shipped()
                .Append("history/bolshevik-party/complete")
                .Append("history/bolshevik-party/broad")
                .Select(name => (name, Read(name)))
                .Where(s => s.Item2.IsUsable)
                .Select(s => (s.name, s.Item2.Scenario!)),
            1
        );

    [Fact]
    public void Cases_that_follow_the_record_up_to_a_day_give_what_they_gave() => Holds("replays", Replays(), 3);

    // Cases with a record: their seats as they were up to some day, on the first, within and at the end of a turn.
    private static IEnumerable<(string, Scenario)> Replays() =>
        from name in ScenarioFile.Shipped().Append("history/bolshevik-party/complete")
        let read = Read(name)
        where read.IsUsable && !read.Scenario!.Record.Covers.IsEmpty
        from months in new[] { 0, 1, 7, 24 }
        let day = read.Scenario!.Calendar.From.AddMonths(months).AddDays(months == 7 ? 12 : 0)
        select ($"{name} until {day:yyyy-MM-dd}", new Replay(day).Apply(read.Scenario!));

    // A recorded start changes as facts are found, so what is pinned stands on scenario.yaml.
    private static ReadResult Read(string name)
    {
        var file = ScenarioFile.Find(ScenarioFile.WithoutRecordedStart(name));
        var text = File.ReadAllText(file).Replace("based on: recorded.yaml", "based on: scenario.yaml", StringComparison.Ordinal);
        return new ScenarioReader(Words.Lexicon).ReadText(text, Path.GetFileName(file), LoadedScenario.FilesBeside(file));
    }

    private static void Holds(string file, IEnumerable<(string Name, Scenario World)> worlds, int runs) =>
        Golden.Holds(
            string.Concat(
                worlds
                    .Select(w => $"{w.Name}: {Of(w.World, runs)}\n")
                    .Order(StringComparer.Ordinal)
                    .Prepend($"# World, fingerprint of {runs} runs under seed {Seed} and of one of them told. See PinnedTables.cs.\n")
            ),
            "tests",
            "Apparat.Tests.Simulation",
            "Fingerprints",
            $"{file}.txt"
        );

    private static Fingerprint Of(Scenario world, int runs)
    {
        var all = new FingerprintBuilder();
        var table = new LocalRunner(1).Run(EnsemblePlan.Of(world, null, Seed, runs)).GetAwaiter().GetResult();
        // What was drawn for the leaders already shows in the fingerprints.
        foreach (var column in table.Columns.Except(Ensemble.LeaderColumnsOf(world)))
        {
            all.Add(column.Name);
            foreach (var value in table[column.Name])
                all.Add(value);
        }
        foreach (var value in table.Series.SelectMany(s => s.Sum.Concat(s.SumOfSquares)))
            all.Add(value);
        var told = Histories.Tell(world, Seed, runs - 1);
        foreach (var line in told.Entries)
            Add(ref all, line);
        foreach (var value in told.Values)
            all.Add(value.Value);
        foreach (var turn in told.TurnFingerprints)
            all.Add(turn.High);
        return Fingerprint.Combine([table.Fingerprint, all.Value]);
    }

    private static void Add(ref FingerprintBuilder all, in TraceEntry line)
    {
        all.Add((double)line.Turn.Index);
        all.Add((double)line.Kind);
        foreach (var person in new[] { line.Person, line.By, line.Second, line.Third })
            all.Add((double)person.Index);
        all.Add((double)line.Organ.Index);
        all.Add(line.Clause.Text ?? "");
        // How many seats a renewal leaves held follows from who was placed.
        var yes = line.Kind == TraceKind.Renewed ? 0 : line.Yes;
        // The test of the moving picture recounts the numbers of the seats.
        var value = line.Kind is TraceKind.Placed or TraceKind.Left ? 0 : line.Value;
        foreach (var number in new[] { value, line.Forecast, yes, line.No, line.Needed })
            all.Add(number);
        foreach (var vote in line.Roll?.Lines ?? [])
            all.Add((double)((vote.Voter.Index * 1000) + (vote.Yes * 10) + vote.No));
    }
}
