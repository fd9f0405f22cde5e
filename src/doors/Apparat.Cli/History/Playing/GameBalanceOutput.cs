using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>apparat play --plans</c> prints for one chair.</summary>
internal sealed record GameBalanceOutput(string Chair, int Runs, string[] Aims, StrategyResult[] Ways, OptionComparison[] Options)
{
    // Below this, the interval of a mean says little.
    private const int FewestGames = 10;

    public static GameBalanceOutput Of(GameSetup setup, int chair, ulong seed, int runs, CancellationToken cancel)
    {
        var plan = setup.Dilemmas.Plans[chair]
            ?? throw new UsageException($"{setup.Name(chair)} has no plan. Add one under \"chairs:\" in {DilemmaFile.FileName}.");
        var trial = new GameBalanceTester(setup, chair, seed, runs, cancel);
        return new(setup.Name(chair), runs, [.. PlayerAim.Of(setup, chair).Select(aim => aim.Text)], trial.Ways(plan), trial.Options());
    }

    public IEnumerable<string> Lines() =>
        [
            $"{Chair}, {Runs} runs. Aims: {string.Join("; ", Aims)}.",
            $"  {"way of playing", -16}{"runs that meet each aim", -26}{"votes (firm)", -15}the plan's lead in aims a run (95% interval)",
            .. Ways.Select(
                (way, i) =>
                    $"  {way.Way, -16}{string.Concat(way.Met.Select(n => $"{n, 5}")), -26}{Votes(way), -15}{(i == 0 ? "" : Said(way.PlanLeads))}".TrimEnd()
            ),
            "",
            $"  {"dilemma: one option minus another", -48}{"other board", -13}{"votes at the end", -27}aims",
            .. Options.Select(gap =>
                $"  {$"{gap.Dilemma}: {gap.First} - {gap.Second}", -48}{$"{gap.Differ} of {gap.Games}", -13}{Effects(gap)}"
            ),
            "",
        ];

    public static JsonObject ToJson(GameSetup setup, ulong seed, int runs, IEnumerable<GameBalanceOutput> chairs) =>
        new()
        {
            ["schema"] = "apparat/plans/1",
            ["scenario"] = setup.Scenario.Name,
            ["seed"] = seed,
            ["runs"] = runs,
            ["chairs"] = JsonArrays.Of(chairs, chair => chair.ToJson()),
        };

    private JsonObject ToJson() =>
        new()
        {
            ["name"] = Chair,
            ["aims"] = JsonArrays.Of(Aims, aim => aim),
            ["ways"] = JsonArrays.Of(Ways, way => new JsonObject
            {
                ["way"] = way.Way,
                ["met"] = JsonArrays.Of(way.Met, n => n),
                ["votes"] = way.Votes,
                ["firm_votes"] = way.FirmVotes,
                ["plan_leads"] = ToJson(way.PlanLeads),
            }),
            ["options"] = JsonArrays.Of(Options, gap => new JsonObject
            {
                ["dilemma"] = gap.Dilemma,
                ["first"] = gap.First,
                ["second"] = gap.Second,
                ["games"] = gap.Games,
                ["boards_differ"] = gap.Differ,
                ["votes"] = ToJson(gap.Votes),
                ["aims"] = ToJson(gap.Aims),
            }),
        };

    private static JsonObject ToJson(MeanWithMargin margin) => new() { ["mean"] = margin.Mean, ["error"] = margin.Error };

    private static string Effects(OptionComparison gap) =>
        gap.Games < FewestGames ? "too few games" : $"{Said(gap.Votes), -27}{Said(gap.Aims)}";

    private static string Votes(StrategyResult way) =>
        string.Create(CultureInfo.InvariantCulture, $"{way.Votes:0.0} ({way.FirmVotes:0.0})");

    private static string Said(MeanWithMargin margin) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{margin.Mean:0.00} ({margin.Mean - margin.Error:0.00} to {margin.Mean + margin.Error:0.00})"
        );
}
