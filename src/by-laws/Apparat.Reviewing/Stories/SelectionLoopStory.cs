using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of bodies that choose one another: once round their longest loop, from its smallest body.</summary>
internal static class SelectionLoopStory
{
    public static Concern? Of(ReviewContext rules, Finding finding)
    {
        var bodies = rules.Bodies(finding);
        var nodes = bodies.Select(b => rules.Charter.Graph[b].Index).ToHashSet();
        var among = rules.Charter.Ordinary.Where(e => e.From != e.To && nodes.Contains(e.From) && nodes.Contains(e.To)).ToList();
        if (rules.Charter.Graph.CirclesOf(among, finding.Circles.Length).MaxBy(c => c.Length)?.Steps is not { } steps)
            return null;
        var first = steps.IndexOf(steps.MinBy(e => rules.Charter.SizeOf(e.Holder))!);
        List<InfluenceEdge> loop = [.. steps[first..], .. steps[..first]];
        var (start, last) = (loop[0].Holder, loop[^1].Held);
        var slate = loop.Find(e => e.Hold == Hold.List);
        // The order of the bodies in a finding changes with other clauses, and the key must not.
        return new(bodies.MinBy(b => b.Index), finding.Severity, $"{LintContext.And([.. bodies.Select(rules.The)])} can choose one another")
        {
            Steps =
            [
                .. loop.Select(e => Step(rules, e)),
                rules.Step(
                    $"The people who decide on {rules.The(start)} now owe their own seats to {rules.The(start)}, and the round can begin again.",
                    last,
                    start
                ),
            ],
            Causes = [.. loop.Select(e => e.Provision)],
            Question = "Does each of them have a say in who sits on the other, with no way around it?",
            Advice = "Let people who do not depend on the winners choose one of these bodies, or name its candidates.",
            Lacks = slate is null ? null : ByLawTopic.Nomination,
            DependsOn = ByLawTopic.Election,
            Counts = [.. loop.Select(e => e.Holder)],
            Fix = slate is null ? null : BallotControlStories.OpenBallot(rules, slate.Held),
        };
    }

    private static StoryStep Step(ReviewContext rules, InfluenceEdge power)
    {
        var (whom, size) = (rules.The(power.Held), rules.Charter.SizeOf(power.Held));
        var seats = rules.Seats(power.Held, size, size);
        return power.Hold == Hold.List
            ? rules.AtElection(
                $"{rules.Winners(power.Holder)} can put only allies on the ballot for {whom}.",
                power.Holder,
                power.Held,
                seats
            )
            : rules.Step(
                $"{rules.Winners(power)} can choose {(size == 1 ? "an ally as" : "allies for")} {whom}.",
                power.Holder,
                power.Held,
                seats: seats
            );
    }
}
