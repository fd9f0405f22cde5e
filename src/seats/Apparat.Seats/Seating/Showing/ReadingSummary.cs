namespace Apparat.Seats;

/// <summary>What the count and the forecast rest on, so that the user can check it.</summary>
internal static class ReadingSummary
{
    private const int MostMembers = 30;

    /// <summary>For a terminal, with the option that changes each.</summary>
    public static MajorityAndTermListing Of(SeatAnswer answer)
    {
        var columns = answer.List.Columns.Select(column => $"{column.Role}={TableOmissions.Quote(column.Heading)}");
        List<(string, string)> rows = [("Columns", $"{string.Join(", ", columns)} (--column ROLE=HEADING)")];
        if (answer.List.Table.LessLikelySheets is [_, ..] others)
            rows.Insert(0, ("List", $"{TableOmissions.Quote(answer.List.Table.Sheets.First().Name)}, the likeliest ({Tabs(others)})"));
        if (answer.List.Table.Sheets.Any(sheet => sheet.Origin is not null))
            rows.Add(("Members", $"{TableOmissions.Name(answer.List.Table.Rows, MostMembers)} (--leave-out LINE, --cell CELL=TEXT)"));
        if (answer.List.OfferOfAppointers is { } offer)
            rows.AddRange(
                offer.Answers.Select(
                    (way, at) =>
                        (at == 0 ? "Appointers" : "", $"{(at == 0 ? "perhaps" : "or")} {way.Label} ({Typed(way.Option, way.Value)})")
                )
            );
        else if (answer.List.Appointers.Any())
            rows.Add(("Appointers", $"{Grouped(answer.List)} (--same NAME=NAME, --apart NAME=NAME)"));
        if (answer.Bodies is [{ Forecast: { } outlook } body])
            rows.AddRange([
                ("Seats", $"{Seats(answer, body)} (--seats N)"),
                ("Appointer", $"{Appointer(outlook)} (--by NAME, --succeeds NAME)"),
                ("Until", $"{Until(outlook)} (--leaves DAY)"),
            ]);
        return new("How the list was read, and the options that change it", rows);
    }

    public static string Seats(SeatAnswer answer, BodySeats body) =>
        body switch
        {
            _ when answer.Options.Seats is not null => $"{body.Size}, as you said",
            { Listed.IsSizeRuled: true } => $"{body.Size}, by the rules",
            { Listed.IsSizeRuled: false } => $"{body.Size}, assumed from the rules",
            { IsSizeAssumed: true } => $"{body.Size}, assumed from the list",
            _ => $"{body.Size}, with the empty ones in the list",
        };

    public static string Appointer(SeatOutlook outlook) =>
        outlook.Appointer switch
        {
            { HasLeft: true } => $"{outlook.By}, who has left",
            { IsAssumed: true } => $"{outlook.By}, assumed from the list",
            _ => outlook.By,
        };

    public static string Until(SeatOutlook outlook) =>
        outlook.Appointer switch
        {
            { Leaves: { } day } => DateText.Said(day),
            { LastDay: { } end } => $"{end} by the list, or longer with another term",
            _ => AppointerNameClassifier.IsPerson(outlook.By) ? "not known" : "no end, since Apparat takes it for an office or a body",
        };

    private static string Typed(string option, string value) => ShellOption.Typed(option, value).Trim();

    private static string Tabs(List<string> others) =>
        string.Join(", ", others.Append(TableReadingOptions.AllTabs).Select(name => Typed(TableReadingOptions.Tab, name)));

    private static string Grouped(AppointmentList list) =>
        list.Variants.Count == 0
            ? "as the list names them"
            : TableOmissions.Some(
                list.Variants.Select(cells => $"{cells.Key} for {TableOmissions.Some(cells.Select(TableOmissions.Quote), 1)}")
            );
}
