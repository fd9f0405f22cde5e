namespace Apparat.History;

/// <summary>Compares a number of a clause with the one that a wording has in its place.</summary>
internal static class NumberComparer
{
    private const double MostRounding = 0.1;

    private static readonly HashSet<string> Roughly = WordScanner.Set("about around roughly some nearly almost approximately");

    /// <summary>Null unless both count the same thing, and the row itself has the wording's number.</summary>
    public static FigureComparison? Of(SentenceToken said, WordAlignment alignment, TextClause clause)
    {
        var statement = alignment.Statement;
        if (statement.Numbers.Any(number => Allows(said, number, clause)))
            return new(statement.Rows[0]);
        if (alignment.Pairs.Find(pair => pair.Said == said).Own is not { } own || !alignment.CountsTheSame(own, said))
            return null;
        // "In '24" is a year, and no age or count.
        if (said.Preposition == "in" && own.Preposition != "in")
            return null;
        return (
            from row in statement.Rows
            from text in (string[])[row.Text, row.Grounds.Note]
            from recorded in statement.NumbersIn(text)
            where IsNear(own.Number, recorded.Number)
            orderby Math.Abs(own.Number - recorded.Number)
            select new FigureComparison(row, QuotedFigure.Of(recorded, text))
        ).FirstOrDefault();
    }

    private static bool IsNear(double one, double other) => Math.Abs(one - other) <= MostRounding * other;

    private static bool Allows(SentenceToken said, double number, TextClause clause)
    {
        var before = clause.Tokens.TakeWhile(t => t != said).Select(t => t.Lower).ToArray();
        return before switch
        {
            [.., "over"] or [.., "more", "than"] => number >= said.Number,
            [.., "under"] or [.., "fewer" or "less", "than"] or [.., "up", "to"] => number <= said.Number,
            [.., var word] when Roughly.Contains(word) => IsNear(said.Number, number),
            _ => said.Number == number || (said.Number % 100 == 0 && IsNear(said.Number, number)),
        };
    }
}
