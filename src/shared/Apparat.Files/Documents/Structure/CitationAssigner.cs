namespace Apparat.Files;

/// <summary>Gives each section the number by which the document would cite it, and each sentence an id.</summary>
internal sealed class CitationAssigner
{
    private const int LongestHeading = 28;

    /// <summary>A list may have lost so many of its numbers.</summary>
    private const int MostSkipped = 3;

    // Ids are made of these. Users have stored them, so they keep an outer number that a citation leaves out.
    private readonly Dictionary<OutlineSection, string> numbers = [];
    private readonly Dictionary<OutlineSection, string> citations = [];
    private readonly HashSet<OutlineSection> countingOn;
    private readonly Dictionary<string, int> counts = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);

    public CitationAssigner(List<OutlineSection> sections)
    {
        // Where rules count on from part to part, rule 17 is cited without its part.
        var runThrough = sections
            .Where(s =>
                s.Label is { IsBullet: false }
                && !s.Parent!.Path.Any(outer => outer.Label is { IsAttachment: true } or { Word: "", Numeral: [>= '0' and <= '9', ..] })
            )
            .GroupBy(s => (s.Label!.Word, s.Label.Mark, s.Label.Parts, s.Count.Style))
            .Where(series =>
                series.Zip(series.Skip(1)).All(pair => pair.Second.Count.Value > 1 && pair.Second.Count.Value >= pair.First.Count.Value)
                && series.DistinctBy(s => s.Parent).Skip(1).Any()
            )
            .SelectMany(series => series)
            .ToHashSet();
        // Where numbers start again under each heading, the heading is part of the citation: "Auditors 2".
        var outermost = sections
            .Where(s => s.Label is { IsBullet: false } && s.Parent!.Path.All(outer => outer.Label is null or { IsBullet: true }))
            .ToList();
        var needHeading = outermost
            .Where(s => s.Label is { Word: "", Parts: 1 } && s.HeadingLevel == 0)
            .GroupBy(s => (s.Label!.Mark, s.Count.Style))
            .Where(series =>
                3 * series.DistinctBy(s => s.Count).Count() <= 2 * series.Count() || series.Key.Style == NumeralStyle.LowerLetter
            )
            .SelectMany(series => series)
            .ToHashSet();
        // A "7." that hangs under "6." is not "6.7", unless its list began lower, or "6." only leads into it.
        countingOn =
        [
            .. sections
                .Where(s =>
                    IsPlainNumber(s) && NumberedAround(s) is { } outer && IsPlainNumber(outer) && outer.Count.Style == s.Count.Style
                )
                .GroupBy(s => NumberedAround(s)!)
                .Where(list => list.First().Count.Value > list.Key.Count.Value)
                .Where(list => list.First().Heading is not null || (list.Key.LastParagraph is not null && list.First().LeadIn is null))
                .SelectMany(list => list),
        ];
        var adrift = sections.Where(IsJoinedToOuter).GroupBy(SeriesOf).SelectMany(OutOfStep).ToHashSet();
        foreach (var section in sections)
        {
            var under = runThrough.Contains(section) ? null : CitedUnder(section);
            var number = Cite(section, under is null ? "" : numbers.GetValueOrDefault(under, ""));
            numbers[section] = section.Anchor
                ?? (
                    needHeading.Contains(section) && section.Parent!.Heading is { } heading
                        ? $"{Slug(heading.Text, ' ', LongestHeading)} {number}"
                        : number
                );
            var isAdrift = under is not null && adrift.Contains(section);
            var citation = Cite(section, under is null || isAdrift ? "" : NumberOf(under));
            citations[section] = section.Anchor ?? (isAdrift || needHeading.Contains(section) ? WithHeading(section, citation) : citation);
        }
    }

    /// <summary>It joins two numbers only where the document's own count bears that out.</summary>
    public string NumberOf(OutlineSection section) => citations.GetValueOrDefault(section, "");

    /// <summary>The section whose number, if it has one, comes before this one's own.</summary>
    public OutlineSection CitedUnder(OutlineSection section) =>
        countingOn.Contains(section) ? CitedUnder(NumberedAround(section)!) : section.Parent!;

    /// <summary>An id that no other sentence has. A new clause elsewhere in the document does not change it.</summary>
    public string NextId(OutlineSection section, string? heading)
    {
        var stem = numbers.GetValueOrDefault(section) is { Length: > 0 } number
            ? Slug(number, '.', number.Length)
            : Slug(heading ?? "", '-', LongestHeading);
        stem = stem.Length > 0 ? stem : "Text";
        while (true)
        {
            var count = counts[stem] = counts.GetValueOrDefault(stem) + 1;
            var id = count == 1 ? stem : Invariant($"{stem}-{count}");
            if (ids.Add(id))
                return id;
        }
    }

    // Letters start again within one clause, and so do the items that complete a sentence.
    private bool IsJoinedToOuter(OutlineSection section) =>
        section is { Label: { IsBullet: false, IsAttachment: false, Parts: 1 } label, LeadIn: null }
        && (label.Word.Length > 0 || (label.Mark == '.' && section.Count.Style == NumeralStyle.Decimal))
        && NumberedAround(section) is not null
        && !countingOn.Contains(section);

    private static (OutlineSection?, string, NumeralStyle) SeriesOf(OutlineSection section) =>
        (NumberedAround(section), section.Label!.Word, section.Count.Style);

    // Where a count starts again or leaps, the number of a new part was missed, and the one before no longer holds.
    private static IEnumerable<OutlineSection> OutOfStep(IEnumerable<OutlineSection> series)
    {
        var (last, isOut) = (0, false);
        foreach (var section in series)
        {
            var value = section.Count.Value;
            isOut |= (value == 1 && last > 1) || value > last + 1 + MostSkipped;
            last = value;
            if (isOut)
                yield return section;
        }
    }

    // "Auditors 2", or else "Section 2".
    private static string WithHeading(OutlineSection section, string number) =>
        section.Parent is { Label: null or { IsBullet: true }, Heading.Text: var heading } && !ProseHeuristics.IsDateStamp(heading)
            ? $"{heading.TrimEnd('.', ':', '?')} {number}"
            : $"{Writing.Capital(section.Label!.Word)} {number}".TrimStart();

    private static bool IsPlainNumber(OutlineSection section) => section.Label is { IsBullet: false, Word: "", Parts: 1, Mark: '.' };

    private static OutlineSection? NumberedAround(OutlineSection section) =>
        section.Parent!.Path.FirstOrDefault(outer => outer.Label is { IsBullet: false });

    private static string Cite(OutlineSection section, string outer)
    {
        if (section.Label is not { IsBullet: false } label)
            return outer;
        var numeral =
            section.Count.Style == NumeralStyle.Word
                ? ClauseNumerals.Write(section.Count.Value, NumeralStyle.Decimal) + ClauseNumerals.InsertionIn(label.Numeral)
                : label.Numeral;
        if (label.IsAttachment)
            return $"{Writing.Capital(label.Word)} {numeral}";
        if (label.Parts > 1)
            return numeral;
        if (label.Mark != '.' || (char.IsLower(numeral[0]) && label.Word.Length == 0))
            return $"{outer}({numeral})";
        return outer.Length == 0 ? numeral : $"{outer}.{numeral}";
    }

    public static string Slug(string text, char joint, int longest)
    {
        var words = string.Concat(text.Select(c => char.IsAsciiLetterOrDigit(c) ? c : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var slug = string.Join(joint, words);
        return slug.Length <= longest ? slug : slug[..(slug.LastIndexOf(joint, longest) is > 0 and var end ? end : longest)];
    }
}
