using System.Collections.Concurrent;

namespace Apparat.Tests;

/// <summary>What one run of the flagship gives for each statistic of the mechanism table. Shares are in %.</summary>
internal sealed class FlagshipRun
{
    public const int Runs = 400;
    private const ulong Seed = 1922;
    private static readonly Scenario Flagship = ScenarioFile.Load("history/bolshevik-party/scenario.yaml") with { Measures = [] };
    private static readonly ConcurrentDictionary<string, Lazy<FlagshipRun[]>> Known = new(StringComparer.Ordinal);

    private FlagshipRun(SteeredRun run, int number)
    {
        var (world, view) = (run.Scenario, (Situation)run.View);
        var (stalin, committee, politburo) = (world.Question!.Holder, world.Question.DecisiveBody, world.Question.Prize);
        var provinces = AnyWord.Organ(world, "Provincial Secretaries");
        run.Start(Seed, number);
        for (; run.Today.Year < 1926; run.Advance())
        {
            TargetMonths += view.Side(stalin) < 0 && world.Cast.Heads.Any(h => view.Side(h) > 0) ? 1 : 0;
            if (run.Today == new DateOnly(1924, 1, 1))
                (Committee1923, Reputation1923) = (Share(committee, Follows), 100 * view.EsteemOf(stalin));
        }
        var seated = run.Entries.Where(e => e.Kind == TraceKind.Placed && e.Organ == committee).ToLookup(e => e.Person, e => e.By);
        var delegates = run.Entries.Where(e => e.Kind == TraceKind.Sent).GroupBy(e => e.Turn).Last();
        Committee1925 = Share(committee, Follows);
        Provinces1925 = Share(provinces, Follows);
        Grateful1925 = Share(committee, p => seated[p].Any() && seated[p].Last() is { IsNone: false } by && view.Patron(p) == by);
        Delegates1925 = 100 * delegates.Where(e => e.Person == stalin).Sum(e => e.Value) / delegates.Sum(e => e.Value);
        InProvinces1925 = 100 * Members(provinces).Average(p => view.Prestige(p, stalin));
        Members1925 = 100 * view.LeaningTo(stalin);

        run.AdvanceThrough(world.Calendar.Until);
        var votes = run.Entries.Where(e => e.Kind == TraceKind.Voted && !e.By.IsNone).ToList();
        var sanctions = votes.FindAll(v => v.Move.Kind == MoveKind.Removal);
        var falls = run.Entries.Where(e => e is { Kind: TraceKind.Left, By.IsNone: false } && world.Cast.Heads.Contains(e.Person)).ToList();
        var clients = sanctions.SelectMany(v => v.Roll!.Lines).Where(l => l.Side != 0 && !world.Cast.Heads.Contains(l.Voter)).ToList();
        var own = sanctions.FindAll(v => v.By == stalin);
        Wins = run.Holds(world.Outcomes.Single(o => o.Name == "defeats"), stalin) ? 100 : 0;
        Passed = sanctions.Count(v => v.Value > 0);
        PolicyChanges = votes.Count(v => v is { Move.Kind: MoveKind.Policy, Value: > 0 });
        OutOfCommittee = falls.Count(e => e.Organ == committee);
        FirstFall = falls.Where(e => e.Organ == politburo).Select(e => e.Turn.Index).DefaultIfEmpty(view.Now.Index + 1).First();
        OutOfParty = world.Cast.Heads.Count(h => view.StandingOf(h) is Standing.Expelled or Standing.Exiled);
        YesToStalin = 100.0 * own.Sum(v => v.Yes) / own.Sum(v => v.Yes + v.No);
        ClientsFollow = 100.0 * clients.Sum(l => l.Side > 0 ? l.Yes : l.No) / clients.Sum(l => l.Yes + l.No);
        RivalsOut = falls.Count(e => e.Organ == politburo && e.Person != stalin);
        Falls = falls.Exists(e => e.Organ == politburo && e.Person == stalin) ? 100 : 0;
        HasAProtest = sanctions.Exists(v => v.Person == stalin && v.Value == 0);
        FirstAlliance = run.Entries.Where(e => e.Kind == TraceKind.Allied).Select(e => e.Turn.Index).DefaultIfEmpty(int.MaxValue).First();
        var won = sanctions.FindAll(v => v.Value > 0 && Backed(v, stalin));
        AlliesInSeries = won.Exists(second =>
            won.Exists(first => TurnsOnAlly(first, second)) && won.Exists(third => TurnsOnAlly(second, third))
        );
        HasARight = own.Exists(v =>
            v.Roll!.Lines.Count(l =>
                l.Side < 0 && l.Voter.Index < world.Cast.People.Length && world[l.Voter].Name is "Bukharin" or "Rykov" or "Tomsky"
            ) == 3
        );

        bool Follows(PersonId person) => view.Patron(person) == stalin;
        List<PersonId> Members(OrganId body) => [.. view.Holders(body).ToArray().Where(p => !p.IsNone)];
        double Share(OrganId body, Func<PersonId, bool> holds) => 100 * Members(body).Average(p => holds(p) ? 1.0 : 0);
    }

    public double Committee1923 { get; }
    public double Reputation1923 { get; }
    public double Committee1925 { get; }
    public double Provinces1925 { get; }
    public double Grateful1925 { get; }
    public double Delegates1925 { get; }
    public double InProvinces1925 { get; }
    public double Members1925 { get; }
    public double TargetMonths { get; }
    public double Wins { get; }
    public double Passed { get; }
    public double PolicyChanges { get; }
    public double OutOfCommittee { get; }

    /// <summary>Months until a leader is voted out of the Politburo; the length of the run if none is.</summary>
    public double FirstFall { get; }
    public double OutOfParty { get; }

    /// <summary>Not a number if he moves no sanction.</summary>
    public double YesToStalin { get; }
    public double ClientsFollow { get; }

    /// <summary>Whether Bukharin, Rykov and Tomsky together oppose one of his motions.</summary>
    public bool HasARight { get; }

    /// <summary>How many other leaders are voted out of the Politburo.</summary>
    public double RivalsOut { get; }

    /// <summary>100 if he is voted out of it himself.</summary>
    public double Falls { get; }

    /// <summary>Whether somebody moves against him and loses.</summary>
    public bool HasAProtest { get; }

    /// <summary>The month in which leaders first take sides.</summary>
    public int FirstAlliance { get; }

    /// <summary>Whether he wins three votes in a chain, each later one against an ally of the one before.</summary>
    public bool AlliesInSeries { get; }

    /// <summary>The runs of the flagship with a change; each is played once for all tests.</summary>
    public static FlagshipRun[] With(string change = "") => Known.GetOrAdd(change, c => new(() => Play(c))).Value;

    /// <summary>What the thing that a change removes adds to a statistic, run by run.</summary>
    public static Estimate Effect(string removal, Func<FlagshipRun, double> statistic)
    {
        var gains = With().Zip(With(removal), (with, without) => statistic(with) - statistic(without)).Where(double.IsFinite).ToList();
        var mean = gains.Average();
        return Estimate.Normal(mean, Math.Sqrt(gains.Sum(g => (g - mean) * (g - mean)) / (gains.Count - 1) / gains.Count), gains.Count);
    }

    private static bool TurnsOnAlly(TraceEntry earlier, TraceEntry later) =>
        earlier.Turn < later.Turn && later.Move.Struck.Any(person => Backed(earlier, person));

    private static bool Backed(TraceEntry vote, PersonId leader) =>
        vote.By == leader || vote.Roll!.Lines.Any(l => l.Voter == leader && l.Side > 0);

    private static FlagshipRun[] Play(string change)
    {
        var run = new SteeredRun(change.Length == 0 ? Flagship : ScenarioFile.Amended(Flagship, [change], []));
        return [.. Enumerable.Range(0, Runs).Select(number => new FlagshipRun(run, number))];
    }
}
