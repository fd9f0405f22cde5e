namespace Apparat.Seats;

/// <summary>The counts and estimates of following.</summary>
internal static class AppointeeLoyaltyTables
{
    public static IEnumerable<ReportBlock> Of(RecountResults recount)
    {
        var wording = new AppointeeLoyaltyWording(recount);
        if (wording.HasAppointees)
            yield return new Paragraph(wording.Counts);
        if (recount.Following is { Plain: not null, Appointees: var ballots } following)
        {
            (string What, ShareGapEstimate? Gap)[] gaps =
            [
                ("nothing held constant", following.Plain),
                ("against colleagues: within the same vote", following.AgainstColleagues),
                ("within the same person", following.WithinPerson),
                ("against themselves: within both", following.AgainstThemselves),
                ("the same, allowing for the office-holder's party", ballots.GapBeyondTheGroup),
            ];
            yield return new Table(
                "How much more often a member takes the side of the office-holder who appointed them (percentage points, with a 95% interval clustered by person). The factor says how many times too narrow it would be without clustering.",
                [new("comparison"), new("difference", true), new("factor", true)],
                [
                    .. gaps.Where(g => g.Gap is not null)
                        .Select(g => Cell.Row(g.What, AppointeeLoyaltyWording.Points(g.Gap!), Invariant($"{g.Gap!.Factor:0.0}"))),
                ]
            );
            yield return new Paragraph(
                $"These are least squares on {Writing.Count(ballots.Theirs.OutOf + ballots.Others.OutOf, "ballot")} in {Writing.Count(ballots.Votes, "vote")}, for all appointers together. "
                    + $"Of {Figures.Count(ballots.People)} people, {Figures.Count(ballots.SeenBothWays)} voted both under their appointer and under another office-holder. "
                    + "Shared views can still show as following, if the office-holders differ in theirs."
            );
            if (following.AgainstThemselves is { } gap && ballots.JackknifeError is { } error)
                yield return new Paragraph(
                    Invariant(
                        $"Against themselves, the standard error is {100 * gap.StandardError:0.00} points. Leaving out one person at a time (the jackknife) gives {100 * error:0.00}."
                    )
                );
        }
        else if (wording.HasNewAndOld && !wording.HasAppointees)
            yield return new Paragraph(wording.NewAndOld);
    }
}
