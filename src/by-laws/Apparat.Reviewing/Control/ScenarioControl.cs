namespace Apparat.Reviewing;

/// <summary>The answer of <c>control</c> for a scenario: its chain, and the takeovers that the linter finds in its circles.</summary>
internal static class ScenarioControl
{
    public static ControlAnswer Of(ChainAnswer chain, LintResult found, Charter charter)
    {
        var routes = found
            .Findings.Where(finding => finding.Rule.Id is "CAP001" or "CAP002" && !finding.IsQuestion)
            .OrderByDescending(finding => finding.Severity)
            .Select(finding => finding.Story)
            .OfType<AttackStory>()
            .Select(story => RouteOf(story, chain))
            .DistinctBy(route => route.Text)
            .ToList();
        var headline = routes is [var first, ..]
            ? first.Text
            : "In a scenario, Apparat works out routes only round a circle of elections and appointments. For other weak points, use \"apparat lint\".";
        var guessed = charter.Organs.Where(organ => !organ.Assumed.IsEmpty).Select(organ => organ.NameInText).ToList();
        return new(headline, [])
        {
            Chain = chain,
            Routes = [.. routes],
            Assumed =
                routes is [] || guessed is []
                    ? []
                    : [$"The sizes, terms or meetings that the draft marks as assumed are right for {Writing.List(guessed)}."],
        };
    }

    private static IEnumerable<Excerpt> ClausesOf(AttackStory story, int month) =>
        story
            .Steps.Where(step => step.Month == month)
            .Select(step => step.Provision)
            .OfType<string>()
            .Select(id => new Excerpt(id, $"clause {id}", ""));

    private static ControlRoute RouteOf(AttackStory story, ChainAnswer chain)
    {
        var uncited = story with { Steps = [.. story.Steps.Select(step => step with { Provision = null })] };
        var steps = uncited
            .Stages.Select(stage => new ControlStep(stage.Text.TrimEnd('.'), [.. ClausesOf(story, stage.First.Month)], [])
            {
                Day = story.Day(stage.First)?.DayNumber - story.From?.DayNumber,
            })
            .ToList();
        steps[^1] = steps[^1] with { Conditions = [story.Stops] };
        var by = story.Attackers.EndsWith($" {chain.Bodies[0]}", StringComparison.Ordinal) ? ControlGroup.Directors : ControlGroup.Office;
        return new(by, story.People.AtMeans, steps[^1].Day, IsWarning: true, story.Claim, [.. steps]);
    }
}
