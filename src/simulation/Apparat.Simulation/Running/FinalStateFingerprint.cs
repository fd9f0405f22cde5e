using System.Numerics;

namespace Apparat.Simulation;

/// <summary>
/// Ties and leanings, and the esteem, positions and grudges of those who hold seats. Many change together, so that a fingerprint holds the events
/// in order and this once, at its end.
/// </summary>
internal static class FinalStateFingerprint
{
    /// <summary>One number that would be another if any of them were. Looking at a run does not change it, nor does the order of a file.</summary>
    public static ulong Of(SimulationState state)
    {
        var sum = 0UL;
        var tiedTo = state.Loyalties.TiedTo[..(state.Compiled.People + state.Compiled.Cadres)];
        for (var person = 0; person < tiedTo.Length; person++)
        {
            for (var ties = tiedTo[person]; ties != 0; ties &= ties - 1)
            {
                var h = BitOperations.TrailingZeroCount(ties);
                sum += Number(state.Compiled.PersonKey[person] - KeyOf(state, h), state.Loyalties.Unfaded(person)[h]);
            }
        }
        foreach (var person in state.TieBook.Seated)
            sum += OfHolder(state, person);
        for (var branch = 0; branch < state.Membership.BranchMembers.Length; branch++)
        {
            var key = state.Compiled.Scenario.Cast.Branches[branch].Key;
            sum += Number(key, state.Membership.BranchMembers[branch]);
            for (var h = 0; h < state.Compiled.HeadCount; h++)
                sum += Number(key - KeyOf(state, h), state.Membership.Leaning[(branch * state.Compiled.HeadCount) + h]);
        }
        return sum;
    }

    private static ulong OfHolder(SimulationState state, int person)
    {
        var key = ~state.Compiled.PersonKey[person];
        var sum = Number(key, state.Population.TraitOf(person, Trait.Prestige));
        var positions = state.Population.PositionsOf(person);
        for (var issue = 0; issue < positions.Length; issue++)
            sum += Number(key + (2 * (ulong)(issue + 1)), positions[issue]);
        for (var h = 0; h < state.Compiled.HeadCount; h++)
            sum += Number(key - KeyOf(state, h), state.Loyalties.HostilityTo(person, h));
        return sum;
    }

    private static ulong KeyOf(SimulationState state, int head) => state.Compiled.PersonKey[state.Compiled.Heads[head].Index];

    private static ulong Number(ulong key, double value) => FingerprintBuilder.InNoOrder(key, value);
}
