using static Apparat.Model.InterventionKind;

namespace Apparat.Simulation;

/// <summary>Deeds while a seat is being filled: whom a maker names, and whom an elector puts up for the vote.</summary>
internal sealed class NominationDeeds(
    CompiledScenario compiled,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    DeedTracker deeds,
    CandidateFinder candidates,
    Situation scene
)
{
    /// <summary>Who does a deed now; -1 if its office is empty.</summary>
    public int ActorOf(Intervention deed) => deed.Maker is { } maker ? officers.ActorOf(maker.Index) : deed.Person.Index;

    /// <summary>The person whom a deed has a maker name, once candidates were found; null if the model chooses.</summary>
    public PersonId? NamedBy(int maker, OrganId organ)
    {
        foreach (var booked in deeds.InForce)
        {
            if (booked is not { Deed: { Kind: Appoints } deed, Occasions: 0 } || deed.Body != organ || ActorOf(deed) != maker)
                continue;
            if (candidates.MayStand(deed.Other.Index, organ.Index))
            {
                booked.Applied();
                return deed.Other;
            }
            booked.Hinder(Obstacle.NotEligible);
        }
        foreach (var booked in deeds.InForce)
        {
            if (booked.Deed.Person.Index == maker && Supporter(booked, organ) is { } supporter)
                return supporter;
        }
        return null;
    }

    /// <summary>Adds a supporter of each elector who places supporters to the candidates that were found.</summary>
    public void Nominate(OrganId? electors, OrganId organ)
    {
        foreach (var booked in deeds.InForce)
        {
            if (
                booked.Deed.Kind == PlacesSupporters
                && MayNominate(booked.Deed.Person, electors)
                && Supporter(booked, organ) is { } supporter
            )
                candidates.Nominate(supporter, organ.Index);
        }
    }

    /// <summary>Whether a head has a voice among electors. Delegates speak for the head they follow.</summary>
    public bool MayNominate(PersonId head, OrganId? electors) =>
        electors is { } body && scene.IsActive(head) && (compiled.Organs[body.Index].Counted || scene.Belongs(head, body));

    // The most loyal supporter who may stand.
    private PersonId? Supporter(TrackedDeed booked, OrganId organ)
    {
        var head = compiled.HeadNumber(booked.Deed.Person);
        if (booked.Deed.Kind != PlacesSupporters || head < 0 || (booked.Deed.Body ?? organ) != organ)
            return null;
        var (best, most) = (-1, 0.0);
        for (var slot = 0; slot < candidates.PoolSize; slot++)
        {
            var person = candidates.AtTable(slot);
            if (person < 0 || loyalties.LoyaltyTo(person, head) is var tie && tie <= most)
                continue;
            if (person != booked.Deed.Person.Index && loyalties.PatronOf(person) == head && candidates.MayStand(person, organ.Index))
                (best, most) = (person, tie);
        }
        if (best < 0)
            return null;
        booked.Applied();
        return new PersonId(best);
    }
}
