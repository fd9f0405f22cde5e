namespace Apparat.Seats;

/// <summary>Two groups, and how often something happened in each.</summary>
internal sealed record FrequencyContrast(string Id, string What, Frequency First, Frequency Second)
{
    public Estimate Difference => Frequency.Difference(First.Share, Second.Share);
}

/// <summary>The tables on an office-holder's opponents and allies.</summary>
internal static class OfficeHolderTables
{
    public static IEnumerable<FrequencyContrast> Contrasts(SeatLossRates? seats, SeatLossRates? before)
    {
        if (seats is not null)
        {
            yield return new("lost_seat", "lost the seat: opponents, others", seats.Opponents, seats.Others);
            yield return new(
                "lost_seat_with_doubtful",
                "the same, with the doubtful as opponents",
                seats.Lost(s => s.Camp != StanceTowardsHolder.Others),
                seats.Others
            );
            yield return new(
                "lost_seat_without_expelled",
                "the same, without the expelled",
                seats.LostInElections(StanceTowardsHolder.Opponents),
                seats.LostInElections(StanceTowardsHolder.Others)
            );
        }
        if (before is not null)
            yield return new("lost_seat_before", $"lost the seat in {before.Years}, before the office", before.Opponents, before.Others);
    }

    public static IEnumerable<FrequencyContrast> Contrasts(OfficeHolderVotes contest)
    {
        foreach (var contrast in Contrasts(contest.Seats, contest.SeatsBefore))
            yield return contrast;
        var (old, added) = contest.Dissent(withLeaders: false);
        if (old.OutOf == 0 || added.OutOf == 0)
            yield break;
        yield return new("ever_opposed", "opposed in any vote, leaders aside: old members, new members", old, added);
        (old, added) = contest.Dissent(withLeaders: true);
        yield return new("ever_opposed_with_leaders", "the same, with the leaders", old, added);
    }

    public static IEnumerable<ReportBlock> Opponents(OfficeHolderVotes contest) =>
        Tables([.. Contrasts(contest)], contest.Seats, contest.SeatsBefore, contest.Name);

    /// <summary>The same for a body without a scenario.</summary>
    public static IEnumerable<ReportBlock> Seats(RecountResults recount) =>
        Tables([.. Contrasts(recount.Seats, recount.SeatsBefore)], recount.Seats, recount.SeatsBefore, "the office-holder");

    private static IEnumerable<ReportBlock> Tables(
        List<FrequencyContrast> contrasts,
        SeatLossRates? seats,
        SeatLossRates? before,
        string holder
    )
    {
        if (contrasts.Count == 0)
            yield break;
        yield return new Table(
            "Differences in percentage points, with Newcombe's 95% interval, which treats the rows as independent",
            [new(""), new("first", true), new("second", true), new("difference", true)],
            [
                .. contrasts.Select(c =>
                    Cell.Row(
                        c.What + (c.First.IsChecked && c.Second.IsChecked ? "" : " (unchecked)"),
                        $"{c.First}",
                        $"{c.Second}",
                        c.Difference
                    )
                ),
                .. seats is not null && before is not null
                    ?
                    [
                        Cell.Row(
                            "lost the seat: with the office, minus before it",
                            "",
                            "",
                            Frequency.Difference(seats.Difference, before.Difference)
                        ),
                    ]
                    : Array.Empty<ImmutableArray<Cell>>(),
            ]
        );
        if (seats is null)
            yield break;
        yield return new Table(
            $"Who lost a seat at each election. Opponents stood against {holder} since the election before. The doubtful abstained, or their side is unknown. The dead and the ill are left out.",
            [
                new("election"),
                new("opponents", true),
                new("of them expelled", true),
                new("doubtful", true),
                new("others", true),
                new("list of members"),
            ],
            [
                .. from seat in (before?.Seats ?? []).Concat(seats.Seats)
                group seat by seat.Renewal into election
                select Cell.Row(
                    DateText.Iso(election.Key.Date),
                    Lost(election, StanceTowardsHolder.Opponents),
                    Figures.Count(election.Count(s => s is { Camp: StanceTowardsHolder.Opponents, IsExpelled: true })),
                    Lost(election, StanceTowardsHolder.Doubtful),
                    Lost(election, StanceTowardsHolder.Others),
                    $"{(election.Key.IsChecked ? "" : "Unchecked. ")}{election.Key.Source}"
                ),
            ]
        );

        static string Lost(IEnumerable<SeatAtStake> seats, StanceTowardsHolder camp) =>
            Frequency.Of(seats.Where(s => s.Camp == camp), s => s.IsLost) is { OutOf: > 0 } frequency ? $"{frequency}" : "";
    }

    public static IEnumerable<ReportBlock> Allies(OfficeHolderVotes contest)
    {
        if (contest.Votes.Where(v => contest.IsWon(v) && contest.Allies(v).Any()).ToList() is [_, ..] votes)
            yield return new Table(
                $"Allies whom {contest.Name} defeated later, and the result if they had taken the other side",
                [new("vote"), new("body"), new("allies"), new("result")],
                [
                    .. votes.Select(v =>
                        Cell.Row(
                            RecountTables.Title(v.Vote),
                            v.Vote.Roster.Body,
                            Writing.List(contest.Allies(v).Select(m => m.Name)),
                            contest.NeededAllies(v) ? "reversed" : "not reversed"
                        )
                    ),
                ]
            );
    }
}
