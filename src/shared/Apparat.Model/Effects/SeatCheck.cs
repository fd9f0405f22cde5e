namespace Apparat.Model.Effects;

/// <summary>What can still keep a chosen person from the seat.</summary>
public abstract record SeatCheck : IEffect
{
    /// <summary>Whether the person may sit down.</summary>
    public abstract bool Lets(Ballot ballot, Seat seat, PersonId chosen);
}

/// <summary>Another body must agree. If days are given, it is asked only when it meets within them.</summary>
internal sealed record SeatConsent(Tail Qualifier, Decision By, int? Days) : SeatCheck
{
    public override bool Lets(Ballot ballot, Seat seat, PersonId chosen) =>
        !ballot.Decides(Qualifier, seat) || (Days is { } days && !ballot.MeetsWithin(By.Body, days)) || ballot.Agrees(By, seat, chosen);
}

/// <summary>A check that the word works out itself.</summary>
public sealed record CustomCheck(Func<Ballot, Seat, PersonId, bool> Check) : SeatCheck
{
    /// <inheritdoc/>
    public override bool Lets(Ballot ballot, Seat seat, PersonId chosen) => Check(ballot, seat, chosen);
}
