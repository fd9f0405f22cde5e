using static Apparat.Files.NonRuleTextMarker;

namespace Apparat.Files;

/// <summary>Headings such as "History of amendments", and how far they reach.</summary>
internal static class NonRuleHeadings
{
    public static string? ReasonOf(List<OutlinePassage> entries, int at)
    {
        var (section, passage, _) = entries[at];
        var text = passage.Text.TrimEnd('.', ':').Trim('-', '=', '*', ' ');
        var mayBeHeading =
            section.LeadIn is null
            && !ProseHeuristics.EndsSentence(passage.Text)
            && ProseHeuristics.IsHeading(text, isBold: true)
            && !ProseHeuristics.HasVerb(text);
        if (text.Length > LongestMark || !(entries[at].IsHeading || mayBeHeading) || NonRuleWords.Restored.IsMatch(text))
            return null;
        var pieces = text.Split(["(", "[", "]", .. Joints], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var marks = pieces.Where(piece => !NonRuleWords.Heading.IsMatch(piece) && IsOnlyMark(piece, pieces.Length)).Select(Status);
        if (marks.FirstOrDefault(status => status is not null) is { } marked)
            return entries[at].IsHeading || NonRuleWords.Heading.IsMatch(text) ? marked : null;
        if (NonRuleWords.Heading.Match(text) is not { Success: true } match)
            return null;

        var isNumbered = entries[at].IsHeading && section.Label is not null;
        var next = entries.Skip(at + 1).Take(3).FirstOrDefault(entry => !entry.IsHeading)?.Passage.Text ?? "";
        // "Former rules" also heads the rule that all former rules are revoked.
        var headsProcedure = match.Groups["gone"].Success
            ? next.Contains(match.Value, StringComparison.OrdinalIgnoreCase) && !next.EndsWith(':')
            : !match.Groups["tabled"].Success && NonRuleWords.Procedure.IsMatch(next);
        return IsAttached(entries[at]) || (!headsProcedure && !(isNumbered && Reason(match) == Proposed)) ? Reason(match) : null;
    }

    private static bool IsAttached(OutlinePassage heading) =>
        heading.Section.Label is { IsAttachment: true } || NonRuleWords.Heading.Match(heading.Passage.Text).Groups["attached"].Success;

    // "Removed by the Board" and "Proposed by members" are headings of rules.
    private static bool IsOnlyMark(string piece, int pieces) =>
        NonRuleWords.Date.IsMatch(piece)
        || (pieces > 1 ? !piece.Contains(" by ", StringComparison.OrdinalIgnoreCase) : piece.ToLowerInvariant() is Repealed or "proposed");

    private static bool IsSibling(OutlineSection one, OutlineSection other) =>
        one.Parent == other.Parent
        && (one.Label?.Word, one.Label?.Mark, one.Label?.Parts) == (other.Label?.Word, other.Label?.Mark, other.Label?.Parts);

    // Where a format does not mark its headings, the outline may hang the whole document under a history on its first page.
    public static int End(List<OutlinePassage> entries, int at, string reason)
    {
        var own = entries[at].Section;
        var isClause = entries[at].IsHeading && (own.Label is { IsAttachment: false } || own.IsRunIn);
        var level = entries[at].Passage.Format.HeadingLevel;
        var isAtBack = 2 * at >= entries.Count || (at > 0 && IsAttached(entries[at]));
        var before = entries[Math.Max(0, at - 1)].Section.Path.Where(s => s.Label is { IsBullet: false }).ToList();
        // A clause right under "Proposed" or "Repealed" is what the heading is about, although it counts on from the rules.
        var first =
            reason is Proposed or Repealed
            && !(entries[at].IsHeading && own.Label is not null)
            && entries.ElementAtOrDefault(at + 1)?.Section is { Label: { IsBullet: false, IsAttachment: false } } next
                ? next
                : null;
        bool IsCovered(OutlineSection section) =>
            section == first || (first is not null && IsSibling(section, first) && (isAtBack || first.Heading is null));
        bool Ends(OutlinePassage entry)
        {
            var (section, passage, _) = entry;
            var isDeeper = level > 0 && section.HeadingLevel > level;
            var isNewTopic = entry.IsHeading && section.Label is null && !section.IsRunIn && !isDeeper;
            if (isClause)
                return isNewTopic || !section.Path.Contains(own);
            if (section == own || (!isNewTopic && section.Path.Any(IsCovered)))
                return false;
            if (section.Label is { IsAttachment: true } || (section.HeadingLevel > 0 && !isDeeper))
                return true;
            if (NonRuleWords.Date.IsMatch(passage.Text))
                return false;
            if (!isAtBack)
                return entry.IsHeading || section.Label is { IsBullet: false };
            var countsOn = section.Path.Any(s =>
                before.Exists(b => s.Label?.Word == b.Label!.Word && s.Count == (b.Count.Style, b.Count.Value + 1))
            );
            var isSubheading = entry == entries[at + 1] || char.IsAsciiDigit(passage.Text[^1]);
            return (isNewTopic && !isSubheading) || (countsOn && !isDeeper && own.Label is not { IsAttachment: true });
        }
        return entries.FindIndex(at + 1, Ends) is >= 0 and var end ? end : entries.Count;
    }
}
