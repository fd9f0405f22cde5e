using Apparat.Vocabulary;

namespace Apparat.Bench;

/// <summary>The checks by which the recorded start of the flagship was chosen, in a run. None of them asks who wins.</summary>
internal sealed class StartChecks(Trace run)
{
    private const int Runs = 400;
    private const ulong Seed = 70127;
    private const string Politburo = "Politburo";
    private const string Committee = "Central Committee";

    private static readonly string[] Left = ["Trotsky", "Zinoviev", "Kamenev"];
    private static readonly string[] Right = ["Bukharin", "Rykov", "Tomsky"];

    private readonly Scenario _scenario = run.Scenario;

    /// <summary>Each check with its result; null where it does not apply.</summary>
    private (string Name, bool? Passes)[] Results =>
        [
            (
                "the triumvirate exists",
                Allied(new(1923, 10, 1), "Trotsky", "Stalin", "Zinoviev", "Kamenev")
                    && Allied(new(1924, 12, 1), "Trotsky", "Stalin", "Zinoviev", "Kamenev")
            ),
            (
                "Bukharin is in the Politburo in 1924",
                Changes(Politburo).LastOrDefault(e => Name(e.Person) == "Bukharin" && Year(e.Turn) < 1925)
                    is { Kind: TraceKind.Placed, Turn.Index: > 0 }
            ),
            (
                "only named people are at the top",
                !Changes("Chairman of Sovnarkom").Concat(Changes(Politburo).Where(e => Year(e.Turn) < 1927)).Any(IsUnnamed)
            ),
            ("15 to 37% of bosses are appointed by 1923", AppointedBosses is >= 13 and <= 31),
            (
                "Stalin has no majority in the Politburo before 1926",
                Support(Politburo).Where(v => Year(v.Turn) < 1926).All(v => v.Value <= 0.5)
            ),
            ("Stalin has no majority in the committee in 1924", Support(Committee).First(v => Year(v.Turn) == 1925).Value <= 0.5),
            ("5 to 20% of delegates oppose in 1925", OppositionDelegates is >= 0.05 and <= 0.2),
            (
                "no leader falls before December 1925",
                Left.Concat(Right).Append("Stalin").All(name => Fall(name) >= new DateOnly(1925, 12, 1))
            ),
            (
                "the United Opposition forms",
                Enumerable.Range(0, 24).Any(month => Allied(new DateOnly(1926, 1, 1).AddMonths(month), null, Left))
            ),
            (
                "the Left falls before the Right",
                Left.Concat(Right).Min(Fall) == DateOnly.MaxValue ? null : Left.Max(Fall) < Right.Min(Fall)
            ),
        ];

    private int AppointedBosses =>
        Changes("Provincial Secretaries")
            .Where(e => Year(e.Turn) < 1924)
            .GroupBy(e => e.Person, (_, changes) => changes.Last())
            .Count(last => last.Kind == TraceKind.Placed && $"{last.Clause}" == "C8");

    private IEnumerable<TraceEntry> Delegates => run.Entries.Where(e => e.Kind == TraceKind.Sent && Year(e.Turn) == 1925);

    private double OppositionDelegates =>
        Delegates.Where(e => !e.Person.IsNone && Name(e.Person) is "Zinoviev" or "Kamenev").Sum(e => e.Value) / Delegates.Sum(e => e.Value);

    /// <summary>The percentage of runs that pass each check.</summary>
    public static void Print()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        var world = scenario with { Measures = [new Patronage(scenario.Question!.DecisiveBody), new Patronage(scenario.Question.Prize)] };
        var checks = Histories.Tell(world, Seed, [.. Enumerable.Range(0, Runs)]).SelectMany(run => new StartChecks(run).Results);
        foreach (var check in checks.Where(check => check.Passes is not null).GroupBy(check => check.Name))
            Console.WriteLine(FormattableString.Invariant($"| {check.Key} | {check.Average(run => run.Passes == true ? 100.0 : 0):0} |"));
    }

    private string Name(PersonId person) => run.Names[person];

    private int Year(Turn turn) => _scenario.Calendar.FirstDayOf(turn).Year;

    private bool IsUnnamed(TraceEntry change) => change.Person.Index >= _scenario.Cast.People.Length;

    private IEnumerable<TraceEntry> Changes(string body) =>
        run.Entries.Where(e => e.Kind is TraceKind.Placed or TraceKind.Left && _scenario.Charter[e.Organ].Name == body);

    private DateOnly Fall(string name) =>
        Changes(Politburo)
            .Where(e => e.Kind == TraceKind.Left && Name(e.Person) == name)
            .Select(e => _scenario.Calendar.FirstDayOf(e.Turn))
            .FirstOrDefault(DateOnly.MaxValue);

    // Both measures have one name, and each turn lists them in the order of the scenario.
    private IEnumerable<TracedValue> Support(string body) =>
        run
            .Values.Where(v => v.Name.StartsWith("patronage", StringComparison.Ordinal) && v.Subject == _scenario.Question!.Holder)
            .GroupBy(v => v.Turn, (_, values) => body == Committee ? values.First() : values.Last());

    private bool Allied(DateOnly month, string? against, params string[] allies)
    {
        var latest = run
            .Entries.Where(e => e.Kind == TraceKind.Allied && e.Turn <= _scenario.Calendar.At(month))
            .GroupBy(e => e.Turn)
            .LastOrDefault();
        var members = latest?.Where(e => !e.By.IsNone && (against is null || Name(e.Person) == against)).Select(e => Name(e.By));
        return !allies.Except(members ?? []).Any();
    }
}
