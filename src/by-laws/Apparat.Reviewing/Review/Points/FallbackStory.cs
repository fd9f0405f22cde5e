namespace Apparat.Reviewing;

/// <summary>What the linter itself says of a finding: the words of a rule that the table lacks, and the steps in a scenario that was written by hand.</summary>
internal static class FallbackStory
{
    public static PointKind Kind { get; } = new("{finding}", "{why}", "{how to fix}") { Basis = Basis.Words };

    public static Grade GradeOf(ReviewContext rules, Finding finding) =>
        finding.Severity switch
        {
            _ when !rules.Bodies(finding).Exists(rules.HasPower) => Grade.None,
            Severity.Error => Grade.Error,
            Severity.Warning => Grade.Warning,
            _ => Grade.Common,
        };

    /// <summary>They use every figure of the scenario, so they are not for a document, where figures may be guesses.</summary>
    public static IEnumerable<StoryStep> StepsOf(ReviewContext rules, Finding finding) =>
        finding.Story is { } story
            ? story
                .Steps.Select(step => Step(rules, step))
                .Prepend(new(Writing.Capital($"{story.Attackers} can {story.Aim}."), finding.Organs[0], null))
            : finding.Notes.Select(note => new StoryStep(note, finding.Organs[0], finding.Organs[^1]));

    private static StoryStep Step(ReviewContext rules, AttackStep step)
    {
        var day = rules.After(step.Month);
        var power = rules
            .Charter.Graph.Edges.Where(edge => edge.Provision == step.Provision)
            .MinBy(edge => rules[edge.Held].Name != step.Deed);
        var when = day is { } due ? $"By {DateText.MonthOf(due)}" : "In the end";
        var deed = step.WinsSeats ? $"they control {Organ.WithArticle(step.Deed)}" : step.Deed;
        var text = $"{when}, {deed}{(step.Provision is { } under ? $" ({rules.Cite(under)})" : "")}.";
        return power is null ? new(text, null, null, day) : new(text, rules[power.Holder].Name, rules[power.Held].Name, day);
    }
}
