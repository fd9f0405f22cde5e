namespace Apparat.Sentences;

/// <summary>Finds a period among the words of a sentence.</summary>
internal static class NoticeLengthReader
{
    private const int Week = 7;
    private const int LongestLink = 6;

    private const int LongestName = 3;

    private static readonly HashSet<string> Links = WordScanner.Set("to and or nor but , atmost atleast more less than");

    private static readonly HashSet<string> OwnKinds = WordScanner.Set(
        "school class academic teaching instructional lecture term trading banking"
    );

    /// <summary>The period in a token and the words after it; null if there is none.</summary>
    public static NoticeLength? In(Token[] tokens, int at)
    {
        var token = tokens[at];
        if (FindOwnName(tokens, at) is { } name)
            return new(token.Value, DayKind.Own) { OwnName = name };
        if (token.Symbol is "week" or "month" or "fortnight" && token.Article?.Symbol == "a")
            return token.Symbol == "month" ? new(1, DayKind.Months) : new(token.Symbol == "week" ? Week : 2 * Week, DayKind.Plain);
        if (token.Symbol != Token.Length || token.Unit == NumberTokenReader.Year)
            return null;
        var kind =
            token.Has("working", "business") ? DayKind.Working
            : token.Has("clear", "full") || tokens.At(at - 1) == "clear" ? DayKind.Clear
            : token.Has("academic") ? DayKind.Own
            : DayKind.Plain;
        return token.Unit == NumberTokenReader.Month
            ? new(token.Value, DayKind.Months)
            : new(token.Value * token.Unit, kind) { OwnName = kind == DayKind.Own ? "academic day" : null };
    }

    /// <summary>The same for a number that takes the unit of the next period, as in "10 to 60 days".</summary>
    public static NoticeLength? Borrow(Token[] tokens, int at) =>
        tokens[at].Symbol == Token.Number
        && tokens.Skip(at + 1).Take(LongestLink).FirstOrDefault(t => !Links.Contains(t.Symbol)) is { Symbol: Token.Length } next
        && In([next], 0) is { } period
            ? period with
            {
                Count = period.Count / next.Value * tokens[at].Value,
            }
            : null;

    private static string? FindOwnName(Token[] tokens, int at)
    {
        if (tokens[at].Symbol != Token.Number)
            return null;
        var kind = tokens.Skip(at + 1).Take(LongestName).TakeWhile(token => token.Symbol is not ("day" or "or" or "consecutive")).ToList();
        return
            kind is [.., var last]
            && tokens.ElementAtOrDefault(at + kind.Count + 1) is { Symbol: "day" } day
            && (OwnKinds.Contains(last.Text.ToLowerInvariant()) || (day.IsPlural && kind.TrueForAll(token => token.IsCapital)))
            ? Quieten($"{string.Join(' ', kind.Select(token => token.Text))} {day.Text[.."day".Length]}")
            : null;

        static string Quieten(string name) => name.Any(char.IsLower) ? name : name.ToLowerInvariant();
    }
}
