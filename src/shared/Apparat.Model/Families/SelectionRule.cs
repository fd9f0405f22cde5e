namespace Apparat.Model;

/// <summary>How the seats of an organ are filled.</summary>
public abstract record SelectionRule : Rule
{
    /// <summary>The organs whose seats it fills.</summary>
    public abstract ImmutableArray<OrganId> Fills { get; }

    /// <inheritdoc/>
    public override IEnumerable<(string Matter, OrganId? About)> Matters =>
        Fills.Select(f => (OnlyVacancies ? "Vacancy" : "Fill", (OrganId?)f));

    /// <summary>The organ that must meet before a seat can be filled; null if seats are filled as they fall vacant.</summary>
    public virtual OrganId? Electors => null;

    /// <summary>True if those sitting are asked to be kept, one by one, when a term ends; false if seats are simply filled again.</summary>
    public virtual bool ConfirmsSitting => false;

    /// <summary>True if it only fills seats that fall vacant between renewals.</summary>
    public virtual bool OnlyVacancies => false;

    /// <summary>True if each member of the choosing body fills an equal part of the seats alone, as leaders of delegations do.</summary>
    public virtual bool EachFillsAPart => false;

    /// <summary>The organ whose holders take a seat by holding theirs; null if seats are filled by choice.</summary>
    public virtual OrganId? ByVirtueOf => null;

    /// <summary>The organ whose members take a seat in their turn, without anybody's choice; null if there is no such line.</summary>
    public virtual OrganId? InLineFrom => null;

    /// <inheritdoc/>
    public override string? Unplayed(Circumstances now, Rule head)
    {
        ArgumentNullException.ThrowIfNull(now);
        return base.Unplayed(now, head)
            ?? now.NoSeats(Fills)
            ?? ((ByVirtueOf ?? InLineFrom) is { } source ? now.NoSeats(source) : null)
            ?? now.FilledOtherwise(this);
    }
}
