using System.Globalization;

namespace Apparat.Scenarios;

/// <summary>Times as people write them: in April 1922, on 3 April 1922, from 1924 to 1929, before 1941, by the end of 1929.</summary>
internal static class DateRangeSyntax
{
    /// <summary>The time that starts at a token and the token after it.</summary>
    public static (Days? Days, int End) Read(List<ScenarioToken> tokens, int at)
    {
        if (at >= tokens.Count)
            return (null, at);
        switch (tokens[at].Text.ToLowerInvariant())
        {
            case "in" or "on" or "during":
                return One(DaysWord.In, tokens, at + 1);
            case "from" or "since":
                var (days, end) = One(DaysWord.From, tokens, at + 1);
                if (days is null || end >= tokens.Count || tokens[end].Text is not ("to" or "until" or "till"))
                    return (days, end);
                return Stretch(tokens, end + 1) is (Stretch last, var after) && days.First.From <= last.Until
                    ? (new(DaysWord.FromTo, days.First, last), after)
                    : (null, at);
            case "between":
                return
                    Stretch(tokens, at + 1) is (Stretch first, var and)
                    && and < tokens.Count
                    && tokens[and].Text == "and"
                    && Stretch(tokens, and + 1) is (Stretch second, var close)
                    && first.From <= second.Until
                    ? (new(DaysWord.Between, first, second), close)
                    : (null, at);
            case "until" or "till":
                return One(DaysWord.Until, tokens, at + 1);
            case "before":
                return One(DaysWord.Before, tokens, at + 1);
            case "after":
                return One(DaysWord.After, tokens, at + 1);
            case "by":
                return One(DaysWord.By, tokens, at + 1);
            default:
                return (null, at);
        }
    }

    /// <summary>A time as the canonical form writes it.</summary>
    public static string Of(Days days) =>
        days.Word switch
        {
            DaysWord.In => $"{(days.First.IsDay ? "on" : "in")} {Of(days.First)}",
            DaysWord.FromTo => $"from {Of(days.First)} to {Of(days.Last ?? days.First)}",
            DaysWord.Between => $"between {Of(days.First)} and {Of(days.Last ?? days.First)}",
            var word => $"{word.ToString().ToLowerInvariant()} {Of(days.First)}",
        };

    /// <summary>A day, a month, a year, or whatever lies between two days.</summary>
    public static string Of(Stretch stretch) =>
        stretch == Model.Stretch.Of(stretch.From.Year) ? stretch.From.ToString("yyyy", CultureInfo.InvariantCulture)
        : stretch == Model.Stretch.Of(stretch.From.Year, stretch.From.Month) ? DateText.MonthOf(stretch.From)
        : stretch.IsDay ? DateText.Iso(stretch.From)
        : $"{Of(Model.Stretch.Of(stretch.From))} to {Of(Model.Stretch.Of(stretch.Until))}";

    /// <summary>A stretch of days written as one word: 1922, 1922-04, 1922-04-03; null if it is none.</summary>
    public static Stretch? Word(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? Model.Stretch.Of(day)
        : DateOnly.TryParseExact(text, "yyyy-MM", CultureInfo.InvariantCulture, DateTimeStyles.None, out day)
            ? Model.Stretch.Of(day.Year, day.Month)
        : text.Length == 4 && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var year) && year > 0
            ? Model.Stretch.Of(year)
        : null;

    private static (Days?, int) One(DaysWord word, List<ScenarioToken> tokens, int at) =>
        Stretch(tokens, at) is (Stretch stretch, var end) ? (new(word, stretch), end) : (null, at);

    private static (Stretch? Stretch, int End) Stretch(List<ScenarioToken> tokens, int at)
    {
        string Text(int i) => at + i < tokens.Count ? tokens[at + i].Text : "";
        if (Text(0) is "the" && Text(1) is "end" or "beginning" && Text(2) == "of")
            return Stretch(tokens, at + 3) is (Stretch of, var close)
                ? (Model.Stretch.Of(Text(1) == "end" ? of.Until : of.From), close)
                : (null, at);
        if (Text(0) is "early" or "late" or "mid")
            return Stretch(tokens, at + 1);
        // The longest is "April 3, 1922", with its comma.
        for (var end = Math.Min(tokens.Count, at + 4); end > at; end--)
        {
            if (tokens[end - 1].Text != "," && DateText.Span(string.Join(' ', tokens[at..end].Select(t => t.Text))) is var (first, last))
                return (new(first, last), end);
        }
        return (null, at);
    }
}
