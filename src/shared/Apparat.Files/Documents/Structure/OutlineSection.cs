namespace Apparat.Files;

/// <summary>A node of the outline: an article, a section, a list item, or what stands under a heading.</summary>
internal sealed class OutlineSection(OutlineSection? parent, int indent)
{
    public OutlineSection? Parent => parent;

    public int Indent => indent;

    public int Depth { get; } = parent is null ? 0 : parent.Depth + 1;

    public NumberingLabel? Label { get; init; }

    /// <summary>The meaning of the label that fits its neighbours.</summary>
    public (NumeralStyle Style, int Value) Count { get; init; }

    /// <summary>From 1 where the format marks it as a heading.</summary>
    public int HeadingLevel { get; init; }

    /// <summary>The paragraph whose last sentence this item completes.</summary>
    public PlacedText? LeadIn { get; init; }

    /// <summary>Whether it has no number and its heading is the start of a paragraph.</summary>
    public bool IsRunIn { get; init; }

    /// <summary>The <see cref="PlacedText.Offset"/> of its label; null if none is printed.</summary>
    public int? LabelOffset { get; set; }

    public string? Anchor { get; set; }

    public PlacedText? Heading { get; set; }

    public PlacedText? LastParagraph { get; set; }

    public bool HasContent { get; set; }

    /// <summary>This section and those around it, innermost first, without the document itself.</summary>
    public IEnumerable<OutlineSection> Path
    {
        get
        {
            for (var section = this; section.Parent is not null; section = section.Parent)
                yield return section;
        }
    }

    /// <summary>The last paragraph, if a list may complete it.</summary>
    public PlacedText? OpenLeadIn =>
        LastParagraph is { Text: var text }
        && (
            !ProseHeuristics.EndsSentence(text)
            || text.EndsWith("follows.", StringComparison.Ordinal)
            || text.EndsWith("following.", StringComparison.Ordinal)
        )
            ? LastParagraph
            : null;
}
