namespace Apparat.Files;

/// <summary>
/// One file of the current rules while a proposal is worked into it. Citations go on meaning what they mean in the current rules. The result
/// is outlined again as a whole, so it reads as the same text would if somebody had typed it.
/// </summary>
internal sealed class EditedRules
{
    private readonly Dictionary<OutlineSection, (int Start, int End)> ranges = [];
    private readonly Stack<Action> undo = [];

    public EditedRules(DocumentOutline outline)
    {
        (Outline, Pieces, Finder) = (outline, RulePiece.In(outline), new(outline.Sections));
        foreach (var (at, piece) in Pieces.Index())
        {
            foreach (var section in piece.Section.Path)
                ranges[section] = (ranges.TryGetValue(section, out var range) ? range.Start : at, at + 1);
        }
    }

    public DocumentOutline Outline { get; }

    public List<RulePiece> Pieces { get; }

    public SectionFinder Finder { get; }

    /// <summary>The numbers that sections have been given, where they differ from the current ones.</summary>
    public ImmutableDictionary<OutlineSection, int> NewValues { get; private set; } = ImmutableDictionary<OutlineSection, int>.Empty;

    public int StartOf(OutlineSection section) => ranges.GetValueOrDefault(section).Start;

    /// <summary>The piece before the first of a section; null at the very start.</summary>
    public RulePiece? Before(OutlineSection section) => Pieces.ElementAtOrDefault(StartOf(section) - 1);

    public bool StandsAlone(RulePiece piece) => Outline.Paragraphs[piece.Paragraph].Text.Length == piece.Original.Length;

    /// <summary>The pieces of a section and of all in it.</summary>
    public List<RulePiece> PiecesOf(OutlineSection section)
    {
        var (start, end) = ranges.GetValueOrDefault(section);
        var pieces = Pieces[start..end].FindAll(piece => piece.Section.Parent is not null);
        // Where a format marks no headings, the one over the next sections or over a certificate hangs under the section before it.
        var body = pieces.FindIndex(piece => piece.Role == PieceRole.Body);
        var next = pieces.FindIndex(body + 1, piece =>
            piece is { Role: PieceRole.Heading, Section: { Label: null, IsRunIn: false, HeadingLevel: 0 } }
        );
        var hasOwnText = body >= 0 && pieces[body].Section == section;
        return hasOwnText && next > 0 ? pieces[..next] : pieces;
    }

    /// <summary>Runs some edits. If one does not fit, none is kept and the result is why.</summary>
    public string? Attempt(Action edit)
    {
        Outline.Source.Cancel.ThrowIfCancellationRequested();
        var values = NewValues;
        undo.Clear();
        try
        {
            edit();
            return null;
        }
        catch (UnplacedException unplaced)
        {
            while (undo.TryPop(out var step))
                step();
            NewValues = values;
            return unplaced.Message;
        }
    }

    public void Set(RulePiece piece, string words)
    {
        Remember(piece);
        piece.Text = words.Trim() is [_, ..] trimmed ? trimmed + " " : "";
    }

    public void AddAfter(RulePiece piece, IEnumerable<PlacedText> paragraphs, bool isFirst = false)
    {
        Remember(piece);
        piece.Added = piece.Added.InsertRange(isFirst ? 0 : piece.Added.Count, paragraphs);
    }

    public void SetValue(OutlineSection section, int value) => NewValues = NewValues.SetItem(section, value);

    public int ValueOf(OutlineSection section) => NewValues.GetValueOrDefault(section, section.Count.Value);

    /// <summary>The pieces of a new text, with its numbers and headings read as in a document.</summary>
    public List<RulePiece> Parse(IEnumerable<string> paragraphs, string bold = "") =>
        RulePiece.In(
            new(
                [
                    .. paragraphs.Select(
                        (text, at) => PlacedText.Of(new(text, default, LineBreakKind.Paragraph) { Bold = bold, IsNumbered = at == 0 })
                    ),
                ],
                Outline.Source
            )
        );

    public DocumentOutline Result() =>
        Pieces.Exists(piece => piece.IsChanged)
            ? new([.. Pieces.GroupBy(piece => piece.Paragraph).SelectMany(Paragraphs)], Outline.Source)
            : Outline;

    private void Remember(RulePiece piece)
    {
        var (text, added) = (piece.Text, piece.Added);
        undo.Push(() => (piece.Text, piece.Added) = (text, added));
    }

    private IEnumerable<PlacedText> Paragraphs(IGrouping<int, RulePiece> pieces)
    {
        var paragraph = Outline.Paragraphs[pieces.Key];
        var newHeadings = pieces.Where(piece => piece is { Role: PieceRole.Heading, IsChanged: true }).Select(piece => piece.Text);
        var format = paragraph.Format with
        {
            IsNumbered = pieces.First().Role == PieceRole.Label,
            Bold = paragraph.Format.Bold.Length > 0 ? string.Join(' ', newHeadings.Prepend(paragraph.Format.Bold)) : "",
        };
        if (pieces.All(piece => piece is { LeavesGap: true, Text: "" }))
            yield return paragraph.Reworded(paragraph.Text, format with { IsRepealed = true });
        var (words, last) = ("", pieces.Last());
        foreach (var piece in pieces)
        {
            words += piece.Text;
            if (piece.Added.IsEmpty && piece != last)
                continue;
            if (words.Trim() is [_, ..] text)
                yield return paragraph.Reworded(text, format);
            foreach (var added in piece.Added)
                yield return PlacedText.Of(added.Format with { Place = paragraph.Place });
            words = "";
        }
    }
}
