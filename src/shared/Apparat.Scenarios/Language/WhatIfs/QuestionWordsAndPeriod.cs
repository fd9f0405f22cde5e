using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>What a question supposes, with its times taken out of the words.</summary>
/// <param name="Words">The rest.</param>
/// <param name="From">The first day, if one is given.</param>
/// <param name="Until">The last day, likewise.</param>
/// <param name="Months">A length of time, as in "5 more years". Its unit stays among the words.</param>
internal sealed partial record QuestionWordsAndPeriod(string Words, DateOnly? From, DateOnly? Until, int? Months)
{
    private const int LastOrdinal = 999;

    /// <summary>Whether its time is one day, month or year, and not a range with two ends.</summary>
    public bool IsOneDate =>
        From is { Year: < 9999 } first
        && Until is { Year: < 9999 } last
        && last.AddDays(1) is var next
        && (
            next == first.AddDays(1)
            || (first.Day == 1 && next == first.AddMonths(1))
            || (first.DayOfYear == 1 && next == first.AddYears(1))
        );

    /// <summary>Of "Would she have won if he had stayed?" and "If he had stayed, would she have won?": "he had stayed".</summary>
    public static string ClauseOf(string question)
    {
        var words = question.Split([' ', '\t', '\n', '?', '!'], StringSplitOptions.RemoveEmptyEntries);
        var places = Enumerable.Range(0, words.Length).ToList();
        var start =
            places.FindIndex(i => Is(i, "if", "suppose", "imagine")) is >= 0 and var at ? at + 1
            : Is(0, "would", "could") ? places.Find(i => Is(i, "without"))
            : 0;
        var end = places
            .Skip(start + 2)
            .FirstOrDefault(i => Is(i, "who", "what") || (Is(i, "would") && !Is(i + 1, "have", "of", "not")), words.Length);
        return string.Join(' ', words[start..end]).Trim('.', ',', ' ');

        bool Is(int i, params string[] any) => i < words.Length && any.Contains(words[i], StringComparer.OrdinalIgnoreCase);
    }

    public static QuestionWordsAndPeriod Of(string clause, Func<string, bool> startsName)
    {
        if (clause.Split(' ', 3) is ["in" or "In", var year, var rest])
            clause = $"{rest} in {year.TrimEnd(',')}";
        if (Meeting().Matches(clause).FirstOrDefault(one => NumberOf(one) is not null) is { } meeting)
        {
            clause = Meeting().Replace(clause, "${at} ${what}", 1, meeting.Index);
            if (NumberOf(meeting) is > LastOrdinal and var when && PeriodText.Split(clause) is (_, null, null))
                clause += Invariant($" in {when}");
        }
        var (text, from, until) = PeriodText.Split(clause);
        var words = QuestionGist.WordsOf(text).ToList();
        if (words is [.., "instead"])
            words.RemoveAt(words.Count - 1);
        // "Ada and not Basil" sets one person against another. It does not negate the verb.
        for (var i = 1; i < words.Count - 1; i++)
        {
            if (words[i] is "not" or "without" && startsName(words[i + 1]))
                words[i] = "instead";
        }
        var months = TakeMonths(words);
        return new(string.Join(' ', words), from, until, months);
    }

    // "At the 1924 congress" has a date. "At the thirteenth congress" has a number that no scenario knows.
    [GeneratedRegex(@"\b(?<at>(at|by) the) (?<which>[\w-]+) (?<what>\w+)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Meeting();

    private static int? NumberOf(Match meeting) => NumberOf(meeting.Groups["which"].Value);

    // "The 1930s" are no meeting.
    private static int? NumberOf(string word) =>
        word.EndsWith('s') ? null
        : int.TryParse(string.Concat(word.TakeWhile(char.IsAsciiDigit)), CultureInfo.InvariantCulture, out var number) ? number
        : word.EndsWith("th", StringComparison.Ordinal) ? NumberWords.Place(word)
        : null;

    private static int? TakeMonths(List<string> words)
    {
        var unit = words.FindIndex(w => w is "year" or "years" or "month" or "months");
        var at = unit > 0 && words[unit - 1] is "more" or "extra" ? unit - 2 : unit - 1;
        if (at < 0)
            return null;
        var number =
            words[at] is "a" or "an" ? 1
            : byte.TryParse(words[at], CultureInfo.InvariantCulture, out var digits) ? digits
            : NumberWords.Value(words[at]) ?? 0;
        if (number == 0)
            return null;
        var months = words[unit] is "year" or "years" ? 12 * number : number;
        words.RemoveAt(at);
        return months;
    }
}
