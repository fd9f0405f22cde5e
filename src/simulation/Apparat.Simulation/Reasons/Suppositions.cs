namespace Apparat.Simulation;

/// <summary>Changes one thing in a run for a moment. Each method returns what restores it to the last bit.</summary>
internal sealed class Suppositions(SimulationState state)
{
    public static Action Value<T>(T[] values, int at, T value)
    {
        (var old, values[at]) = (values[at], value);
        return () => values[at] = old;
    }

    public Action NoLoyalty(PersonId from, int head) => Tie(from, head, (0, state.Loyalties.HostilityTo(from.Index, head)));

    public Action NoGrudge(PersonId from, int head) => Tie(from, head, (state.Loyalties.Unfaded(from.Index)[head], 0));

    public Action Trait(PersonId person, Trait trait, double value)
    {
        var old = state.Population.TraitOf(person.Index, trait);
        state.Population.SetTrait(person.Index, trait, value);
        return () => state.Population.SetTrait(person.Index, trait, old);
    }

    public Action LyingLow(int contender, bool liesLow)
    {
        var old = state.Submissions.LyingLow;
        state.Submissions.LyingLow = liesLow ? old | (1u << contender) : old & ~(1u << contender);
        return () => state.Submissions.LyingLow = old;
    }

    /// <summary>A contender seems to have this share of the decisive body, and always to have had it.</summary>
    public Action Following(int contender, double share) =>
        Suspect.All(
            Enumerable
                .Range(0, state.Clock.Turn + 1)
                .Select<int, Func<Action>>(turn =>
                    () => Value(state.Followings.Following, (turn * state.Compiled.HeadCount) + contender, share)
                )
                .Append(() => Value(state.Blocs.Believed, contender, share))
        );

    public Action Offences(int head, int count)
    {
        var old = state.Sanctions.Offences(head);
        state.Sanctions.SetOffences(head, count);
        return () => state.Sanctions.SetOffences(head, old);
    }

    /// <summary>Copies of these deeds are in force, so that the deeds themselves count no trial as an occasion.</summary>
    public Action Deeds(IEnumerable<TrackedDeed> inForce)
    {
        var old = state.Deeds.InForce.ToArray();
        state.Deeds.PutInForce([.. inForce.Select(deed => deed.Copy())]);
        return () => state.Deeds.PutInForce(old);
    }

    private Action Tie(PersonId from, int head, (double Unfaded, double Hostility) tie)
    {
        var old = state.Loyalties.Exchange(from.Index, head, tie);
        return () => state.Loyalties.Exchange(from.Index, head, old);
    }
}
