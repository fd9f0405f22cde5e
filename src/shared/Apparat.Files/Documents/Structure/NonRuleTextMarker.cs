using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>A heading or a paragraph in its section, with the reason if it is no rule.</summary>
internal sealed record OutlinePassage(OutlineSection Section, PlacedText Passage, string? Aside = null)
{
    public bool IsHeading => Passage == Section.Heading;
}

/// <summary>Sets aside what a document itself calls repealed, proposed, history or a comment. In doubt, text stays a rule.</summary>
internal static partial class NonRuleTextMarker
{
    public const string Note = "a note";
    public const string Repealed = "repealed";
    public const string Proposed = "only proposed";
    public const string Unsure = "text in an unclear order";
    private const string History = "a history of amendments";
    public const int LongestMark = 140;

    public static readonly string[] Joints = [": ", " - ", " – ", "—"];

    [GeneratedRegex(@"(\[(?<words>[^\[\]]{1,600})\]|\((?<words>[^()]{1,600})\))\.?( |$)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Brackets { get; }

    public static List<OutlinePassage> Mark(List<OutlinePassage> outline)
    {
        var entries = outline.SelectMany(entry => entry.Aside is not null || entry.IsHeading ? [entry] : Parts(entry)).ToList();
        var firstRule = entries.FindIndex(entry => !entry.IsHeading && ProseHeuristics.HasVerb(entry.Passage.Text));
        for (var i = 0; i < entries.Count; i++)
        {
            // A title such as "By-laws (proposed)" belongs to a draft that the user wants to have checked.
            if (
                NonRuleHeadings.ReasonOf(entries, i) is not { } reason
                || (i < firstRule && entries[i].Section.Label is null && reason != History)
            )
                continue;
            var end = NonRuleHeadings.End(entries, i, reason);
            for (var k = i; k < end; k++)
                entries[k] = entries[k] with { Aside = entries[k].Aside ?? reason };
            i = end - 1;
        }
        Spread(entries);
        return [.. entries.SelectMany(WithUnsureSentencesAside)];
    }

    private static IEnumerable<OutlinePassage> WithUnsureSentencesAside(OutlinePassage entry) =>
        entry is { Aside: null, IsHeading: false, Passage: { IsUnsure: true } passage }
            ? passage
                .SplitAt(ProseHeuristics.SentenceStarts(passage.Text))
                .Select(sentence => new OutlinePassage(entry.Section, sentence, sentence.IsUnsure ? Unsure : null))
            : [entry];

    public static string? Status(string words) =>
        words.Length <= LongestMark
        && NonRuleWords.Status.Match(words.Trim('(', ')', '[', ']', ' ', '.')) is { Success: true } match
        && !NonRuleWords.Restored.IsMatch(words)
            ? Reason(match)
            : null;

    public static string Reason(Match match) =>
        match.Groups["notes"].Success ? Note
        : match.Groups["history"].Success ? History
        : match.Groups["gone"].Success ? Repealed
        : Proposed;

    // A mark at either end holds for the paragraph, and one in the middle for the sentence before it.
    private static IEnumerable<OutlinePassage> Parts(OutlinePassage entry)
    {
        var (text, from) = (entry.Passage.Text, 0);
        if ((ReasonAtStart(text) ?? ReasonAtEnd(text)) is { } whole)
            return [entry with { Aside = whole }];
        var parts = new List<OutlinePassage>();
        void Cut(int end, string? reason)
        {
            if (end > from)
                parts.Add(new(entry.Section, from == 0 && end == text.Length ? entry.Passage : entry.Passage.Part(from, end), reason));
            from = Math.Max(from, end);
        }
        int SentenceBefore(int at) => from + ProseHeuristics.SentenceStarts(text[from..at]).LastOrDefault();
        foreach (var mark in Brackets.Matches(text).AsEnumerable())
        {
            var (words, end) = (mark.Groups["words"].Value, mark.Index + mark.Length);
            var standsAlone = text.AsSpan(0, mark.Index).TrimEnd() is [] or [.., '.' or ';' or ':'];
            var closes = end == text.Length && (mark.Value[0] == '[' || NonRuleWords.Date.IsMatch(words));
            if (standsAlone && (NonRuleWords.Note.IsMatch(words) ? Note : ReasonAtStart(words)) is { } ofBrackets)
            {
                Cut(mark.Index, null);
                Cut(end, ofBrackets);
            }
            else if ((standsAlone || closes) && Status(words) is { } reason)
            {
                if (mark.Index == 0)
                    return [entry with { Aside = reason }];
                // In "... (b) [Repealed]" nothing but the number is left of the repealed text.
                var last = SentenceBefore(mark.Index);
                Cut(end == text.Length && ProseHeuristics.HasVerb(text[last..mark.Index]) ? from : last, null);
                Cut(end, reason);
            }
        }
        if (NonRuleWords.Quoting.Match(text, from) is { Success: true } quoting && !NonRuleWords.Restored.IsMatch(quoting.Value))
        {
            Cut(SentenceBefore(quoting.Index + 1), null);
            Cut(text.Length, Reason(quoting));
        }
        Cut(text.Length, null);
        return parts;
    }

    // "Repealed: ..."
    private static string? ReasonAtStart(string text) =>
        text.Split(Joints, 2, StringSplitOptions.None) is [[>= 'A' and <= 'Z', ..] first, var rest]
        && Status(first) is { } reason
        && ProseHeuristics.IsStatement(rest)
        && !NonRuleWords.Procedure.IsMatch(rest)
            ? reason
            : null;

    // "... Repealed in 2019."
    private static string? ReasonAtEnd(string text)
    {
        var last = text[ProseHeuristics.SentenceStarts(text).LastOrDefault()..].Split([". - ", ". – ", ". — "], StringSplitOptions.None)[
            ^1
        ];
        return last is [>= 'A' and <= 'Z', ..] && (NonRuleWords.Date.IsMatch(last) || !last.Contains(' ')) && Status(last) is Repealed
            ? Repealed
            : null;
    }

    // To the items of a list, to the paragraph after a colon, and between a paragraph and a mark on a line of its own.
    private static void Spread(List<OutlinePassage> entries)
    {
        var opened = new Dictionary<OutlineSection, string>();
        for (var i = 0; i < entries.Count; i++)
        {
            var (section, passage, aside) = entries[i];
            bool IsMark(int at) =>
                entries.ElementAtOrDefault(at) is { Aside: Repealed or Proposed } other
                && other.Section == section
                && section.Label is not null
                && Status(other.Passage.Text) is not null;
            if (aside is null && section.LeadIn is not null)
                aside = opened.GetValueOrDefault(section.Parent!);
            if (
                aside is null
                && i > 0
                && entries[i - 1] is { Aside: Repealed or Proposed, Passage.Text: var opening }
                && (opening[^1] == ':' || NonRuleWords.Quoting.Match(opening).Length == opening.Length)
            )
                aside = entries[i - 1].Aside;
            if (
                aside is null
                && IsMark(i - 1)
                && entries.ElementAtOrDefault(i - 2) is var earlier
                && (earlier?.Section != section || earlier.IsHeading)
            )
                aside = entries[i - 1].Aside;
            if (
                aside is null
                && i > 0
                && entries[i - 1] is { Aside: Note, Section.Parent: not null } note
                && section.LeadIn is null
                && char.IsLower(passage.Text[0])
                && !ProseHeuristics.EndsSentence(note.Passage.Text)
            )
                aside = Note;
            if (aside is null && IsMark(i + 1))
                aside = entries[i + 1].Aside;
            entries[i] = new(section, passage, aside);
            if (aside is null)
                opened.Remove(section);
            else if (aside != Note && Status(passage.Text) is null)
                opened[section] = aside;
        }
    }
}
