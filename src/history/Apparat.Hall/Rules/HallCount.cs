namespace Apparat.Hall;

/// <summary>One vote, counted.</summary>
internal sealed class HallCount
{
    public HallCount(HallVote vote, HallRoom room, List<HallSeat> seats)
    {
        (Vote, Room, Seats) = (vote, room, seats);
        foreach (var seat in seats)
        {
            var own = seat.Dots - seat.Anyway;
            FirmlyFor += seat.Anyway + (seat.Side == HallSide.For ? own : 0);
            FirmlyAgainst += seat.Side == HallSide.Against ? own : 0;
            Undecided += seat.Side == HallSide.Undecided ? own : 0;
        }
    }

    public HallVote Vote { get; }

    /// <summary>A deal may have made it another room than the vote's own.</summary>
    public HallRoom Room { get; }

    public IReadOnlyList<HallSeat> Seats { get; }

    public int FirmlyFor { get; }

    public int FirmlyAgainst { get; }

    public int Undecided { get; }

    /// <summary>Where the undecided go. They sit out if nobody is ahead.</summary>
    public HallSide Ahead =>
        (FirmlyFor - FirmlyAgainst) switch
        {
            > 0 => HallSide.For,
            < 0 => HallSide.Against,
            0 => HallSide.SitsOut,
        };

    public int For => FirmlyFor + (Ahead == HallSide.For ? Undecided : 0);

    public int Against => FirmlyAgainst + (Ahead == HallSide.Against ? Undecided : 0);

    public bool IsWon =>
        Vote.Needs switch
        {
            HallMajority.TwoThirds => For > 0 && For >= 2 * Against,
            HallMajority.NoneAgainst => For > 0 && Against == 0,
            _ => For > Against,
        };
}
