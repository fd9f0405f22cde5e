using System.Text;

namespace Apparat.Files;

/// <summary>Reads words in quotation marks. They may hold other quotations, and run over several paragraphs.</summary>
internal static class QuotationReader
{
    private const string DoubleMarks = "\"“”„«»";
    private const string SingleMarks = "'‘’";

    private static readonly System.Text.RegularExpressions.Regex AfterPossessive = AmendingWords.Pattern(
        @"\G([.,;:]|$|\n| (and (by )?(insert|substitut|replac|add)|(with|to|for|after|before) (the words? )?['‘]|(in|from) (section|article|clause|rule|by)|each |wherever |at the end))"
    );

    public static bool OpensAt(string text, int at) => at < text.Length && text[at] is '"' or '“' or '„' or '«' or '\'' or '‘';

    /// <summary>The words of the quotation that opens at a place, and where it ends. Null if it is never closed.</summary>
    public static (string Words, int End)? Read(string text, int at)
    {
        var marks = SingleMarks.Contains(text[at]) ? SingleMarks : DoubleMarks;
        var (words, depth) = (new StringBuilder(), 1);
        for (var i = at + 1; i < text.Length; i++)
        {
            // A new instruction shows that the closing mark was forgotten.
            if (text[i] == '\n' && AmendingWords.IsInstruction(ParagraphAt(text, i + 1)))
                return null;
            if (marks.Contains(text[i]))
            {
                if (text[i - 1] == '\n' && Continues(ParagraphAt(text, i), marks))
                    continue;
                depth += Step(text, i, marks);
            }
            if (depth == 0)
                return (words.ToString().Trim(), i + 1);
            words.Append(text[i]);
        }
        return null;
    }

    private static string ParagraphAt(string text, int at) => text[at..(text.IndexOf('\n', at) is >= 0 and var end ? end : text.Length)];

    // Each paragraph of a long quotation may open with a mark that nothing closes. A defined term closes its own at once.
    private static bool Continues(string paragraph, string marks)
    {
        var next = paragraph.AsSpan(1).IndexOfAny(marks) + 1;
        return next == 0
            || Step(paragraph, next, marks) >= 0
            || paragraph.AsSpan(next + 1) is not [' ', >= 'a' and <= 'z', ..]
            || paragraph[next - 1] == '.';
    }

    // 1 where a mark opens, -1 where it closes, and 0 for an apostrophe.
    private static int Step(string text, int at, string marks)
    {
        var (before, after) = (text[at - 1], at + 1 < text.Length ? text[at + 1] : ' ');
        var standsFirst = char.IsWhiteSpace(before) || before is '(' or '[' || (marks.Contains(before) && char.IsLetterOrDigit(after));
        if (standsFirst && !char.IsWhiteSpace(after) && after is not ('.' or ',' or ';') && text[at] is not ('”' or '’' or '»'))
            return 1;
        var isApostrophe = marks == SingleMarks && (char.IsLetter(after) || (before == 's' && !AfterPossessive.IsMatch(text, at + 1)));
        return isApostrophe ? 0 : -1;
    }
}
