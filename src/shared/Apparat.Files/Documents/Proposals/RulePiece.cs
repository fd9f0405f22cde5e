namespace Apparat.Files;

internal enum PieceRole
{
    Label,
    Heading,
    Body,
    Note,
}

/// <summary>A number, a heading or the text of a paragraph. The pieces of a paragraph make it up to the letter.</summary>
internal sealed class RulePiece(int paragraph, OutlineSection section, PieceRole role, string original)
{
    public int Paragraph => paragraph;

    public OutlineSection Section => section;

    public PieceRole Role => role;

    /// <summary>Its words as they now stand, with the space after them. Empty once it is struck.</summary>
    public string Text { get; set; } = original;

    /// <summary>The new paragraphs that follow it.</summary>
    public ImmutableList<PlacedText> Added { get; set; } = [];

    /// <summary>Whether its section is repealed and leaves a gap in the numbers.</summary>
    public bool LeavesGap { get; set; }

    public string Original { get; } = original;

    public bool IsChanged => !string.Equals(Text, Original, StringComparison.Ordinal) || !Added.IsEmpty;

    public static List<RulePiece> In(DocumentOutline outline)
    {
        var pieces = new List<RulePiece>();
        foreach (var (index, paragraph) in outline.Paragraphs.Index())
        {
            var labels = outline
                .SectionsOpenedBy(index)
                .Where(opened => opened.LabelOffset is not null)
                .Select(opened => (At: opened.LabelOffset!.Value - paragraph.Offset, Section: opened, Role: PieceRole.Label));
            // A heading in the margin is no part of the paragraph.
            var words = outline
                .EntriesOf(index)
                .Select(entry => (At: entry.Passage.Offset - paragraph.Offset, Entry: entry))
                .Where(one => one.At >= 0 && paragraph.Text.AsSpan(one.At).StartsWith(one.Entry.Passage.Text, StringComparison.Ordinal))
                .Select(one => (one.At, one.Entry.Section, Role: RoleOf(one.Entry)));
            var cuts = labels.Concat(words).OrderBy(cut => cut.At).ToList();
            if (cuts is [])
                cuts.Add((0, new(parent: null, 0), PieceRole.Note));
            foreach (var (i, cut) in cuts.Index())
                pieces.Add(
                    new(
                        index,
                        cut.Section,
                        cut.Role,
                        paragraph.Text[(i == 0 ? 0 : cut.At)..(i + 1 < cuts.Count ? cuts[i + 1].At : paragraph.Text.Length)]
                    )
                );
        }
        return pieces;
    }

    /// <summary>The paragraphs that some pieces make.</summary>
    public static List<string> Paragraphs(IEnumerable<RulePiece> pieces) =>
        [.. pieces.GroupBy(piece => piece.Paragraph).Select(same => string.Concat(same.Select(piece => piece.Text)).Trim())];

    private static PieceRole RoleOf(OutlinePassage entry) =>
        entry.Aside is not null ? PieceRole.Note
        : entry.IsHeading ? PieceRole.Heading
        : PieceRole.Body;
}
