namespace Apparat.Model;

/// <summary>Something an organ may do to others.</summary>
public abstract partial record Power : Rule
{
    /// <summary>Who holds it.</summary>
    public abstract OrganId Holder { get; }

    /// <summary>The organ to which it can add seats; null if it changes the size of none.</summary>
    public virtual OrganId? Resizes => null;
}
