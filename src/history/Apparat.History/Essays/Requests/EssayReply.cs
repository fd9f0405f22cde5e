using System.Globalization;

namespace Apparat.History;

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

/// <summary>The lines of a reply's last answer that have a form of the request. Nothing here is compared with the essay yet.</summary>
internal sealed class EssayReply
{
    private const int LongestLine = 2_000;

    private static readonly char[] Wrapping = [' ', '"', '\'', '`', '.', '[', ']'];

    private readonly List<ReplyMarkLine> _marks = [];
    private readonly List<ReplyAdviceLine> _steps = [];

    /// <exception cref="ReplyException">It is empty or too long.</exception>
    public EssayReply(string reply)
    {
        string[] all =
        [
            .. ModelReplyCleaner
                .Lines(reply, citesInBrackets: false)
                .Select(line => line.Text)
                .Where(line => line.Length <= LongestLine && !ReplyReferences.IsOwnLine(line)),
        ];
        Code = all.Select(CodeIn).LastOrDefault(code => code is not null);
        var start = StartOfLastAnswer(all);
        Lines = [.. WithoutBrokenSteps(all[start..]).Where(line => CodeIn(line) is null)];
        Replaced = MarksIn(all[..start]).Count;
        foreach (var fields in Lines.Select(FieldsOf))
        {
            if (StepIn(fields) is { } step)
                _steps.Add(step);
            else if (MarkIn(fields) is { } mark)
                _marks.Add(mark);
            else if (fields is [var first, _, ..] && (Is(first, "step") || NumberIn(first) is not null))
                Unreadable++;
        }
    }

    /// <summary>The last answer without its code, with what the model said around it.</summary>
    public ImmutableArray<string> Lines { get; }

    /// <summary>The code of the request that it claims to answer. A reply need not give one.</summary>
    public string? Code { get; }

    public IReadOnlyList<ReplyMarkLine> Marks => _marks;

    public IReadOnlyList<ReplyAdviceLine> Steps => _steps;

    /// <summary>How many marks stand in earlier answers of the same reply.</summary>
    public int Replaced { get; }

    /// <summary>How many lines begin like a mark or a step, and are neither.</summary>
    public int Unreadable { get; }

    /// <summary>The steps come last, so one is missing then, or the last has no full stop although the others have.</summary>
    public bool IsCutOff =>
        _steps.Count < EssayRequest.Steps || (!IsFinished(_steps[^1]) && _steps.SkipLast(1).All(IsFinished) && EndsWithStep);

    private bool EndsWithStep => Lines[^1].Contains(_steps[^1].Advice, StringComparison.Ordinal);

    private static bool IsFinished(ReplyAdviceLine step) => step.Advice.TrimEnd('"', '\'', ')') is [.., '.' or '?' or '!'];

    // An answer begins with the code. Without one, it begins where marks follow a full set of steps, and another set follows them.
    private static int StartOfLastAnswer(string[] lines)
    {
        var (start, steps) = (0, 0);
        var lastStep = Array.FindLastIndex(lines, line => StepIn(FieldsOf(line)) is not null);
        var stepsLeft = lines.Count(line => StepIn(FieldsOf(line)) is not null);
        var lastMark = Array.FindLastIndex(lines, line => MarkIn(FieldsOf(line)) is not null);
        for (var at = 0; at < Math.Max(lastStep, lastMark); at++)
        {
            var fields = FieldsOf(lines[at]);
            var opensWithCode = CodeIn(lines[at]) is not null && !GoesOn(lines[start..at], lines[at..]);
            if (opensWithCode || (steps >= EssayRequest.Steps && stepsLeft >= EssayRequest.Steps && MarkIn(fields) is not null))
                (start, steps) = (at, 0);
            else if (StepIn(fields) is not null)
                (steps, stepsLeft) = (steps + 1, stepsLeft - 1);
        }
        return start;
    }

    // A model that was cut off often repeats the code. It goes on if it does not return to the sentences that it has left behind.
    private static bool GoesOn(string[] before, string[] after) =>
        before.Select(CodeIn).LastOrDefault(code => code is not null) is var earlier
        && (earlier is null || earlier == CodeIn(after[0]))
        && MarksIn(before) is [var first, ..] marks
        && before.Count(line => StepIn(FieldsOf(line)) is { } step && IsFinished(step)) < EssayRequest.Steps
        && (MarksIn(after) is not [var next, ..] || (next.Sentence > first.Sentence && next.Sentence >= marks[^1].Sentence));

    // Where a reply goes on, the step that was cut off is sent again, or all steps are.
    private static IEnumerable<string> WithoutBrokenSteps(string[] answer)
    {
        var cut = Array.FindLastIndex(answer, line => CodeIn(line) is not null);
        var stepsAfter = answer.Skip(cut).Count(line => StepIn(FieldsOf(line)) is not null);
        bool IsResent(ReplyAdviceLine step) => stepsAfter >= EssayRequest.Steps || (stepsAfter > 0 && !IsFinished(step));
        return answer.Where((line, at) => at > cut || StepIn(FieldsOf(line)) is not { } step || !IsResent(step));
    }

    private static List<ReplyMarkLine> MarksIn(string[] lines) => [.. lines.Select(line => MarkIn(FieldsOf(line))).OfType<ReplyMarkLine>()];

    private static string[] FieldsOf(string line) => line.Trim('|').Split('|', StringSplitOptions.TrimEntries);

    private static string? CodeIn(string line) =>
        FieldsOf(line) is [var first, var code] && Is(first, EssayRequest.Heading) ? code.Trim(Wrapping) : null;

    private static ReplyAdviceLine? StepIn(string[] fields) =>
        fields is [var first, var sentence, var row, [_, ..], ..] && Is(first, "step") && NumberIn(sentence) is { } number
            ? new(number, NumberIn(row) ?? 0, Unquoted(string.Join(' ', fields[3..])))
            : null;

    private static ReplyMarkLine? MarkIn(string[] fields) =>
        fields is [var first, var word, var words, .. var row] && NumberIn(first) is { } number && VerdictIn(word) is { } verdict
            ? new(number, verdict, words, NumberIn(row.FirstOrDefault("")) ?? 0, string.Join(' ', row.Skip(1)))
            : null;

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
