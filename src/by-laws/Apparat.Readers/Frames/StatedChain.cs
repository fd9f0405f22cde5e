namespace Apparat.Readers;

/// <summary>
/// A scenario takes the built-in reader's seats from the frames, which know only the members, the board and the chair. Where the chain
/// passes through further bodies, its sure rows are marked as stated, and the scenario is written from those.
/// </summary>
internal static class StatedChain
{
    public static Rulebook In(Rulebook book)
    {
        if (book.IsReadByModel || new Chain(book) is not { Ends: not ChainEnd.Unknown, Proof: { } proof } chain)
            return book;
        var line = chain.MainLine.Union(proof.LineTo(BodyIds.Board)).ToList();
        var bodies = line.SelectMany(link => new[] { link.From, link.To }).ToHashSet();
        // The frames know nominating committees well.
        return
            line.TrueForAll(link => link.Kind == LinkKind.Chooses) && bodies.Any(body => !BodyIds.IsMain(body) && !book.IsElectorate(body))
            ? book with
            {
                Rows = [.. book.Rows.Select(row => IsOfChain(row) ? row with { IsDraft = false } : row)],
            }
            : book;

        bool IsOfChain(Row row) => row is SeatRow or SizeRow or BodyRow && row.Certainty == Certainty.Sure && bodies.Contains(row.Key.Body);
    }
}
