using System.Collections.Immutable;
using System.Globalization;
using Apparat.Language.Files;

namespace Apparat.FactChecking.Requests;

/// <summary>What a language model says of some words. If a sentence gets several, the earliest in this list is shown.</summary>
internal enum ModelVerdict
{
    Wrong,
    Disputed,
    Check,
    Right,
}

/// <summary>A mark as the reply has it. Its row is 0 if it names none.</summary>
internal sealed record ReplyMarkLine(int Sentence, ModelVerdict Verdict, string Words, int Row, string RowWords);

/// <summary>A step as the reply has it. Its row is 0 if it names none.</summary>
internal sealed record ReplyAdviceLine(int Sentence, int Row, string Advice);

/// <summary>The lines of a reply that have a form of the request. Nothing here is compared with the essay yet.</summary>
internal sealed class EssayReply
{
    private static readonly char[] Wrapping = [' ', '"', '\'', '`', '.', '[', ']'];

    private readonly List<string> _codes = [];
    private readonly List<ReplyMarkLine> _marks = [];
    private readonly List<ReplyAdviceLine> _steps = [];

    /// <exception cref="ReplyException">It is empty or too long.</exception>
    public EssayReply(string reply)
    {
        Lines = [.. ModelReplyCleaner.Lines(reply).Select(line => line.Text)];
        foreach (var line in Lines)
            Add(line.Trim('|').Split('|', StringSplitOptions.TrimEntries));
    }

    /// <summary>All lines, with what the model said around its answer.</summary>
    public ImmutableArray<string> Lines { get; }

    /// <summary>The codes of the requests that it claims to answer. A reply need not give one.</summary>
    public IReadOnlyList<string> Codes => _codes;

    public IReadOnlyList<ReplyMarkLine> Marks => _marks;

    public IReadOnlyList<ReplyAdviceLine> Steps => _steps;

    /// <summary>How many lines begin like a mark or a step, and are neither.</summary>
    public int Unreadable { get; private set; }

    /// <summary>The steps come last, so one is missing then, or the last has no full stop although the others have.</summary>
    public bool IsCutOff =>
        _steps.Count < EssayRequest.Steps || (!IsFinished(_steps[^1]) && _steps.SkipLast(1).All(IsFinished) && EndsWithStep);

    private bool EndsWithStep => Lines[^1].Contains(_steps[^1].Advice, StringComparison.Ordinal);

    private static bool IsFinished(ReplyAdviceLine step) => step.Advice.TrimEnd('"', '\'', ')') is [.., '.' or '?' or '!'];

    private void Add(string[] fields)
    {
        switch (fields)
        {
            case [var first, var code] when Is(first, EssayRequest.Heading):
                _codes.Add(code.Trim(Wrapping));
                break;
            case [var first, var sentence, var row, .. var advice]
                when Is(first, "step") && NumberIn(sentence) is { } number && advice is [[_, ..], ..]:
                _steps.Add(new(number, NumberIn(row) ?? 0, Unquoted(string.Join(' ', advice))));
                break;
            case [var first, var word, var words, .. var row] when NumberIn(first) is { } number && VerdictIn(word) is { } verdict:
                _marks.Add(new(number, verdict, words, NumberIn(row.FirstOrDefault("")) ?? 0, string.Join(' ', row.Skip(1))));
                break;
            case [var first, _, ..] when Is(first, "step") || NumberIn(first) is not null:
                Unreadable++;
                break;
        }
    }

    // A chat program may number the lines.
    private static bool Is(string field, string word) =>
        field.Trim(Wrapping).Split(' ')[^1].Equals(word, StringComparison.OrdinalIgnoreCase);

    private static ModelVerdict? VerdictIn(string field) =>
        field.Trim(Wrapping).ToLowerInvariant() switch
        {
            "wrong" => ModelVerdict.Wrong,
            "disputed" => ModelVerdict.Disputed,
            "check" => ModelVerdict.Check,
            "right" => ModelVerdict.Right,
            _ => null,
        };

    // "12", "S12" and "row 12".
    private static int? NumberIn(string field)
    {
        var bare = field.AsSpan().Trim(Wrapping);
        var digits = bare[(bare.LastIndexOfAnyExceptInRange('0', '9') + 1)..];
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    // Quotation marks may stand around the advice, or around the whole reply.
    private static string Unquoted(string advice) =>
        (advice.AsSpan().Count('"'), advice) switch
        {
            (2, ['"', .. var inner, '"']) => inner,
            (var marks, [.. var rest, '"']) when marks % 2 == 1 => rest,
            _ => advice,
        };
}
