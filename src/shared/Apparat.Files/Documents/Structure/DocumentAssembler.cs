namespace Apparat.Files;

/// <summary>Makes the finished document from its outline.</summary>
internal static class DocumentAssembler
{
    private const int TitleWithin = 8;

    private static readonly HashSet<string> TitleWords = ProseHeuristics.Set(
        "bylaws by-laws bye-laws byelaws constitution statutes rules charter articles governance"
    );

    public static Document Of(DocumentOutline outline)
    {
        var (extraction, fileName) = (outline.Source, outline.Source.FileName);
        var citations = new CitationAssigner(outline.Sections);
        var divisions = DivisionsOf(outline.Sections, citations);
        var lastSentences = new Dictionary<PlacedText, DocumentSentence>();
        var begun = new HashSet<OutlineSection>();
        var clauses = new List<DocumentClause>();
        var count = 0;
        foreach (var (section, passage, aside) in NonRuleTextMarker.Mark(outline.Entries))
        {
            var isNote = aside is not null;
            extraction.Cancel.ThrowIfCancellationRequested();
            // A heading with nothing under it may be a short rule, so it is kept as a clause.
            if (passage == section.Heading && section.HasContent)
                continue;
            var headings = section
                .Path.Select(s => s.Heading)
                .OfType<PlacedText>()
                .Where(h => h != passage)
                .Select(h => h.Text.TrimEnd('.', ':'))
                .Reverse()
                .ToList();
            var isFirst = !isNote && begun.Add(section);
            var leadIn = isFirst && section.LeadIn is { } opening ? lastSentences.GetValueOrDefault(opening) : null;
            var sentences = new List<DocumentSentence>();
            foreach (var sentence in passage.SplitAt(ProseHeuristics.SentenceStarts(passage.Text)))
            {
                if (++count > DocumentReader.MostSentences)
                    throw extraction.TooLong();
                sentences.Add(
                    new(
                        citations.NextId(section, headings.LastOrDefault()),
                        sentence.Text,
                        sentence.Place,
                        sentences.Count == 0 ? leadIn : null
                    )
                    {
                        IsRecognised = extraction.RecognisedPages.Contains(sentence.Place.Page),
                    }
                );
            }
            if (!isNote)
                lastSentences[passage] = sentences[^1];
            clauses.Add(
                new(citations.NumberOf(section), headings, passage.Text, passage.Place, sentences, isNote)
                {
                    FileName = fileName,
                    Aside = aside,
                    IsLoose =
                        !isFirst
                        && (
                            section.IsRunIn
                            || (section is { Heading: null, Label: { Word: "", Parts: 1 } } && section.Count.Style != NumeralStyle.Decimal)
                        ),
                    Division = Around(section, divisions),
                }
            );
        }
        return new(fileName, Title(outline) ?? ExtractedLineCollector.Folded(Path.GetFileNameWithoutExtension(fileName)), clauses)
        {
            Notices = [.. extraction.Notices, .. NoticesOfAsides(clauses)],
            Unread = extraction.Unread,
            HasUnknownMarkup = extraction.HasUnknownMarkup,
            RunningHeads = extraction.RunningHeads,
            Divisions = [.. divisions.Values],
        };
    }

    private static OrderedDictionary<OutlineSection, NumberedDivision> DivisionsOf(
        List<OutlineSection> sections,
        CitationAssigner citations
    )
    {
        var divisions = new OrderedDictionary<OutlineSection, NumberedDivision>();
        foreach (var section in sections)
        {
            if (section.Label is not { IsBullet: false } label)
                continue;
            divisions[section] = new()
            {
                Parent = Around(citations.CitedUnder(section), divisions),
                Word = label.Word,
                Numeral = label.Numeral,
                Mark = label.Mark,
                Style = section.Count.Style,
                Value = section.Count.Value,
                Heading = section.Heading?.Text.TrimEnd('.', ':') ?? "",
                IsAttachment = label.IsAttachment,
                IsCounted = label.IsCounted,
            };
        }
        return divisions;
    }

    private static NumberedDivision? Around(OutlineSection section, OrderedDictionary<OutlineSection, NumberedDivision> divisions) =>
        section.Path.Select(divisions.GetValueOrDefault).FirstOrDefault(division => division is not null);

    // Words alone decide this, so the user gets the chance to disagree.
    private static IEnumerable<string> NoticesOfAsides(List<DocumentClause> clauses) =>
        clauses
            .Where(c => c.Aside is not (null or NonRuleTextMarker.Note or NonRuleTextMarker.Unsure) && ProseHeuristics.HasVerb(c.Text))
            .GroupBy(c => c.Aside)
            .Select(alike =>
                $"Text that the document marks as {alike.Key} was set aside: {ProseHeuristics.Beginnings([.. alike.Select(c => c.Text)])}."
            );

    public static string? Title(DocumentOutline outline)
    {
        var front = outline
            .Entries.Where(e => !(e.IsHeading && e.Section.IsRunIn))
            .Take(TitleWithin)
            .TakeWhile(e => e.Section.Label is null)
            .Where(e => e.IsHeading || ProseHeuristics.IsHeading(e.Passage.Text, isBold: true))
            .Select(e => e.Passage.Text)
            .ToList();
        var at = front.FindIndex(text => text.Split(' ').Any(TitleWords.Contains) && !text.Contains('/', StringComparison.Ordinal));
        if (at < 0)
            return null;
        // "Constitution" or "Articles of Association" alone: the name is on the line before or after.
        var lacksName = front[at]
            .Split(' ')
            .All(word =>
                TitleWords.Contains(word) || word.ToLowerInvariant() is "of" or "the" or "and" or "association" or "amended" or "restated"
            );
        return
            lacksName
            && front.ElementAtOrDefault(at == 0 ? 1 : at - 1) is { } name
            && name.Contains(' ', StringComparison.Ordinal)
            && !name.Contains(':', StringComparison.Ordinal)
            ? name
            : WholeTitle(front[at], front.ElementAtOrDefault(at + 1));
    }

    // "Corporate Bylaws of" goes on in the next line.
    private static string WholeTitle(string title, string? next) =>
        next is not null && title.Split(' ')[^1].ToLowerInvariant() is "of" or "for" or "the" ? $"{title} {next}" : title;
}
