namespace Apparat.Reviewing;

/// <summary>The rules of the bodies and offices that the questions of the page do not ask about, a section for each.</summary>
internal static class BodySheet
{
    /// <summary>The id of each line is the name by which its rule is confirmed.</summary>
    public static IEnumerable<SheetSection> SectionsOf(Rulebook book) =>
        from body in book.Bodies
        let lines = RowsOf(body.Id, book).Select(LineOf).ToImmutableArray()
        where !lines.IsEmpty
        select new SheetSection(
            body.Id == BodyIds.Committee ? "Rules of any committee" : $"Rules of {Organ.WithArticle(body.Name)}",
            lines
        );

    private static IEnumerable<Row> RowsOf(string body, Rulebook book)
    {
        var seats = book.Rows.Where(row =>
            row.Key.Body == body && row is SizeRow or TermRow or TermLimitRow or RetirementRow or OwnSeatRow
        );
        return body switch
        {
            BodyIds.Members => [],
            BodyIds.Board => seats.OfType<RetirementRow>(),
            // Any capitalised words before a number may be taken for a body. One that somebody chooses is surely there.
            _ => seats
                .Where(row => row.IsGiven || book.SeatsOf(body) is not null)
                .Concat(book.Meeting(body).Rows.Where(row => row.Key.Body == body && IsStated(row))),
        };
    }

    private static bool IsStated(RuleRow row) =>
        row is ({ HasFigure: true } or { Candidates: [_, ..] }) and { IsInherited: false } && (row.IsGiven || !row.Sources.IsEmpty);

    private static SheetLine LineOf(Row row)
    {
        var title = row is RuleRow ? row.Title : RowKind.Of(row.Key)!.Title;
        var isOnlyQuoted = row is RuleRow rule ? !rule.Candidates.IsEmpty : row.Certainty == Certainty.PleaseCheck;
        return new(
            $"{row.Key}",
            isOnlyQuoted
                ? PageWording.OnlyQuoted($"“{title}”", row.Sources.Select(source => source.Quote))
                : $"{title}: {FactWording.Of(row)}.",
            Writing.List(row.Sources.Select(source => source.Citation).Distinct()),
            PageWording.Of(row.Certainty)
        )
        {
            Quotes = [.. row.Sources.Select(source => source.Quote)],
            IsOnlyQuoted = isOnlyQuoted,
        };
    }
}
