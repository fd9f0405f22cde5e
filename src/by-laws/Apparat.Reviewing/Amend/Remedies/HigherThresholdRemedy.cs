using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Raises what carries a vote: to two thirds, to three quarters, to a majority of all.</summary>
internal sealed class HigherThresholdRemedy : RemedyProposer
{
    private static readonly Threshold[] Steps =
    [
        new(Threshold.Kind.TwoThirds),
        new(Threshold.Kind.ThreeQuarters),
        new(Threshold.Kind.Majority, Threshold.Of.OfAllMembers),
    ];

    public override IEnumerable<string> For(RemedyContext draft) =>
        from s in draft.Sentences
        let actor = s.Rule is SelectionRule e ? e.Electors : (s.Rule as Power)?.Holder
        where actor is not null
        let now = s.Rule.By(actor.Value).Majority
        from step in Steps
        let then = step.Shape(s.Rule.By(actor.Value)).Majority
        let size = draft.Charter.SizeOf(actor.Value)
        // Two thirds of six are the same four as a majority.
        where (Share(then) > Share(now) && then.Needed(size) > now.Needed(size)) || (Share(then) == Share(now) && then.Base > now.Base)
        from change in draft.WithTail(s.Name, s.Rule, step)
        select change;

    private static double Share(Majority majority) => (double)majority.Numerator / majority.Denominator;
}
