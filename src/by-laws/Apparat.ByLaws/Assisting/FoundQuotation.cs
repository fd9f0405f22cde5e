using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>An assistant's quotation, found in the document as whole words with the same figures.</summary>
/// <param name="Sentences">Those that it is taken from.</param>
/// <param name="Text">All their words, which is what readers are shown.</param>
/// <param name="Pieces">Where its pieces stand in that text.</param>
internal sealed partial record FoundQuotation(RuleSentence[] Sentences, string Text, List<(int Start, int End)> Pieces)
{
    private const RegexOptions Words = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    /// <summary>How often the document has these words.</summary>
    public int Places { get; init; } = 1;

    public Token[] Tokens { get; } = ParsedText.Of(Text).Tokens;

    /// <summary>Says how a cut may have turned its meaning; null if none did.</summary>
    public string? Doubt =>
        DenialAtEnd.IsMatch(Text[..Pieces[0].Start]) ? "The quotation begins just after a \"no\" or \"not\". Read the whole sentence."
        : Gaps.Any(gap => Denial.IsMatch(Text[gap])) ? "The gap in the quotation hides a \"not\" or an exception. Read the whole sentence."
        : Gaps.Any(gap => SentenceEnd.IsMatch(Text[Math.Max(0, gap.Start.Value - 3)..(gap.End.Value + 1)]))
            ? "The gap in the quotation joins two sentences. Read each of them."
        : Gaps.Any(HidesAFigure) ? "The gap in the quotation hides a figure. Read the whole sentence."
        : null;

    /// <summary>Says that an exception follows it; null if none does.</summary>
    public string? CutShort =>
        Tokens.Any(word => word.Symbol is "unless" or "except" or "provided" && word.Start >= Pieces[^1].End)
            ? "The quotation stops before an exception or condition. Read the whole sentence."
            : null;

    private IEnumerable<Range> Gaps => Pieces.Zip(Pieces.Skip(1), (before, after) => before.End..after.Start);

    // "No" also denies the rest of its subject, as in "No slip or delay shall make the meeting void".
    [GeneratedRegex(
        @"\b((no|not|never|neither|nor|cannot)\s+(\w+\s+)?|(no|neither)\s+(\w+,?\s+){1,6}(or|nor)\s+)$",
        Words | RegexOptions.RightToLeft,
        Timeout.Infinite
    )]
    private static partial Regex DenialAtEnd { get; }

    [GeneratedRegex(@"\w{3}[.!?]\s+\p{Lu}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex SentenceEnd { get; }

    [GeneratedRegex(
        @"\b((no|not|nor)(?! (less|fewer|more|later|earlier) than)|never|neither|cannot|unless|except)\b",
        Words,
        Timeout.Infinite
    )]
    private static partial Regex Denial { get; }

    [GeneratedRegex(@"\d+([.,/]\d+)*( ?%)?|\p{No}", Words, Timeout.Infinite)]
    private static partial Regex Figure { get; }

    // Matches between two letters of one word, or two digits of one figure.
    [GeneratedRegex(@"\G((?<=\w-?)\w|(?<=\w)-\w|(?<=\d[.,/])\d|(?<=\d)[.,/]\d)", Words, Timeout.Infinite)]
    private static partial Regex Inside { get; }

    /// <summary>The search compares only letters and digits. Null if it took "5 members" for "15 members", or "23" for "2/3".</summary>
    public static FoundQuotation? In(RuleSentence[] sentences, string words)
    {
        var text = WordsOf(sentences).Replace("ﬁ", "fi", StringComparison.Ordinal);
        return Locate(text, words) is { } pieces ? new(sentences, text, pieces) : null;
    }

    /// <summary>Whether a word of its sentences is at least partly quoted.</summary>
    public bool Has(Token token) => Pieces.Exists(piece => token.Start < piece.End && token.End > piece.Start);

    public JsonObject Show()
    {
        var shown = QuotableDocument.Show(Sentences[0].Sentence, Text);
        shown["repeated"] = Places > 1 ? $"These words stand in {Places} places. This is the first; quote more to choose another." : null;
        return shown;
    }

    private bool HidesAFigure(Range gap) =>
        Tokens.Any(word =>
            (word.Count is not null || word.Period is not null) && word.Start >= gap.Start.Value && word.End <= gap.End.Value
        );

    private static string WordsOf(RuleSentence[] sentences) =>
        sentences is [var only]
            ? only.Passage.Quote
            : sentences[0].Text
                + string.Concat(sentences.Zip(sentences.Skip(1), (last, next) => (RunsOn(last, next) ? " " : " … ") + next.Sentence.Text));

    private static bool RunsOn(RuleSentence last, RuleSentence next) =>
        next.Index == last.Index + 1 && ReferenceEquals(next.Sentence.Clause, last.Sentence.Clause);

    private static List<(int Start, int End)>? Locate(string text, string words)
    {
        var places = Enumerable.Range(0, text.Length).Where(at => char.IsLetterOrDigit(text[at])).ToList();
        var (letters, pieces, from) = (PassageIndex.Letters(text), new List<(int, int)>(), 0);
        foreach (
            var piece in words.Replace("...", "…", StringComparison.Ordinal).Split('…').Where(piece => piece.Any(char.IsLetterOrDigit))
        )
        {
            var own = PassageIndex.Letters(piece);
            var at = letters.IndexOf(own, from, StringComparison.Ordinal);
            while (at >= 0 && !IsSame(piece, places[at], places[at + own.Length - 1] + 1))
                at = letters.IndexOf(own, at + 1, StringComparison.Ordinal);
            if (at < 0)
                return null;
            from = at + own.Length;
            pieces.Add((places[at], places[from - 1] + 1));
        }
        return pieces;

        // A sign such as % or ⅔ may stand just outside the letters.
        bool IsSame(string piece, int start, int end) =>
            !Inside.IsMatch(text, start)
            && !Inside.IsMatch(text, end)
            && !Figures(piece).Except(Figures(text[Math.Max(0, start - 2)..Math.Min(text.Length, end + 2)])).Any();

        static IEnumerable<string> Figures(string some) => Figure.Matches(some).Select(figure => figure.Value.Replace(" ", ""));
    }
}
