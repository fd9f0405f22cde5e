namespace Apparat.Scenarios;

/// <summary>The time at the end of a sentence: "on 2025-01-17", "in May 2025", "from 2025 until 2026-06".</summary>
internal static class PeriodText
{
    private const int MostWords = 9;

    /// <summary>Splits a sentence into its words and its period. An end that is not given is null.</summary>
    public static (string Words, DateOnly? From, DateOnly? Until) Split(string sentence)
    {
        var words = sentence.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var at = Math.Max(1, words.Length - MostWords); at < words.Length - 1; at++)
        {
            if (Period(words[at].ToLowerInvariant(), words[(at + 1)..]) is var (from, until))
                return (string.Join(' ', words[..at]), from, until);
        }
        return (string.Join(' ', words), null, null);
    }

    private static (DateOnly? From, DateOnly? Until)? Period(string first, string[] rest)
    {
        if (first is "from" or "between" && Array.FindIndex(rest, w => w is "until" or "till" or "to" or "and") is > 0 and var middle)
            return Days(rest[..middle]) is { } start && Days(rest[(middle + 1)..]) is { } end ? (start.First, end.Last) : null;
        if (Days(rest[^1] is "on" or "onwards" ? rest[..^1] : rest) is not { First.Year: > 1 and < 9999 } days)
            return null;
        return first switch
        {
            "on" or "in" or "during" => (days.First, days.Last),
            "from" or "since" => (days.First, null),
            "after" => (days.Last.AddDays(1), null),
            "until" or "till" => (null, days.Last),
            "before" => (null, days.First.AddDays(-1)),
            _ => null,
        };
    }

    private static (DateOnly First, DateOnly Last)? Days(string[] words) => DateText.Span(string.Join(' ', words));
}
