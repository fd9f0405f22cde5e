using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Takes note marks out of sentences, so that "9¹" is not 91, and finds the notes that they point to.</summary>
internal static partial class FootnoteMarkRemover
{
    public const string High = "⁰¹²³⁴⁵⁶⁷⁸⁹";
    private const string Low = "₀₁₂₃₄₅₆₇₈₉";

    [GeneratedRegex(
        @"^[\[(]?([0-9]{1,3}([,–-] ?[0-9]{1,3}){0,5}|[a-z]|[ivx]{2,4}|[*†‡]{1,3})[\])]?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex RaisedMark { get; }

    [GeneratedRegex(
        $"(?<whole>[0-9])?(?<above>[{High}]{{1,3}}) ?/ ?(?<below>[0-9{Low}{High}]{{1,3}})",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Fraction { get; }

    [GeneratedRegex(
        $@"(?<!(\b|[0-9])(k?m|ft))[{High}]+|\[([0-9]{{1,3}}|[a-z]{{1,2}})\]|[†‡]|(?<!\*)\*(?!\*)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Mark { get; }

    /// <summary>Raised words as plain text has them: a number in raised digits, another mark not at all, and "rd" as it is.</summary>
    public static string Raised(string words) =>
        words.Trim() is var mark && RaisedMark.IsMatch(mark)
            ? words.Replace(mark, string.Concat(mark.Where(char.IsAsciiDigit).Select(digit => High[digit - '0'])))
        : words is [>= '0' and <= '9', '/' or '⁄', ..] ? " " + words
        : words;

    public static List<ExtractedLine> Without(List<ExtractedLine> lines)
    {
        var texts = lines.ConvertAll(line => Fraction.Replace(line.Text, InPlainDigits));
        var leading = texts.ConvertAll(text => Mark.Match(text) is { Success: true, Index: 0 } mark ? mark.Value : "");
        // A mark that begins several lines numbers paragraphs.
        var explained = leading.CountBy(mark => mark).Where(uses => uses.Value == 1).Select(uses => uses.Key).ToHashSet();
        var (used, kept, isInNote) = (new HashSet<string>(), new List<ExtractedLine>(), false);
        foreach (var (i, line) in lines.Index())
        {
            var beginsNote = used.Contains(leading[i]) && explained.Contains(leading[i]);
            isInNote = beginsNote || (isInNote && line.Gap == LineBreakKind.Wrap && !ProseHeuristics.EndsSentence(texts[i - 1]));
            string Replaced(Match mark)
            {
                // "five [5] days" has a space before its bracket.
                var isAttached = mark.Index > 0 && (texts[i][mark.Index - 1] != ' ' || texts[i][mark.Index - 2] == '.');
                isAttached &= mark.Value is not "*" || texts[i].AsSpan().Count('*') == 1;
                if (isAttached)
                    used.Add(mark.Value);
                return mark.Value[0] is not ('[' or '*') || (mark.Index == 0 ? beginsNote : isAttached && explained.Contains(mark.Value))
                    ? ""
                    : mark.Value;
            }
            if (ExtractedLineCollector.Folded(Mark.Replace(texts[i], Replaced)) is { Length: > 0 } text)
                kept.Add(line with { Text = text, IsNote = line.IsNote || isInNote });
        }
        return kept;
    }

    private static string InPlainDigits(Match fraction) =>
        string.Concat(
            $"{fraction.Groups["whole"]} {fraction.Groups["above"]}/{fraction.Groups["below"]}"
                .TrimStart()
                .Select(sign => char.IsNumber(sign) ? (char)('0' + char.GetNumericValue(sign)) : sign)
        );
}
