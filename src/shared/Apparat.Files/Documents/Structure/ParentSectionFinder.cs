namespace Apparat.Files;

/// <summary>Finds the section that a new heading, number or paragraph belongs to. Sequence counts first, since indents are often lost.</summary>
internal static class ParentSectionFinder
{
    // Numbers that are aligned at their right edge start a letter or two apart.
    private const int SameIndent = 2;
    private const int MostDepth = 16;

    public static OutlineSection Numbered(OutlineSection current, NumberingLabel label, int indent, int headingLevel)
    {
        var (sibling, count) = Sibling(current, label, indent, headingLevel);
        // People mark "13." as a larger heading than "12." and "14." by mistake. A part that holds the next rule has no text of its own.
        var isNext =
            sibling is { HeadingLevel: > 0 }
            && (sibling.LastParagraph is not null || HasOnlyBulletsUnder(sibling, current))
            && sibling.HeadingLevel < headingLevel
            && count.Value == sibling.Count.Value + 1;
        var isSibling = sibling is not null && !label.IsAttachment && (headingLevel == 0 || label.Word.Length > 0 || isNext);
        var parent = isSibling
            ? sibling!.Parent!
            : Leave(Parent(current, label, count.Value, indent, headingLevel), s => s.Depth >= MostDepth);
        var mayComplete =
            headingLevel == 0
            && label.Word.Length == 0
            && (
                parent.Label is not null
                || parent.LastParagraph is { } last && (ProseHeuristics.HasVerb(last.Text) || ProseHeuristics.OpensList(last.Text))
            );
        return new(parent, indent)
        {
            Label = label,
            Count = count,
            HeadingLevel = headingLevel,
            LeadIn = mayComplete ? parent.OpenLeadIn : null,
        };
    }

    /// <summary>Whether a number counts on from a section, or from one around it.</summary>
    public static bool CountsOn(OutlineSection section, NumberingLabel label) =>
        section.Path.Any(outer =>
            outer.Label is { } own
            && (own.Word, own.Mark, own.Parts) == (label.Word, label.Mark, label.Parts)
            && label.Meanings.Contains((outer.Count.Style, outer.Count.Value + 1))
        );

    public static OutlineSection Headed(OutlineSection current, PlacedText heading, int level)
    {
        // Where a format does not mark its headings, capitals rank higher, and so does bold type with a number.
        bool StandsOut(OutlineSection section) =>
            section.Heading is { } above
            && !ProseHeuristics.IsCapitals(heading.Text)
            && (
                ProseHeuristics.IsCapitals(above.Text)
                || (section.Label is { IsBare: true } && above.IsBold(above.Text) && !heading.IsBold(heading.Text))
            );
        var parent =
            level > 0
                ? Leave(current, s => IsEndedBy(s, level))
                : Leave(current, s => s.HeadingLevel == 0 && s.Label is not { Word.Length: > 0 } && !StandsOut(s));
        return new(parent, heading.Format.Indent) { HeadingLevel = level };
    }

    public static OutlineSection RunIn(OutlineSection current, int indent) =>
        new(current.Path.FirstOrDefault(s => s.IsRunIn)?.Parent ?? Unnumbered(current, indent), indent) { IsRunIn = true };

    /// <summary>A paragraph without a number ends a list, unless it is indented under the last item.</summary>
    public static OutlineSection Unnumbered(OutlineSection current, int indent) =>
        Leave(current, s =>
            s.HasContent
            && s.Label is { Word: "" }
            && s.HeadingLevel == 0
            && (s.LeadIn is not null || s.Label.IsBullet ? indent <= s.Indent : s.Heading is null && indent < s.Indent - SameIndent)
        );

    private static bool HasOnlyBulletsUnder(OutlineSection section, OutlineSection current) =>
        current.LastParagraph is not null && current.Path.TakeWhile(s => s != section).All(s => s.Label is null or { IsBullet: true });

    // For a number that continues no open list.
    private static OutlineSection Parent(OutlineSection current, NumberingLabel label, int value, int indent, int headingLevel)
    {
        if (label.IsAttachment)
            return Leave(current, _ => true);
        if (Owner(current, label) is { } owner)
            return owner;
        if (headingLevel > 0 || label.Word.Length > 0)
            return Leave(current, s => IsEndedBy(s, headingLevel > 0 ? headingLevel : int.MaxValue) && !Outranks(s.Label, label));
        if (label.Parts > 1)
            return Leave(current, s => s.HeadingLevel == 0 && s.Label is { Word: "" });
        // "3 Board" after "2.7", where a subheading has ended "2".
        if (
            label.IsBare
            && current.Path.LastOrDefault(s => s.Label?.Numeral.StartsWith($"{value - 1}.", StringComparison.Ordinal) == true) is { } last
        )
            return Leave(last.Parent!, s => s is { Label: null, HeadingLevel: 0 });
        if (value == 1 && current.LastParagraph is { } before && ProseHeuristics.OpensList(before.Text))
            return current;
        return Leave(current, s => IsEndedByItem(s, indent));
    }

    private static bool IsEndedByItem(OutlineSection section, int indent)
    {
        // A heading may be centred, and then its indent says nothing.
        var hasTrueIndent = section is { Heading: null } or { HeadingLevel: 0, Label.Word: "", HasContent: true };
        var isFinishedBullet = section is { Label.IsBullet: true, HasContent: true, OpenLeadIn: null };
        return hasTrueIndent && (section.Indent > indent + SameIndent || (isFinishedBullet && section.Indent >= indent));
    }

    private static bool IsEndedBy(OutlineSection section, int headingLevel) =>
        section.HeadingLevel == 0 || section.HeadingLevel >= headingLevel;

    private static bool Outranks(NumberingLabel? outer, NumberingLabel inner) =>
        outer is { Word.Length: > 0 } && inner.Word.Length > 0 && outer.Rank < inner.Rank;

    // "4.2" belongs to "4" or to "Article IV", or to a heading without a number under that.
    private static OutlineSection? Owner(OutlineSection current, NumberingLabel label)
    {
        if (label.Parts == 1)
            return null;
        var prefix = label.Outer;
        var owner = current.Path.LastOrDefault(s =>
            s.Label is { IsBullet: false, Mark: '.' } own
            && own.Rank > 3
            && (
                own.Numeral.Equals(prefix, StringComparison.Ordinal)
                || own.Numeral.Equals(prefix + ".0", StringComparison.Ordinal)
                || (own.Parts == 1 && ClauseNumerals.Write(s.Count.Value, NumeralStyle.Decimal).Equals(prefix, StringComparison.Ordinal))
            )
        );
        return owner is null ? null : current.Path.FirstOrDefault(s => s.Parent == owner && s.Label is null) ?? owner;
    }

    private static (OutlineSection? Sibling, (NumeralStyle Style, int Value) Count) Sibling(
        OutlineSection current,
        NumberingLabel label,
        int indent,
        int headingLevel
    )
    {
        var isCitable = label.Word.Length > 0 || label.Parts > 1;
        var alike = current
            .Path.TakeWhile(s => isCitable || headingLevel > 0 || s.HeadingLevel == 0)
            .Where(s =>
                s.Label is { } own
                && own.Word.Equals(label.Word, StringComparison.Ordinal)
                && own.Mark == label.Mark
                && own.Parts == label.Parts
            )
            .SelectMany(s =>
                label.Meanings.Where(m => label.Word.Length > 0 || m.Style == s.Count.Style).Select(m => (Section: s, Count: m))
            )
            .OrderBy(pair => Math.Abs(pair.Section.Indent - indent) / SameIndent)
            .ToList();
        var lowest = label.Meanings.MinBy(m => m.Value);
        if (label.IsBullet)
            return (alike.Find(pair => indent < pair.Section.Indent + SameIndent).Section, lowest);
        var opensList =
            lowest.Value == 1
            && (
                !current.HasContent && current.Heading is null
                || (current.LastParagraph is { } last && ProseHeuristics.OpensList(last.Text))
            );
        if ((isCitable || !opensList) && alike.Find(pair => pair.Count.Value == pair.Section.Count.Value + 1) is { Section: not null } next)
            return IsSlipInOuterList(alike[0].Section, next.Section, alike[0].Count.Value, indent) ? alike[0] : next;
        if (lowest.Value == 1 && !isCitable)
            return (
                opensList
                    ? null
                    : alike
                        .Find(pair => pair.Count == lowest && pair.Section.Heading is null && indent < pair.Section.Indent + SameIndent)
                        .Section,
                lowest
            );
        return alike.Count > 0 ? (alike[0].Section, isCitable ? lowest : alike[0].Count) : (null, lowest);
    }

    // People skip or repeat a number, which may then happen to follow the last item of a list that stands further in.
    private static bool IsSlipInOuterList(OutlineSection outer, OutlineSection inner, int value, int indent) =>
        indent <= outer.Indent
        && inner.Indent > outer.Indent + SameIndent
        && outer.Depth < inner.Depth
        && value - outer.Count.Value is 0 or 2;

    private static OutlineSection Leave(OutlineSection section, Func<OutlineSection, bool> ends)
    {
        while (section.Parent is not null && ends(section))
            section = section.Parent;
        return section;
    }
}
