namespace Apparat.Files;

/// <summary>One file of a proposal, with its changes accepted.</summary>
internal sealed class ProposalFile(DocumentSource source, DocumentOutline outline, CancellationToken cancel)
{
    // More paragraphs before "The by-laws are amended as follows" are rules, and no cover.
    private const int LongestCover = 15;

    public DocumentSource Source => source;

    public DocumentOutline Outline { get; private set; } = outline;

    /// <summary>What it says if it is taken for a resolution.</summary>
    public Resolution Resolution { get; } = new(outline.Paragraphs.ConvertAll(paragraph => paragraph.Text), cancel);

    public bool IsRedline => RedlineReader.IsOne(Outline.Source);

    /// <summary>Whether it says that the text in it takes the place of all the rules.</summary>
    public bool ReplacesAll => Resolution is { RestatedText: not null, PlainInstructions: <= 1, CoverLength: <= LongestCover };

    /// <summary>The paragraphs of recitals and reasons that <see cref="KeepOnlyRules"/> has left out.</summary>
    public List<string> Reasons { get; } = [];

    /// <summary>Leaves out the words that present a new text, and the reasons for it.</summary>
    public void KeepOnlyRules(HashSet<string> currentParagraphs)
    {
        var all = Outline.Paragraphs;
        DropCover(currentParagraphs);
        Reasons.AddRange(all.Except(Outline.Paragraphs).Select(paragraph => paragraph.Text).Where(AmendingWords.GivesReasons));
        var reasons = new ReasonsInText(currentParagraphs);
        Reasons.AddRange(reasons.In(Outline).Select(paragraph => paragraph.Text));
        Outline = reasons.Without(Outline);
    }

    // "Resolved, that the by-laws be amended as follows:" is no rule, unless the current rules begin so too.
    private void DropCover(HashSet<string> currentParagraphs)
    {
        var paragraphs = Outline.Paragraphs;
        if (
            Resolution.CoverLength is not ({ } length and > 0 and <= LongestCover)
            || currentParagraphs.Contains(paragraphs[length - 1].Text)
        )
            return;
        var rest = paragraphs[length..];
        // Text in quotation marks, or on the line of the cover, has no layout of its own to keep.
        if (ReplacesAll && Resolution.RestatedText is { } text && text[0] != rest.FirstOrDefault()?.Text)
            rest =
            [
                .. text.Where(words => words.Length > 0)
                    .Select(words => PlacedText.Of(new(words, paragraphs[length - 1].Place, LineBreakKind.Paragraph))),
            ];
        if (rest is not [])
            Outline = new(rest, Outline.Source);
    }
}
