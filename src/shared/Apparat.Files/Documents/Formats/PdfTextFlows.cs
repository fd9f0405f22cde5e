namespace Apparat.Files;

/// <summary>
/// Pieces of lines in the order of the file, cut where that order jumps back up the page. The first flow on the page is its text,
/// and the others are boxes. A file may store a box before the text around it, or after it.
/// </summary>
internal sealed class PdfTextFlows
{
    private const int MostLinesOfABox = 20;

    private readonly List<List<PdfLine>> flows = [];
    private readonly Dictionary<PdfLine, int> places;

    public PdfTextFlows(IEnumerable<PdfLine> stored, List<PdfLine> placed)
    {
        foreach (var piece in stored)
        {
            if (flows is [] || (piece.Y > flows[^1][^1].Y + piece.Size && piece.Left < flows[^1][^1].Right))
                flows.Add([]);
            flows[^1].Add(piece);
        }
        places = placed.Index().DistinctBy(one => one.Item).ToDictionary(one => one.Item, one => one.Index);
        flows = [.. flows.OrderBy(flow => places[flow[0]])];
    }

    /// <summary>The text, with each box behind the sentence that it stands beside.</summary>
    public List<PdfLine> InOrder()
    {
        var (ordered, boxes) = (new List<PdfLine>(), new Queue<List<PdfLine>>(flows.Skip(1)));
        foreach (var piece in flows[0])
        {
            while (
                ordered is [.., { IsOpen: false }]
                && boxes.TryPeek(out var box)
                && box.Count <= MostLinesOfABox
                && places[box[0]] < places[piece]
            )
                ordered.AddRange(boxes.Dequeue());
            ordered.Add(piece);
        }
        return [.. ordered, .. boxes.SelectMany(box => box)];
    }

    /// <summary>Whether it is the last piece of a box without a sentence, which needs no full stop.</summary>
    public bool EndsCaption(PdfLine piece) =>
        flows
            .Skip(1)
            .Any(box =>
                box[^1] == piece && box is [{ BeginsSmall: false }, _, ..] && !box.Exists(line => ProseHeuristics.HasVerb(line.Text))
            );
}
