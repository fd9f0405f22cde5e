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

    private readonly int _firstClass = compiled.People + compiled.Cadres;
    private readonly double[] _voices = new double[gathering.Voters.Most];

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
        var weights = gathering.Voters.Weights;
        var voices = _voices.AsSpan(0, voters.Length);
        var all = 0.0;
        for (var v = 0; v < voices.Length; v++)
        {
            var speaker = SpeakerFor(voters[v]);
            voices[v] = speaker.IsNone ? 0 : weights[v] * population.TraitOf(speaker.Index, Trait.Prestige);
            all += voices[v];
        }
        var at = draws.Chance.Unit(Mover, compiled.Organs[body].Key, clock.Moment, (ulong)index) * all;
        for (var v = 0; v < voices.Length; v++)
        {
            at -= voices[v];
            if (at < 0)
                return PatronPresent(SpeakerFor(voters[v]));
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

    // Members speak for themselves. The head whom a class of delegates follows speaks for it.
    private PersonId SpeakerFor(PersonId voter) => voter.Index < _firstClass ? voter : HeadFollowedBy(voter);

    private PersonId HeadFollowedBy(PersonId delegates) =>
        loyalties.PatronOf(delegates.Index) is >= 0 and var head && population.IsActive(compiled.Heads[head].Index)
            ? compiled.Heads[head]
            : PersonId.None;
}
