using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>The rows of a language model's reply to a <see cref="QuestionRequest"/>. Each is read whole, or the reply is refused.</summary>
internal sealed partial class QuestionReply
{
    private const RegexOptions Plain = RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant;
    private const int LongestAnswer = 4000;

    private readonly string _code;
    private readonly List<(string Key, string Value)> _unread = [];

    /// <exception cref="ReplyException">It has no answer, or the last one is cut off or for another request.</exception>
    public QuestionReply(string reply, string code)
    {
        _code = code;
        var text = string.Join('\n', ModelReplyCleaner.Lines(reply).Select(line => line.Text));
        if (
            Opening.Matches(text).LastOrDefault() is not { } opening
            || !opening.Groups["code"].Value.Equals(code, StringComparison.OrdinalIgnoreCase)
        )
            throw new ReplyException(
                $"This is no reply to this question on these rules. Give the request to the model, and copy its answer, which begins \"ANSWER {code}\"."
            );
        var start = opening.Index + opening.Length;
        if (Ending.Match(text, start) is not { Success: true } ending)
            throw new ReplyException("This reply is cut off: it has no line \"END\". Copy all of it, or ask the model to write it again.");
        if (ending.Index - start > LongestAnswer)
            throw Refuse($"it has more than {LongestAnswer} characters");
        // Copying may join or break lines, so a row runs up to the next key.
        for (var row = Row.Match(text[start..ending.Index]); row.Success; row = row.NextMatch())
            _unread.Add((row.Groups["key"].Value.ToLowerInvariant(), row.Groups["value"].Value.Replace('\n', ' ').Trim()));
    }

    [GeneratedRegex(@"\bANSWER (?<code>\w+)\s+(?=[\w-]+:)", Plain, Timeout.Infinite)]
    private static partial Regex Opening { get; }

    [GeneratedRegex(@"\sEND\.?(?=\s|`|$)", Plain, Timeout.Infinite)]
    private static partial Regex Ending { get; }

    // Prose may have colons of its own, so it runs up to a key that follows its citation or opens a line.
    [GeneratedRegex(
        @"\G\s*((?<key>[Tt]ext|[Nn]ote):(?<value>.*?)(?=((?<=\]\.?)\s+|\n)[\w.-]+:|\z)|(?<key>[^\s:]+):(?<value>.*?)(?=\s[^\s:]+:|\z))",
        Plain | RegexOptions.Singleline,
        Timeout.Infinite
    )]
    private static partial Regex Row { get; }

    [GeneratedRegex(@"^(?<term>[0-9]{1,9}(\.[0-9]{1,6})?)( ?(?<term>[+-] ?[0-9]{1,9}(\.[0-9]{1,6})?))*$", Plain, Timeout.Infinite)]
    private static partial Regex Sum { get; }

    [GeneratedRegex(@" ?\[(?<number>[0-9]{1,6})( ?[,;] ?(?<number>[0-9]{1,6})| ?(?<number>-[0-9]{1,6}))*\]", Plain, Timeout.Infinite)]
    private static partial Regex Citation { get; }

    /// <summary>The rows that have been read, as they were written.</summary>
    public List<(string Key, string Value)> Taken { get; } = [];

    public bool Has(string key) => _unread.Exists(row => row.Key == key);

    public List<string> TakeAll(string key)
    {
        var rows = _unread.FindAll(row => row.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
        _unread.RemoveAll(rows.Contains);
        Taken.AddRange(rows);
        return rows.ConvertAll(row => row.Value);
    }

    public string? Take(string key) =>
        TakeAll(key) switch
        {
            [] => null,
            [var value] => value,
            _ => throw Refuse($"it has \"{key}\" twice"),
        };

    public string? Word(string key, params string[] words) =>
        Take(key) is not { } value
            ? null
            : Array.Find(words, word => word.Equals(value, StringComparison.OrdinalIgnoreCase))
                ?? throw Refuse(key, value, Writing.List(words, "or"));

    public decimal? Number(string key) => Take(key) is { } value ? AddUp(key, value) : null;

    public int? Heads(string key) =>
        Number(key) switch
        {
            null => null,
            <= Inquiry.MostPeople and var number when decimal.IsInteger(number) => (int)number,
            var other => throw Refuse(key, $"{other}", "a number of people"),
        };

    public DateOnly? Day(string key) =>
        Take(key) switch
        {
            null => null,
            var value when DateText.Span(value) is var (first, last) && first == last && MeetingPlanner.CanPlan(first) => first,
            var value => throw Refuse(key, value, "a day such as 2027-03-15"),
        };

    public decimal AddUp(string key, string value)
    {
        var terms = Sum.Match(value).Groups["term"].Captures;
        var sum = terms.Sum(term => decimal.Parse(term.Value.Replace(" ", "", StringComparison.Ordinal), CultureInfo.InvariantCulture));
        return terms.Count > 0 && sum >= 0 ? sum : throw Refuse(key, value, "a number from 0, or a sum such as 31 - 4");
    }

    /// <summary>The words of a row without its citations, and the sentences that these name.</summary>
    public (string Words, RuleSentence[] Sentences) Prose(string key, RuleSentence[] document)
    {
        var text = string.Join(' ', TakeAll(key));
        var numbers = new List<int>();
        foreach (var cited in Citation.Matches(text).SelectMany(match => match.Groups["number"].Captures))
        {
            var last = int.Parse(cited.Value.TrimStart('-'), CultureInfo.InvariantCulture);
            if (last < 1 || last > document.Length)
                throw Refuse($"the document has no sentence {last}");
            var first = cited.Value[0] == '-' ? Math.Min(numbers[^1], last) : last;
            numbers.AddRange(Enumerable.Range(first, last - first + 1));
        }
        return (Citation.Replace(text, "").Trim(), [.. numbers.Distinct().Select(number => document[number - 1])]);
    }

    public void EnsureAllIsRead()
    {
        if (_unread is [var (key, value), ..])
            throw Refuse($"\"{key}: {value}\" is no row of this answer");
    }

    public ReplyException Refuse(string key, string value, string wanted) => Refuse($"\"{key}: {value}\" must be {wanted}");

    public ReplyException Refuse(string cause) =>
        new($"Apparat cannot use this reply: {cause}. Tell the model that, and have it write ANSWER {_code} again.");
}
