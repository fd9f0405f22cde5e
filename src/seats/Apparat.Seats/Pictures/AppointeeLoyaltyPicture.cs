namespace Apparat.Seats;

/// <summary>The two estimates of following with their intervals, on one scale around zero.</summary>
internal static class AppointeeLoyaltyPicture
{
    public static Html Of(AppointeeLoyalty following)
    {
        (string Name, string Means, ShareGapEstimate? Gap)[] all =
        [
            ("Against colleagues", "In the same vote. This includes choosing people who already agree.", following.AgainstColleagues),
            (
                "Against themselves",
                "The same person under another office-holder. This comes closer to owing one's seat.",
                following.AgainstThemselves
            ),
        ];
        var rows = Array.FindAll(all, row => row.Gap is not null);
        if (rows.Length == 0)
            return $"";
        var (low, high) = (Math.Min(-0.01, rows.Min(r => r.Gap!.Low)), Math.Max(0.01, rows.Max(r => r.Gap!.High)));
        return Html.In(
            "figure.gaps",
            Html.Each(rows, row => Row(row.Name, row.Means, row.Gap!)),
            Html.In(
                "figcaption",
                $"How much more often appointees take the office-holder's side, in percentage points with a 95% interval. The upright line is no difference."
            )
        );

        double X(double value) => 4 + (92 * (value - low) / (high - low));

        Html Row(string name, string means, ShareGapEstimate gap) =>
            Html.In(
                "div",
                $"<p><b>{name}</b>{means}</p><svg aria-hidden=\"true\"><line class=\"zero\" x1=\"{X(0)}%\" x2=\"{X(0)}%\" y2=\"100%\"/>",
                $"<line x1=\"{X(gap.Low)}%\" x2=\"{X(gap.High)}%\" y1=\"50%\" y2=\"50%\"/><circle cx=\"{X(gap.Value)}%\" cy=\"50%\" r=\"6\"/></svg>",
                $"<b>{AppointeeLoyaltyWording.Points(gap)}</b>"
            );
    }
}
