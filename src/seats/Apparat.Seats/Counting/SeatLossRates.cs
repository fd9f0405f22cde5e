namespace Apparat.Seats;

/// <summary>Where a member stood towards the office-holder between two elections. Of several sides, the last in this list counts.</summary>
internal enum StanceTowardsHolder
{
    Others,

    /// <summary>They abstained, or their side is unknown.</summary>
    Doubtful,
    Opponents,
}

internal sealed record SeatAtStake(WholeBodyElection Renewal, Member Member, StanceTowardsHolder Camp, bool IsLost)
{
    public bool IsExpelled => Renewal.Expelled.Contains(Member);
}

/// <summary>Of those who won a seat at one election, who had lost it after the next, by where they had stood in between. The dead and the ill are left out.</summary>
internal sealed class SeatLossRates
{
    private SeatLossRates(ImmutableArray<SeatAtStake> seats) => Seats = seats;

    /// <summary>A person counts once for each election.</summary>
    public ImmutableArray<SeatAtStake> Seats { get; }

    public Frequency Opponents => Lost(s => s.Camp == StanceTowardsHolder.Opponents);

    public Frequency Others => Lost(s => s.Camp == StanceTowardsHolder.Others);

    /// <summary>Of the opponents who lost their seats.</summary>
    public Frequency Expelled => Count(s => s is { Camp: StanceTowardsHolder.Opponents, IsLost: true }, s => s.IsExpelled);

    public bool IsChecked => Seats.All(s => s.Renewal.IsChecked);

    public Estimate Difference => Frequency.Difference(Opponents.Share, Others.Share);

    /// <summary>"1921", or "1923 to 1930".</summary>
    public string Years => string.Join(" to ", new[] { Seats[0], Seats[^1] }.Select(s => s.Renewal.Date.Year).Distinct());

    /// <summary>Null unless the record has elections, with both opponents and others standing in them.</summary>
    public static SeatLossRates? Of(VotingRecord? record, string holder) =>
        record?.Find(holder) is { } member ? Of(record, vote => vote.SideOf(member)) : null;

    /// <summary>The same where the holder changes, or has no seat.</summary>
    public static SeatLossRates? Of(VotingRecord? record, Func<Vote, Side?> holderSide)
    {
        if (record is null)
            return null;
        var seats = new SeatLossRates([
            .. record.Renewals.SelectMany(renewal =>
                AtStake(
                    record,
                    holderSide,
                    record.Renewals.LastOrDefault(r => r.Roster == renewal.Roster && r.Date < renewal.Date)?.Date
                        ?? renewal.Roster.Memberships[0].From,
                    renewal
                )
            ),
        ]);
        return seats is { Opponents.OutOf: > 0, Others.OutOf: > 0 } ? seats : null;
    }

    public Frequency LostInElections(StanceTowardsHolder camp) => Lost(s => s.Camp == camp && !s.IsExpelled);

    public Frequency Lost(Func<SeatAtStake, bool> among) => Count(among, s => s.IsLost);

    private static IEnumerable<SeatAtStake> AtStake(
        VotingRecord record,
        Func<Vote, Side?> holderSide,
        DateOnly since,
        WholeBodyElection renewal
    )
    {
        var camps = (
            from vote in record.Votes
            where since <= vote.RosterOn && vote.RosterOn < renewal.Date
            let side = holderSide(vote) ?? Side.Unknown
            where side is Side.For or Side.Against
            from stance in vote.Stances
            select (
                stance.Seat.Member,
                Camp: stance.Side == side.Opposite() ? StanceTowardsHolder.Opponents
                : stance.Side is Side.Unknown or Side.Abstain ? StanceTowardsHolder.Doubtful
                : StanceTowardsHolder.Others
            )
        ).ToLookup(s => s.Member, s => s.Camp);
        return renewal
            .Roster.Memberships.Where(m => m.Includes(since) && renewal.Date < m.Member.UnableFrom)
            .Select(m => m.Member)
            .Select(m => new SeatAtStake(renewal, m, camps[m].DefaultIfEmpty().Max(), renewal.Roster.SeatOf(m, renewal.Date) is null));
    }

    private Frequency Count(Func<SeatAtStake, bool> among, Func<SeatAtStake, bool> counts) =>
        Frequency.Of(Seats.Where(among), counts) with
        {
            IsChecked = IsChecked,
        };
}
