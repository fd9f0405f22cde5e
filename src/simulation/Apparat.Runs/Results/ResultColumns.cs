using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Apparat.Runs;

/// <summary>The tables of a result folder and their columns.</summary>
internal sealed partial class ResultColumns
{
    public const string Runs = "runs";
    public const string People = "people";
    public const string Turns = "turns";
    public const string Acts = "acts";

    /// <summary>The column of <see cref="Acts"/> that is written for people.</summary>
    public const string Sentence = "text";

    private static readonly Column Point = new(
        "point",
        ColumnType.Integer,
        "",
        1,
        double.PositiveInfinity,
        "row of design.csv, counted from 1",
        "plan"
    );
    private static readonly Column Run = new(
        "run",
        ColumnType.Integer,
        "",
        0,
        double.PositiveInfinity,
        "number of the run; the same number has the same random draws in every version",
        "plan"
    );
    private static readonly Column Print = Word("fingerprint", "hash of everything that happened in the run");
    private static readonly Column Person = Word("person", "the contender");

    private readonly ImmutableArray<Column> _keys;

    private ResultColumns(
        ImmutableArray<Column> keys,
        ImmutableArray<Column> ensemble,
        ImmutableDictionary<string, ImmutableArray<Column>> tables
    ) => (_keys, Ensemble, Tables) = (keys, ensemble, tables);

    private ResultColumns(Scenario scenario, ImmutableArray<Column> ensemble, bool design, bool turns, bool acts)
    {
        Ensemble = ensemble;
        _keys = design ? [Point, Run] : [Run];
        var tables = ImmutableDictionary.CreateBuilder<string, ImmutableArray<Column>>();
        tables[Runs] = [.. _keys, Print, .. ensemble];
        tables[People] = [.. _keys, Person, .. OfPeople(scenario)];
        if (turns)
            tables[Turns] = [.. _keys, .. OfTurns];
        if (acts)
            tables[Acts] = [.. _keys, .. OfActs];
        Tables = tables.ToImmutable();
    }

    public ImmutableArray<Column> Ensemble { get; }

    /// <summary>How many columns say which run a row is about: the run, with a design the point before it.</summary>
    public int Keys => _keys.Length;

    public ImmutableDictionary<string, ImmutableArray<Column>> Tables { get; }

    /// <summary>The columns of an order; those of several versions have the widest of their ranges.</summary>
    /// <exception cref="ResultException">The points of the design have different columns.</exception>
    public static ResultColumns Of(RunOrder order, ImmutableArray<Amendment?> changes)
    {
        var scenario = order.Source.Scenario;
        var joined = Simulation.Ensemble.ColumnsOf(scenario.With(changes[0]));
        for (var i = 1; i < changes.Length; i++)
        {
            var other = Simulation.Ensemble.ColumnsOf(scenario.With(changes[i]));
            if (!joined.Select(c => c.Name).SequenceEqual(other.Select(c => c.Name)))
                throw new ResultException($"Row {i + 1} of the design gives other result columns than row 1. Run them separately.");
            joined = [.. joined.Zip(other, (a, b) => a with { Low = Math.Min(a.Low, b.Low), High = Math.Max(a.High, b.High) })];
        }
        return new(scenario, joined, order.Design is not null, order.TurnsOf > 0, order.ActsOf > 0);
    }

    /// <summary>
    /// The same columns under the names a folder gives them. Letters beyond a-z were once left out of names; the numbers below them are the
    /// same. Older folders also lack what was drawn for the faction leaders.
    /// </summary>
    public ResultColumns NamedAs(JsonObject columnsJson)
    {
        var kept = Read(columnsJson);
        var lacking = kept.TryGetValue(Runs, out var runs) && OfLeaders(runs) == 0 ? OfLeaders(Ensemble) : 0;
        return new(
            _keys,
            Ensemble[..^lacking],
            Tables
                .SetItem(Runs, Tables[Runs][..^lacking])
                .ToImmutableDictionary(
                    t => t.Key,
                    t => kept.TryGetValue(t.Key, out var names) && names.Length == t.Value.Length ? [.. t.Value.Zip(names, Named)] : t.Value
                )
        );
    }

    private static int OfLeaders(ImmutableArray<Column> columns) =>
        columns.Reverse().TakeWhile(c => c.Name.StartsWith(ColumnName.AtStart, StringComparison.Ordinal)).Count();

    private static Column Named(Column now, Column then) =>
        !Ascii.IsValid(now.Name) && Bare(now.Name) == Bare(then.Name) ? now with { Name = then.Name } : now;

    // What both ways of naming share: letters from a to z and digits, without the number of a repeated name.
    private static string Bare(string name) => string.Concat(Repeated().Replace(name, "").Where(char.IsAsciiLetterOrDigit));

    [GeneratedRegex(@"_\d+$", RegexOptions.NonBacktracking)]
    private static partial Regex Repeated();

    /// <summary>As <c>columns.json</c> has them.</summary>
    public JsonObject ToJson() =>
        new()
        {
            ["schema"] = "apparat/columns/1",
            ["tables"] = new JsonObject(
                Tables
                    .OrderBy(t => t.Key, StringComparer.Ordinal)
                    .Select(t => KeyValuePair.Create(t.Key, (JsonNode?)JsonArrays.Of(t.Value, ToJson)))
            ),
        };

    /// <summary>Columns as <c>columns.json</c> has them, without what is written there for people: it may change from version to version.</summary>
    public static JsonObject WithoutMeanings(JsonObject columns)
    {
        var bare = JsonNode.Parse(columns.ToJsonString())!.AsObject();
        if (bare["tables"] is JsonObject tables)
        {
            foreach (var column in tables.Select(t => t.Value).OfType<JsonArray>().SelectMany(t => t).OfType<JsonObject>())
            {
                column.Remove("meaning");
                column.Remove("unit");
                column.Remove("source");
            }
        }
        return bare;
    }

    /// <summary>Reads <c>columns.json</c>.</summary>
    public static ImmutableDictionary<string, ImmutableArray<Column>> Read(JsonObject json) =>
        json["tables"]!
            .AsObject()
            .ToImmutableDictionary(t => t.Key, t => t.Value!.AsArray().Select(c => FromJson(c!.AsObject())).ToImmutableArray());

    private static readonly ImmutableArray<Column> OfTurns =
    [
        new("date", ColumnType.Date, "", double.NaN, double.NaN, "first day of the time step", "engine"),
        Word("measure", "name of an outcome (1 or 0) or of a measure"),
        Person,
        new(
            "value",
            ColumnType.Real,
            "",
            double.NaN,
            double.NaN,
            "its value at the end of the time step; range and unit are those of its column in runs",
            "engine"
        ),
    ];

    private static readonly ImmutableArray<Column> OfActs =
    [
        new("date", ColumnType.Date, "", double.NaN, double.NaN, "the day if it is known, else the first day of the time step", "engine"),
        Word("kind", "what kind of act"),
        Word("person", "of whom, or against whom"),
        Word("by", "who did it or proposed it"),
        Word("organ", "where"),
        Word("clause", "under which clause"),
        new("yes", ColumnType.Integer, "votes", 0, double.PositiveInfinity, "votes for", "engine"),
        new("no", ColumnType.Integer, "votes", 0, double.PositiveInfinity, "votes against", "engine"),
        new("needed", ColumnType.Integer, "votes", 0, double.PositiveInfinity, "votes needed to pass", "engine"),
        new("forecast", ColumnType.Real, "probability", 0, 1, "probability of being carried, as everyone could foresee it", "engine"),
        Word(Sentence, "the act in a sentence"),
    ];

    private static IEnumerable<Column> OfPeople(Scenario scenario)
    {
        var (turns, unit) = (scenario.Calendar.Turns, scenario.Calendar.Step.Unit);
        foreach (var outcome in scenario.Outcomes)
        {
            var name = ColumnName.Slug(outcome.Name);
            yield return new(name, ColumnType.Boolean, "", 0, 1, $"whether {outcome.Name}(person) holds on the last day", "scenario");
            yield return new(
                $"{name}_first",
                ColumnType.Date,
                unit,
                0,
                turns,
                $"first {unit} in which {outcome.Name}(person) held",
                "scenario"
            );
            yield return new(
                $"{name}_settled",
                ColumnType.Date,
                unit,
                0,
                turns,
                $"{unit} from which {outcome.Name}(person) held to the end",
                "scenario"
            );
        }
        foreach (var measure in scenario.Measures)
            yield return new(
                measure.Name,
                ColumnType.Real,
                measure.Unit,
                measure.Range.Low,
                measure.Range.High,
                measure.Meaning,
                measure.Source
            );
    }

    private static Column Word(string name, string meaning) => new(name, ColumnType.Text, "", double.NaN, double.NaN, meaning, "engine");

    // A date's range is the scenario's calendar, stated once in plan.json; numbers have theirs.
    private static JsonObject ToJson(Column c) =>
        new()
        {
            ["name"] = c.Name,
            ["type"] = TypeName(c.Type),
            ["unit"] = c.Unit.Length == 0 ? null : c.Unit,
            ["range"] =
                c.Type is ColumnType.Integer or ColumnType.Real && !double.IsNaN(c.Low) ? new JsonArray(Bound(c.Low), Bound(c.High)) : null,
            ["meaning"] = c.Meaning,
            ["source"] = c.Source,
        };

    private static JsonValue? Bound(double value) => double.IsFinite(value) ? JsonValue.Create(value) : null;

    private static Column FromJson(JsonObject c) =>
        new(c["name"]!.GetValue<string>(), TypeOf(c["type"]!.GetValue<string>()), "", double.NaN, double.NaN, "", "");

    private static string TypeName(ColumnType type) =>
        type switch
        {
            ColumnType.Boolean => "bool",
            ColumnType.Integer => "int64",
            ColumnType.Date => "date",
            ColumnType.Text => "string",
            _ => "double",
        };

    private static ColumnType TypeOf(string name) =>
        name switch
        {
            "bool" => ColumnType.Boolean,
            "int64" => ColumnType.Integer,
            "date" => ColumnType.Date,
            "string" => ColumnType.Text,
            _ => ColumnType.Real,
        };
}
