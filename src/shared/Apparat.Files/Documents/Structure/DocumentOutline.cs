namespace Apparat.Files;

/// <summary>The paragraphs of one file, sorted into sections.</summary>
internal sealed class DocumentOutline
{
    private readonly OutlineBuilder builder;

    // How many sections and entries there were before each paragraph, and after the last.
    private readonly List<(int Sections, int Entries)> counts = [(0, 0)];

    public DocumentOutline(List<PlacedText> paragraphs, ExtractedLineCollector source)
    {
        if (paragraphs.Count > DocumentReader.MostSentences)
            throw source.TooLong();
        (Paragraphs, Source, builder) = (paragraphs, source, new(DivisionHierarchy.In(paragraphs)));
        foreach (var (index, paragraph) in paragraphs.Index())
        {
            source.Cancel.ThrowIfCancellationRequested();
            builder.Add(paragraph, paragraphs.Skip(index + 1));
            if (paragraph.Format.IsRepealed)
            {
                Sections.RemoveRange(counts[^1].Sections, Sections.Count - counts[^1].Sections);
                Entries.RemoveRange(counts[^1].Entries, Entries.Count - counts[^1].Entries);
            }
            counts.Add((Sections.Count, Entries.Count));
        }
    }

    public ExtractedLineCollector Source { get; }

    public List<PlacedText> Paragraphs { get; }

    public List<OutlineSection> Sections => builder.Sections;

    /// <summary>Headings and paragraphs without their numbers, in the order of the document.</summary>
    public List<OutlinePassage> Entries => builder.Entries;

    public static DocumentOutline Of(ExtractedLineCollector extraction)
    {
        OcrNumeralRepairer.Mend(extraction.Lines, extraction.RecognisedPages);
        HeadingAndNumberSwapper.Mend(extraction.Lines);
        var lines = TableOfContentsRemover.Without(FootnoteMarkRemover.Without(LineNumberRemover.Without(extraction.Lines)));
        return new([.. ParagraphJoiner.Of(TypedRuleMarker.Mark(lines)).Take(DocumentReader.MostSentences + 1)], extraction);
    }

    public List<OutlineSection> SectionsOpenedBy(int paragraph) => Sections[counts[paragraph].Sections..counts[paragraph + 1].Sections];

    public List<OutlinePassage> EntriesOf(int paragraph) => Entries[counts[paragraph].Entries..counts[paragraph + 1].Entries];
}
