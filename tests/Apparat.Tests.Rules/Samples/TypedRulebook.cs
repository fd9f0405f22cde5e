namespace Apparat.Tests;

/// <summary>A rulebook of confirmed rows, without a document.</summary>
internal static class TypedRulebook
{
    /// <summary>A bar parts the rows, and the nth cites clause n. One that names no body is the members'.</summary>
    public static Rulebook Of(string rows) =>
        Rulebook.Merge([], [.. rows.Split('|', StringSplitOptions.RemoveEmptyEntries).SelectMany(Confirmed)]);

    public static Parsed<Row> Read(string row)
    {
        var sides = row.Split('=', 2);
        var key = RuleKey.Parse(sides[0]) ?? new(BodyIds.Members, sides[0]);
        return RowKind.Of(key) is { } kind
            ? RowGrammar.Read(key, kind, sides[1], RowContext.Usual)
            : RowGrammar.Read(key, sides[1], RowContext.Usual);
    }

    private static IEnumerable<Row> Confirmed(string typed, int at)
    {
        var row = (Read(typed).Value ?? throw new FormatException(typed)) with
        {
            Sources = [new Excerpt($"{at + 1}", $"clause {at + 1}", typed)],
        };
        return row is DecidersRow deciders ? deciders.AsPowers([BodyIds.Members, BodyIds.Board]) : [row];
    }
}
