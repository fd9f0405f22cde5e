using System.Text.Json.Nodes;

namespace Apparat;

/// <summary>A part of the runs of an order, so that several machines can share it: every <paramref name="Of"/>-th run.</summary>
/// <param name="Number">Which part, counted from 1.</param>
/// <param name="Of">How many parts there are.</param>
public readonly record struct Slice(int Number, int Of)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Number}/{Of}";
}

/// <summary>What to simulate and save. Together with the program's version, it determines the whole results folder.</summary>
public sealed record RunOrder
{
    private const string RealSeatsKey = "real_seats_until";

    /// <summary>The scenario with its files.</summary>
    public required ScenarioSource Source { get; init; }

    /// <summary>Changes in words.</summary>
    public ImmutableArray<string> With { get; init; } = [];

    /// <summary>Settings, <c>name=value</c>.</summary>
    public ImmutableArray<string> Set { get; init; } = [];

    /// <summary>Points at which the scenario is simulated, each with all the runs; null to play it once.</summary>
    public Design? Design { get; init; }

    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>How many runs in all slices together, of each point of a design.</summary>
    public required int Runs { get; init; }

    /// <summary>Which part of them; null for all.</summary>
    public Slice? Slice { get; init; }

    /// <summary>Play on until the shares are precise; <see cref="Runs"/> is then the cap.</summary>
    public double? Until { get; init; }

    /// <summary>Runs with a number below this are followed turn by turn.</summary>
    public int TurnsOf { get; init; } = 100;

    /// <summary>Runs with a number below this have their acts written down.</summary>
    public int ActsOf { get; init; }

    /// <summary>The changes that make each point's version, in order; one of them, perhaps none, without a design.</summary>
    /// <exception cref="ScenarioException">A change cannot be read.</exception>
    public ImmutableArray<Amendment?> Changes() =>
        Design is null ? [ScenarioFile.Change(Source.Scenario, With, Set)] : [.. Design.Points.Select((_, i) => Design.Change(this, i))];

    /// <summary>The numbers of the runs of this slice, ascending.</summary>
    public ImmutableArray<int> Numbers() =>
        Slice is { } s ? EnsemblePlan.Of(Source.Scenario, null, Seed, Runs).Slice(s.Number, s.Of).Numbers : [.. Enumerable.Range(0, Runs)];

    internal RunOrder StartingFrom(Scenario start) => this with { Source = Source with { Scenario = start } };

    /// <summary>As <c>plan.json</c> has it.</summary>
    internal JsonObject ToJson()
    {
        var plan = Plan();
        if (Source.Scenario.RealSeats is { } real)
            plan[RealSeatsKey] = DateText.Iso(real.Until);
        // The kept files are read again as they were read now.
        if (ReadingChoices.Current.Chosen is { IsEmpty: false } chosen)
            plan["read_as"] = JsonArrays.Of(chosen);
        return plan;
    }

    private JsonObject Plan() =>
        new()
        {
            ["schema"] = "apparat/plan/1",
            ["scenario"] = new JsonObject
            {
                ["title"] = Source.Scenario.Name,
                ["name"] = Source.Name,
                ["file"] = $"scenario/{Source.Main}",
                ["digest"] = Source.Scenario.Digest,
            },
            ["with"] = JsonArrays.Of(With),
            ["set"] = JsonArrays.Of(Set),
            ["design"] = Design is null
                ? null
                : new JsonObject
                {
                    ["file"] = Design.FileName,
                    ["points"] = Design.Points.Length,
                    ["digest"] = Fingerprint.Of(Design.Text).ToString(),
                },
            ["seed"] = Seed,
            ["runs"] = Runs,
            ["slice"] = Slice is { } s ? new JsonObject { ["number"] = s.Number, ["of"] = s.Of } : null,
            ["until"] = Until,
            ["turns_of"] = TurnsOf,
            ["acts_of"] = ActsOf,
        };

    /// <summary>Whether a <c>plan.json</c> says all that an order says.</summary>
    internal static bool IsWhole(JsonObject plan) =>
        new[] { "scenario", "with", "set", "design", "seed", "runs", "slice", "until", "turns_of", "acts_of" }.All(plan.ContainsKey);

    /// <summary>Reads the order of a result folder, its scenario and design from the copies it keeps.</summary>
    /// <exception cref="ResultException">It is not such a folder, or its files do not belong together.</exception>
    internal static RunOrder Read(string folder, JsonObject plan)
    {
        var here = ReadingChoices.Current;
        try
        {
            if (plan["read_as"] is { } chosen)
                ReadingChoices.Current = new(Strings(chosen));
            return ReadAsChosen(folder, plan);
        }
        finally
        {
            ReadingChoices.Current = here;
        }
    }

    private static RunOrder ReadAsChosen(string folder, JsonObject plan)
    {
        var scenario = plan["scenario"]!.AsObject();
        var source = ScenarioFile.LoadSource(Path.Combine(folder, scenario["file"]!.GetValue<string>())) with
        {
            Name = scenario["name"]!.GetValue<string>(),
        };
        if (source.Scenario.Digest != scenario["digest"]!.GetValue<string>())
            throw new ResultException(
                $"The scenario kept in {folder} is not the one of its plan.json: one of them was changed.",
                damaged: true
            );
        return new RunOrder
        {
            Source = plan.ContainsKey(RealSeatsKey) ? source : source with { Scenario = source.Scenario.WithoutRealSeats() },
            With = Strings(plan["with"]),
            Set = Strings(plan["set"]),
            Design = plan["design"] is JsonObject design
                ? Design.Read(Path.Combine(folder, Design.FileName), design["points"]!.GetValue<int>())
                : null,
            Seed = plan["seed"]!.GetValue<ulong>(),
            Runs = plan["runs"]!.GetValue<int>(),
            Slice = plan["slice"] is JsonObject s ? new Slice(s["number"]!.GetValue<int>(), s["of"]!.GetValue<int>()) : null,
            Until = plan["until"]?.GetValue<double>(),
            TurnsOf = plan["turns_of"]!.GetValue<int>(),
            ActsOf = plan["acts_of"]!.GetValue<int>(),
        };
    }

    private static ImmutableArray<string> Strings(JsonNode? node) => [.. node!.AsArray().Select(t => t!.GetValue<string>())];
}
