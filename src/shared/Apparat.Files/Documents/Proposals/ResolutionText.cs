using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The paragraphs of a proposal as one text, with a line for each, and the places where its sentences begin.</summary>
internal sealed class ResolutionText
{
    private const int LongestOpening = 600;

    private static readonly Regex Therefore = AmendingWords.Pattern(
        @"(?<=[;,] )(?<!(now|therefore), )(and )?(now,? )?(therefore,? )?be it (\w+ )?resolved"
    );
    private static readonly Regex NextItem = AmendingWords.Pattern(
        @"^((proposed|special) )?(amendment|motion|proposal|resolution) (no\. ?|#)?\w{1,3}\b[^.]*$"
    );

    private readonly List<int> starts = [];

    public ResolutionText(IReadOnlyList<string> paragraphs)
    {
        var offset = 0;
        foreach (var paragraph in paragraphs)
        {
            var label = NumberingLabel.Read(paragraph)?.Length ?? 0;
            var inner = ProseHeuristics
                .SentenceStarts(paragraph)
                .Where(at => at > label)
                .Union(Therefore.Matches(paragraph).Select(match => match.Index));
            starts.AddRange(inner.Order().Prepend(0).Select(at => offset + at));
            offset += paragraph.Length + 1;
        }
        Text = string.Join('\n', paragraphs);
    }

    public string Text { get; }

    public bool HasInstruction => starts.Exists(InstructsAt);

    public bool BeginsParagraph(int at) => at == 0 || Text[at - 1] == '\n';

    public int EndOfParagraph(int at) => Text.IndexOf('\n', at) is >= 0 and var end ? end : Text.Length;

    /// <summary>Where the next sentence begins, or the text ends.</summary>
    public int Next(int at) =>
        (starts.BinarySearch(at + 1) is var found && found < 0 ? ~found : found) is var next && next < starts.Count
            ? starts[next]
            : Text.Length;

    /// <summary>The rest of the sentence, as far as is needed to tell what kind it is.</summary>
    public string SentenceAt(int at) => Text[at..Math.Min(Next(at), at + LongestOpening)].TrimEnd();

    /// <summary>Whether an instruction begins here.</summary>
    public bool InstructsAt(int at) => AmendingWords.IsInstruction(SentenceAt(at));

    /// <summary>Whether a recital or the reasons begin here.</summary>
    public bool GivesReasonsAt(int at) =>
        BeginsParagraph(at) ? AmendingWords.OpensReasons(SentenceAt(at)) : AmendingWords.GivesReasons(SentenceAt(at));

    /// <summary>Where the recitals at the start end, with all that stands among them; 0 if it has none.</summary>
    public int EndOfPreamble()
    {
        var instruction = starts.FindIndex(InstructsAt);
        var recital = starts.FindIndex(0, instruction, GivesReasonsAt);
        if (recital < 0)
            return 0;
        var enacting = starts.FindIndex(recital, instruction + 1 - recital, at => AmendingWords.Enacts(SentenceAt(at)));
        if (enacting >= 0)
            return starts[enacting];
        // Without "Resolved", a numbered sentence after a recital may be the first change, unless it is an item of "Whereas:".
        var opening = SentenceAt(starts[recital]);
        var isAlone = !opening.Contains(' ', StringComparison.Ordinal);
        var headsList = AmendingWords.IsRecital(opening) && (isAlone || ProseHeuristics.OpensList(opening));
        return starts[headsList ? instruction : recital];
    }

    /// <summary>Where new text without quotation marks ends: before the next instruction, the reasons or the signatures.</summary>
    public int EndOfUnquoted(int start, Regex? alsoEnds)
    {
        var end = start;
        while (end < Text.Length && !InstructsAt(end) && (end == start || !(LeavesRules(end) || alsoEnds?.IsMatch(Text, end) == true)))
            end = Next(end);
        // A signature, or the heading of what comes next.
        while (end > start && LastOfSeveral(start, end) is { } last && IsNoRule(last, end))
            end = last;
        return end;
    }

    private bool LeavesRules(int at)
    {
        var sentence = SentenceAt(at);
        return AmendingWords.Enacts(sentence) || GivesReasonsAt(at) || AmendingWords.Closes(sentence) || NextItem.IsMatch(sentence);
    }

    private int? LastOfSeveral(int start, int end) =>
        Text.LastIndexOf('\n', Math.Max(0, end - 2)) + 1 is var last && last > start ? last : null;

    private bool IsNoRule(int start, int end)
    {
        var paragraph = Text[start..end].TrimEnd();
        var words = NumberingLabel.After(paragraph);
        var isCaption = !BeginsParagraph(end) && end < Text.Length && ProseHeuristics.IsHeading(words, isBold: false);
        var isItem =
            NumberingLabel.Read(paragraph) is { Word: "" } label
            && (label.Mark != '.' || char.IsLower(label.Numeral[0]) || !EndsSentenceBefore(start));
        return isCaption || (!isItem && !ProseHeuristics.EndsPhrase(words) && !ProseHeuristics.HasVerb(words) && EndsSentenceBefore(start));
    }

    // Lines without a full stop are signatures and headings only if the last line that has a sign ends a sentence, and opens no list.
    private bool EndsSentenceBefore(int at) =>
        Text[Math.Max(0, at - LongestOpening)..at].Split('\n').LastOrDefault(ProseHeuristics.EndsPhrase) is { } line
        && ProseHeuristics.EndsSentence(line);
}
