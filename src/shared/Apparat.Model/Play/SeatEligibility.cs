namespace Apparat.Model;

/// <summary>
/// Who may take a seat, and who may keep it when a term ends: the one place that decides. First seats, elections, appointments, lots and
/// confirmations in a run ask it, and so does the search for ways into an office.
/// </summary>
/// <param name="charter">The charter whose seats they are.</param>
internal abstract class SeatEligibility(Charter charter)
{
    private readonly HashSet<(OrganId, OrganId)> _apart =
    [
        .. charter
            .Norms.Select(n => n.Norm)
            .OfType<EligibilityNorm>()
            .Where(n => n.Kind == Eligibility.MayNotHold)
            .Select(n => (n.Organ, n.Other)),
    ];

    /// <summary>Who holds what at the moment of the choice.</summary>
    protected abstract WorldView Now { get; }

    /// <summary>The limits that can keep a person from a seat of an organ, each with the number of its provision.</summary>
    protected abstract ReadOnlySpan<(Qualification Limit, int Provision)> LimitsOn(OrganId organ);

    /// <summary>Whether a limit is asked about this person at all.</summary>
    protected virtual bool Binds(Qualification limit, PersonId person) => true;

    /// <summary>Whether a limit that forbids it is applied this time; written rules are not always followed.</summary>
    protected virtual bool Applies(int provision, PersonId person, OrganId organ) => true;

    /// <summary>Whether a person may be chosen for a seat of an organ.</summary>
    /// <param name="onlyFrom">The organ whose members alone the rule lets be chosen; null if it names none, and then the pool of the organ binds.</param>
    public bool MayTake(PersonId person, OrganId organ, OrganId? onlyFrom = null)
    {
        var seat = charter[organ];
        if (!Now.IsActive(person) || Now.Sits(person, organ) || (seat.PartOf is { } whole && SitsInAnotherPart(person, whole, onlyFrom)))
            return false;
        if (onlyFrom is { } from ? !Now.Belongs(person, from) : seat.Closed && !IsInPool(person, seat))
            return false;
        foreach (var (limit, provision) in LimitsOn(organ))
        {
            if (Binds(limit, person) && !limit.MayTake(Now, person, organ) && Applies(provision, person, organ))
                return false;
        }
        return true;
    }

    /// <summary>Whether a person who sits in an organ may be confirmed or elected again when the term ends.</summary>
    /// <remarks>Those who had to give up the seat from which they were chosen have not lost it.</remarks>
    /// <param name="onlyFrom">The organ whose members alone the rule lets be chosen; null if it names none, and then the pool of the organ binds.</param>
    public bool MayKeep(PersonId person, OrganId organ, OrganId? onlyFrom = null)
    {
        var seat = charter[organ];
        if (
            onlyFrom is { } from
                ? !Now.Belongs(person, from) && !AreApart(organ, from)
                : seat.Closed && !IsInPool(person, seat) && !RoseFromPool(seat)
        )
            return false;
        foreach (var (limit, provision) in LimitsOn(organ))
        {
            if (Binds(limit, person) && limit.MayKeep?.Invoke(Now, person, organ) == false && Applies(provision, person, organ))
                return false;
        }
        return true;
    }

    // One person has one seat in a body. A rule that chooses from another part of it moves them over.
    private bool SitsInAnotherPart(PersonId person, OrganId whole, OrganId? onlyFrom) =>
        !(onlyFrom is { } from && (from == whole || charter[from].PartOf == whole)) && Now.Sits(person, whole);

    private bool IsInPool(PersonId person, Organ organ)
    {
        foreach (var pool in organ.Pool)
        {
            if (Now.Belongs(person, pool))
                return true;
        }
        return false;
    }

    private bool RoseFromPool(Organ organ)
    {
        foreach (var pool in organ.Pool)
        {
            if (AreApart(organ.Id, pool))
                return true;
        }
        return organ.Pool.IsEmpty;
    }

    private bool AreApart(OrganId one, OrganId other) => _apart.Contains((one, other));
}
