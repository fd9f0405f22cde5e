namespace Apparat.Seats;

/// <summary>Who lost a seat, as rows of dots, with the time before the office beside them.</summary>
internal static class LostSeatsPicture
{
    private static readonly (string, string)[] Key = [("expelled", "expelled"), ("against", "lost the seat"), ("none", "kept the seat")];

    public static Html Of(SeatLossRates seats, SeatLossRates? before) =>
        Html.In(
            "figure.kept",
            PictureElements.Key(Key.Skip(seats.Seats.Any(s => s.IsExpelled) ? 0 : 1)),
            Period(seats, ""),
            before is null ? null : Period(before, ", before the post"),
            Html.In(
                "figcaption",
                $"Each dot is a member at one election. ",
                Html.If(!seats.IsChecked || before is { IsChecked: false }, $"The lists are not fully checked.")
            )
        );

    private static Html Period(SeatLossRates seats, string when) =>
        Html.In("div", $"<h3>{seats.Years}{when}</h3>", Row(seats, StanceTowardsHolder.Opponents), Row(seats, StanceTowardsHolder.Others));

    private static Html Row(SeatLossRates seats, StanceTowardsHolder camp)
    {
        var (lost, votedOut) = (seats.Lost(s => s.Camp == camp), seats.LostInElections(camp).Count);
        var dots = PictureElements.Columns(
            $"{lost} lost their seats",
            ("expelled", lost.Count - votedOut),
            ("against", votedOut),
            ("none", lost.OutOf - lost.Count)
        );
        return $"<p>{camp.ToString()}: <b>{CardResultsWording.Percent(lost.Share)} out</b> ({lost.ToString()} cases)</p>{dots}";
    }
}
