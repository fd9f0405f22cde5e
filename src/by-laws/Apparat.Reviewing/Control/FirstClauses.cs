namespace Apparat.Reviewing;

/// <summary>
/// The clauses that may say who chooses the governing body. They need only the links, so they can be shown while the rest is read.
/// The full reading may still differ, which is why they come without an answer.
/// </summary>
/// <param name="Heading">The question above them.</param>
/// <param name="Clauses">The likeliest first.</param>
internal sealed record FirstClauses(string Heading, ImmutableArray<Excerpt> Clauses)
{
    private const double WorthQuoting = 0.3;
    private const int MostRows = 5;
    private const string Cut = " …”";

    public static FirstClauses None { get; } = new("", []);

    /// <param name="document">It needs no built-in reading yet.</param>
    public static FirstClauses Of(ImportedDocument document, CancellationToken cancel)
    {
        var (text, passages) = (document.Links.Read(null, cancel), new PassageIndex(document));
        var names = text.OwnRoles;
        var linked = new Chain(new(new LinkRows(text, new(text, names, index => passages[index].Excerpt)).Write(), []));
        var scores = ClauseScores.Of(text, new(document.Sources, text, new([], names)));
        var scored = scores
            .Best(ClauseTopic.Chooser)
            .TakeWhile(sentence => scores.ChanceOf(sentence, ClauseTopic.Chooser) >= WorthQuoting)
            .Select(sentence => passages[sentence.Index]);
        // The line runs towards the governing body, so its last link is the nearest.
        var parsed = passages.Of(Enumerable.Reverse(linked.MainLine).SelectMany(link => link.Sources.Take(1)));
        var shown = PassageIndex.FirstApart(scored.Take(1).Concat(parsed).Concat(scored));
        return shown.IsEmpty ? None : new("Who chooses the governing body? These clauses may say.", shown.Excerpts());
    }

    /// <summary>As many as fit on a screen. A long one is cut short.</summary>
    public List<string> Rows(int width, int height)
    {
        List<string> rows = [Heading];
        foreach (var own in Clauses.Select(clause => RowsOf(clause, width)).TakeWhile(own => rows.Count + own.Count <= height))
            rows.AddRange(own);
        return rows is [_] ? [] : rows;
    }

    private static List<string> RowsOf(Excerpt clause, int width)
    {
        var rows = Writing.Lines(clause.WithCitation, width - Cut.Length, "  ", "    ").Take(MostRows + 1).ToList();
        return rows.Count <= MostRows ? rows : [.. rows[..(MostRows - 1)], rows[MostRows - 1] + Cut];
    }
}
