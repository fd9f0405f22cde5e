namespace Apparat.Model.Effects;

/// <summary>How all open seats are filled at once, where they are not chosen one by one.</summary>
public abstract record SeatFilling : IEffect
{
    /// <summary>Fills the open seats.</summary>
    public abstract void Fill(Ballot ballot);
}

/// <summary>Branches send delegates, who follow their branch's leader as often as the provision is followed.</summary>
internal sealed record FillingByDelegates(OrganId Leaders, OrganId Body, Provision By, bool ByLot) : SeatFilling
{
    public override void Fill(Ballot ballot) => ballot.Delegate(Leaders, Body, By, ByLot);
}

/// <summary>The holder of an office takes the first open seat.</summary>
internal sealed record FillingExOfficio(OrganId Office) : SeatFilling
{
    public override void Fill(Ballot ballot)
    {
        if (ballot.Open is [var seat, ..])
            ballot.Take(seat, ballot.Senior(Office, seat));
    }
}

/// <summary>A filling that the word works out itself.</summary>
public sealed record CustomFilling(Action<Ballot> FillSeats) : SeatFilling
{
    /// <inheritdoc/>
    public override void Fill(Ballot ballot) => FillSeats(ballot);
}
