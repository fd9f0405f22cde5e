using System.Globalization;

namespace Apparat.ByLaws;

/// <summary>The words that make a figure a rate or a date: the "year" of "twice a year", and the "March" of "1 March".</summary>
internal static class RateOrDateMismatchCheck
{
    private static readonly string[][] Units =
    [
        ["day", "daily"],
        ["week", "weekly"],
        ["month", "monthly"],
        ["quarter", "quarterly"],
        ["semester"],
        ["year", "yearly", "annually", "annual", "annum"],
    ];
    private static readonly string[][] Times =
    [
        ["once", "one", "1"],
        ["twice", "two", "2"],
        ["three", "3"],
        ["four", "4"],
    ];
    private static readonly string[][] Months = [.. CultureInfo.InvariantCulture.DateTimeFormat.MonthNames.Select(name => new[] { name })];

    /// <summary>Whether a story has such a word, and its grounds have only others of that kind.</summary>
    public static bool Differs(Token[] story, int at, List<Token> grounds)
    {
        var words = story[at].Text.Split(' ');
        var isRate =
            story[at].Article?.Symbol == "a"
            || story[Math.Max(0, at - 2)..(at + 1)]
                .Any(word => word.Has("time", "once", "twice", "per", "every", "each", Token.Number, Token.Share))
            || words[^1].EndsWith("ly", StringComparison.Ordinal);
        return IsOther(Months)
            || (story[at].Symbol is not (Token.Length or Token.Share) && isRate && IsOther(Units))
            || (words[0] is "once" or "twice" && grounds.Exists(word => word.Has("time", "once", "twice")) && IsOther(Times));

        bool IsOther(string[][] kind) =>
            Array.Find(kind, same => same.Intersect(words).Any()) is { } own && !IsQuoted(own) && Array.Exists(kind, IsQuoted);

        bool IsQuoted(string[] same) =>
            grounds.Exists(word => word.Has(same) || (same[0] == UnitOf(word)) || word.Text.Split(' ').Intersect(same).Any());
    }

    private static string? UnitOf(Token length) =>
        length.Symbol != Token.Length
            ? null
            : (length.Value * length.Unit) switch
            {
                7 => "week",
                NumberTokenReader.Month => "month",
                12 * NumberTokenReader.Month => "year",
                _ => null,
            };
}
