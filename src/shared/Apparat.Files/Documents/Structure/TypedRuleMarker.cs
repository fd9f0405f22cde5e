namespace Apparat.Files;

/// <summary>Finds the rules that somebody has typed one to a line, without full stops. They are neither headings nor one wrapped sentence.</summary>
internal static class TypedRuleMarker
{
    /// <summary>More lines without a full stop are the wrapped lines, headings and lists of a document.</summary>
    private const int MostLines = 40;

    private static readonly HashSet<string> Verbs = WordScanner.Set(
        "elect appoint choose pick select name nominate hire vote run govern manage lead admit expel remove dismiss fill send decide control "
            + "accept refuse reject replace fire approve designate co-opt elected appointed chosen picked named selected is are can may shall"
    );

    public static List<ExtractedLine> Mark(List<ExtractedLine> lines)
    {
        var open = lines.Count(line => !ProseHeuristics.EndsSentence(line.Text));
        if (open > MostLines)
            return lines;
        var notes = NotesIn(lines).ToHashSet();
        return
        [
            .. lines.Select(
                (line, at) =>
                    line with
                    {
                        IsTypedRule = IsWhole(
                            line,
                            lines.ElementAtOrDefault(at + 1),
                            hasFullStops: open < lines.Count && !notes.Contains(at)
                        ),
                    }
            ),
        ];
    }

    // The lines of a run in which most have a verb and none has a full stop, unless the next line ends their sentence.
    private static IEnumerable<int> NotesIn(List<ExtractedLine> lines)
    {
        for (var start = 0; start < lines.Count; start++)
        {
            var run = lines.Skip(start).TakeWhile(line => !ProseHeuristics.EndsSentence(line.Text)).ToList();
            var isOver =
                lines.ElementAtOrDefault(start + run.Count) is not { } next
                || (next.Gap != LineBreakKind.Wrap && !char.IsLower(next.Text[0]));
            var areNotes = isOver && run.Count(line => HasVerbInside(line.Text)) is > 1 and var rules && 2 * rules >= run.Count;
            foreach (var at in Enumerable.Range(start, areNotes ? run.Count : 0))
                yield return at;
            start += run.Count;
        }
    }

    private static bool IsWhole(ExtractedLine line, ExtractedLine? next, bool hasFullStops)
    {
        if (
            line is not { HeadingLevel: 0, Bold: "", Text: [.., not (',' or '-')] }
            || ProseHeuristics.EndsPhrase(line.Text)
            || ProseHeuristics.BreaksOff(line.Text)
        )
            return false;
        var opening = next?.Text.Split(' ')[0];
        var isBroken = next?.Gap != LineBreakKind.Wrap;
        var beginsAnother =
            opening is null
            || (char.IsUpper(opening[0]) && (isBroken || SentenceSplitter.Openers.Contains(opening)))
            || (isBroken && NumberingLabel.Read(next!.Text) is { Word: "", Mark: not '(' });
        return hasFullStops
            ? HasVerbInside(line.Text) && beginsAnother
            : (HasVerbInside(line.Text.ToLowerInvariant()) || char.IsLower(line.Text[0]))
                && opening is not ("by" or "and" or "who" or "which" or "of");
    }

    private static bool HasVerbInside(string text) =>
        NumberingLabel.After(text).Split(' ') is [not ("How" or "Who" or "What"), .. var inner, _]
        && inner.TakeWhile(word => word != "to").Any(word => Verbs.Contains(Inflection.Singular(word)));
}
