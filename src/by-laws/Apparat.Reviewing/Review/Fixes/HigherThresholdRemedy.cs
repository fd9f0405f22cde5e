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

    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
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

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP001"
                when point.Rules.Members is null
                    && point.Rule.Decider is not null
                    && BareMajorityThreshold.Includes(point.Rule.By(point.Body).Majority)
                    && point.Higher is { } higher => point.With(
                $"Giving anybody a seat or a vote on {point.The} requires the votes of {higher.Words} of all its voting members. This does not apply to anybody who is elected by another body.",
                higher.Threshold
            ),
            "CAP005" when point.Higher is { } higher => point.With(
                $"Adding seats to {point.The} requires {higher.Words} of the votes cast.",
                higher.Threshold with
                {
                    Base = default,
                }
            ),
            "CAP007" when point.Rules.Members is null => HarderAmending(point),
            "CAP012" => AmendingByTwoThirds(point),
            "CAP016" => RemovalForCause(point),
            "MTG001" => point.With(
                $"A motion to {(point.Rule is Amends ? "amend these rules" : "remove somebody from office")} is carried by two thirds of the votes cast.",
                FixContext.TwoThirds
            ),
            "MTG008" => point.With(
                $"{point.The} may decide without a meeting only if all its members agree.",
                new Threshold(Threshold.Kind.Unanimity)
            ),
            _ => null,
        };

    // Where a thin meeting can amend by a high share, even two thirds of all members take more votes.
    private static ProposedFix? HarderAmending(FixContext point) =>
        (BareMajorityThreshold.Includes(point.Rule.By(point.Body).Majority) ? point.Higher : HigherMajority.Than(Majority.Simple, null))
            is { } higher
            ? point.With($"An amendment also requires the votes of {higher.Words} of all members of {point.The}.", higher.Threshold)
            : null;

    private static ProposedFix AmendingByTwoThirds(FixContext point)
    {
        var raised = DecisionTails.With(point.Rule, FixContext.TwoThirds with { Base = point.Rule.TailOf<Threshold>()?.Base ?? default });
        return new(
            $"An amendment by {point.The} requires {QuantityWording.InMotion(raised.By(point.Body).Majority)}.",
            (point.Cause, raised)
        );
    }

    private static ProposedFix RemovalForCause(FixContext point)
    {
        var (higher, votes) = point.Rules.AreMembers(point.Body)
            ? (new HigherMajority(FixContext.TwoThirds, "two thirds"), "the votes cast")
            : (point.Higher, "all its voting members");
        Tail[] hurdles = higher is null ? [new Cause()] : [higher.Threshold, new Cause()];
        var removals = point.Provisions.Union(point.Finding.Evidence.Select(one => one.Name));
        return new(
            $"{point.The} may {FixContext.VerbOf(point.Rule)} {(point.Rules.AreMembers(point.Body) ? "a member" : "one of its own members")} only for a stated reason{(higher is null ? "" : $", and only by {higher.Words} of {votes}")}.",
            [.. removals.Select(removal => ((string?)removal, DecisionTails.With(point.Rules.Rule(removal), hurdles)))]
        );
    }

    private static double Share(Majority majority) => (double)majority.Numerator / majority.Denominator;
}
