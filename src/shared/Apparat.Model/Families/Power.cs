namespace Apparat.Model;

/// <summary>Something an organ may do to others.</summary>
public abstract record Power : Rule
{
    /// <summary>Who holds it.</summary>
    public abstract OrganId Holder { get; }

    /// <summary>The organ to which it can add seats; null if it changes the size of none.</summary>
    public virtual OrganId? Resizes => null;

    /// <summary>True if it is used by motions that are put to the vote, and does not work by itself.</summary>
    internal bool OffersMotions => Effect<MotionRight>()?.Propose is not null;

    /// <summary>The decision by which its holder must agree to anyone who is chosen for a seat of an organ; null if it need not.</summary>
    internal Decision? Confirming(OrganId organ) => Effects().OfType<SeatConfirmation>().FirstOrDefault(c => c.Organ == organ)?.By;
}
