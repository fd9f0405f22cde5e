namespace Apparat.Simulation;

/// <summary>Who gets to move a motion in a body.</summary>
internal sealed class MoverSelector(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    ProvisionCompliance compliance,
    Population population,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    AssembledVoters gathering
)
{
    private static readonly Purpose Mover = Purpose.Of("mover");

    /// <summary>The holder of a body's agenda, if they decide this item of it; else nobody.</summary>
    public PersonId Holder(int body, int index)
    {
        foreach (var influence in compiled.Holds(Hold.Agenda, body))
        {
            if (compiled.Rules[influence.Rule].Power is not { Agenda: not null })
                continue;
            var holder = officers.ActorOf(influence.From);
            if (
                holder >= 0
                && population.IsActive(holder)
                && compliance.Decides(influence.Provision, Key.Mix(compiled.Organs[body].Key, (ulong)index))
            )
                return new PersonId(holder);
        }
        return PersonId.None;
    }

    /// <summary>Who sets what a body discusses: the holder of its agenda as far as their share goes, else a member by esteem.</summary>
    public PersonId Setter(int body, int index)
    {
        if (Holder(body, index) is { IsNone: false } holder)
            return holder;
        var voters = gathering.Gather(body);
        var all = 0.0;
        for (var v = 0; v < voters.Length; v++)
            all += Voice(v, out _);
        var at = draws.Chance.Unit(Mover, compiled.Organs[body].Key, clock.Moment, (ulong)index) * all;
        for (var v = 0; v < voters.Length; v++)
        {
            at -= Voice(v, out var speaker);
            if (at < 0)
                return PatronPresent(speaker);
        }
        return PersonId.None;
    }

    // A client leaves the floor to their patron, unless they have come to resent the patron more than they owe.
    private PersonId PatronPresent(PersonId speaker) =>
        draws[compiled.Scenario.Constants.LeadersMove] > 0
        && loyalties.PatronOf(speaker.Index) is >= 0 and var head
        && loyalties.LeaningTo(speaker.Index, head) > 0
        && gathering.Voters.PlaceOf(compiled.Heads[head].Index) >= 0
            ? compiled.Heads[head]
            : speaker;

    // Members speak for themselves, weighted by esteem. The head whom a class of delegates follows speaks for it.
    private double Voice(int voter, out PersonId speaker)
    {
        speaker = gathering.Voters[voter];
        if (speaker.Index >= compiled.People + compiled.Cadres)
        {
            speaker = loyalties.PatronOf(speaker.Index) is >= 0 and var head ? compiled.Heads[head] : PersonId.None;
            if (speaker.IsNone || !population.IsActive(speaker.Index))
                return 0;
        }
        return gathering.Voters.Weights[voter] * population.TraitOf(speaker.Index, Trait.Prestige);
    }
}
