namespace Apparat.Seats;

/// <summary>One figure of the chart: the seats of an appointer from a date on.</summary>
internal sealed record SeatFigure(ListedDate On, string AppointedBy, int Seats, string Kind)
{
    public const string Headings = "body,on,appointed_by,party,seats,kind";

    /// <summary>Each change up to the day counted, the count on that day, and what is possible after it.</summary>
    public static IEnumerable<SeatFigure> Of(SeatAnswer answer, BodySeats body, ChosenRemedy? remedy = null)
    {
        var day = answer.On;
        var past =
            from line in body.Past?.Lines ?? []
            from point in line.Value
            where point.On.First <= day
            orderby point.On.First
            select new SeatFigure(point.On, line.Key, point.Count, "past");
        var counted = body.Appointers.Select(count => new SeatFigure(ListedDate.Of(day), count.AppointedBy, count.Held, "counted"));
        var joined = body.Leaders.SelectMany(
            leader => leader.Steps,
            (leader, step) => new SeatFigure(step.On, leader.Leader, step.Joined, "joined under")
        );
        return
        [
            .. past,
            .. counted,
            .. Ahead(body.Ahead, "possible"),
            .. Ahead(body.Forecast?.IfOneOffice, "possible if one office"),
            .. Ahead(remedy?.Outlook, $"possible with the remedy: {remedy?.Rule}"),
            .. Indirect(answer.Circle, body),
            .. joined,
        ];
    }

    public static string Csv(SeatAnswer answer, ChosenRemedy? remedy = null)
    {
        var rows =
            from body in answer.Bodies
            from figure in Of(answer, body, remedy)
            let name = body.Name.Length > 0 ? body.Name : SeatCaption.Subject(answer)
            select new[]
            {
                name,
                figure.On.Iso,
                figure.AppointedBy,
                answer.Colours.PartyOf(figure.AppointedBy),
                $"{figure.Seats}",
                figure.Kind,
            };
        return $"{Headings}\n{string.Concat(rows.Select(cells => $"{string.Join(',', cells.Select(cell => CsvText.Cell(cell ?? "")))}\n"))}";
    }

    private static IEnumerable<SeatFigure> Indirect(SeatCircle? circle, BodySeats body) =>
        circle?.Body(body.Name) is { HasIndirectSeats: true } traced
            ?
            [
                new(traced.Now.On, circle.By, traced.Now.Indirect, "indirect"),
                .. traced.Ahead.Select(step => new SeatFigure(step.On, circle.By, step.Indirect, "possible indirect")),
            ]
            : [];

    private static IEnumerable<SeatFigure> Ahead(SeatOutlook? outlook, string kind) =>
        outlook is { Appointer.HasLeft: false }
            ? outlook.Course.Steps.Select(step => new SeatFigure(step.On, outlook.By, step.Held, kind))
            : [];
}
