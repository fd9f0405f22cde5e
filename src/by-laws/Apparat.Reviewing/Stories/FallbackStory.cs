using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a finding that has none of its own: the linter's words, and the advice from the page of its rule.</summary>
internal static class FallbackStory
{
    public static Concern? Of(ReviewContext rules, Finding finding)
    {
        var bodies = rules.Bodies(finding);
        if (!bodies.Exists(rules.HasPower))
            return null;
        if (finding.Severity == Severity.Note)
            return Concern.Common(bodies[0], finding.Message) with { RestsOn = QuotationPurpose.Words };
        // The linter uses every figure of the scenario, and those of a document may be guesses.
        var (story, notes) = rules.IsDocument ? (null, []) : (finding.Story, finding.Notes);
        return new(bodies[0], finding.Severity, finding.Message)
        {
            Steps = story is not null
                ? [rules.Step($"{story.Attackers} can {story.Aim}.", bodies[0], null), .. story.Steps.Select(s => Step(rules, s))]
                : [rules.Step(string.Join(' ', notes.Prepend(RulePage.Of(finding.Rule).Why)), bodies[0], bodies[^1])],
            Causes = [.. finding.Evidence.Where(e => e.Clause is not null).Select(e => e.Name)],
            RestsOn = QuotationPurpose.Words,
            Safeguards = rules.Checks(bodies[0]),
            Advice = RulePage.Of(finding.Rule).Section("How to fix"),
            Counts = [.. bodies],
        };
    }

    private static StoryStep Step(ReviewContext rules, AttackStep step)
    {
        var day = rules.After(step.Month)!.Value;
        var power = rules
            .Charter.Graph.Edges.Where(e => e.Provision == step.Provision)
            .OrderBy(e => rules[e.Held].Name != step.Deed)
            .FirstOrDefault();
        var deed = step.WinsSeats ? $"they control {Organ.WithArticle(step.Deed)}" : step.Deed;
        return rules.Step(
            $"By {DateText.MonthOf(day)}, {deed}{(step.Provision is { } under ? $" ({rules.Cite(under)})" : "")}.",
            power?.Holder,
            power?.Held,
            day
        );
    }
}
