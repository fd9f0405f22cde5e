using System.Collections.Concurrent;

namespace Apparat.Studies;

/// <summary>
/// Knows who was never on a side. A false wording such as "Anna belonged to the Greens" rules out that <see cref="StatedAllegiance"/> in all
/// other words too. Only the plainest verbs count: one who did not lead a group may still have been in it.
/// </summary>
internal sealed class SideComparer(StatementIndex index)
{
    private static readonly HashSet<string> PlainVerbs = WordScanner.Set("belonged supported opposed wrote");

    private readonly ConcurrentDictionary<string, List<(StatedAllegiance Stance, RecordStatement By)>> _ruledOut = [];

    public IEnumerable<ClauseFinding> Compare(TextClause clause)
    {
        var faults = (
            from stance in StatedAllegiance.In(clause)
            // "His book" is too slight a sign of who is meant.
            where stance.Party is not { IsReference: true, IsPossessive: true }
            from never in RuledOut(stance.Thing).Where(r => r.Stance.IsSameAs(stance)).Take(1)
            select new ClauseFinding(Truth.Fails, never.By.Rows, [stance.Party, stance.Thing, .. stance.Links]) { Differs = stance.Party }
        ).ToList();
        // Who "they" are is uncertain, so it must be wrong of them all.
        var isWrongOfAll = clause.Tokens.TrueForAll(t => !t.IsOneOfSeveral || faults.Exists(f => f.Differs == t));
        return faults.Select(f => isWrongOfAll && f.Differs!.IsOneOfSeveral ? f with { Differs = null } : f);
    }

    private List<(StatedAllegiance Stance, RecordStatement By)> RuledOut(SentenceToken thing) =>
        _ruledOut.GetOrAdd(thing.Key, _ => Find(thing));

    private List<(StatedAllegiance, RecordStatement)> Find(SentenceToken thing) =>
        [
            .. from statement in index.With(thing)
            from wording in statement.Wordings
            where !wording.IsTrue && wording.BareWords is [_, var verb, var last] && verb.IsIn(PlainVerbs) && last.Key == thing.Key
            from stance in StatedAllegiance.In(wording.Clause)
            select (stance, statement),
        ];
}
