namespace Apparat.Reviewing;

/// <summary>Puts the findings of proofreading into a review. Those of one rule make one weak point, so that they do not crowd out the rest.</summary>
internal static class SlipWriter
{
    public static IEnumerable<WeakPoint> Of(IEnumerable<Finding> findings) =>
        findings.GroupBy(f => f.Rule).Select(same => Of(same.Key, [.. same]));

    private static WeakPoint Of(LintRule rule, List<Finding> findings)
    {
        var advice = RulePage.Of(rule).Section("How to fix");
        return new()
        {
            Key = $"{rule.Id}:Document",
            Rule = rule.Id,
            Severity = rule.Severity,
            Effect = findings[0].Sentence,
            Statement = Writing.Capital(rule.Title) + (findings.Count > 1 ? $" ({findings.Count} places)" : ""),
            Steps = [.. findings.Select(f => new StoryStep(f.Sentence, Actor: null, Target: null))],
            Clauses =
            [
                .. findings
                    .SelectMany(f => f.Evidence)
                    .Select(e => new QuotedClause(e.Clause!.Value.Text, e.Name, e.Text, IsVerbatim: true))
                    .Distinct(),
            ],
            Fix = FirstSentence(advice),
            Advice = advice,
            Findings = [.. findings],
            Gravity = TopPoints.GravityOf(rule.Severity),
        };
    }

    private static string FirstSentence(string text) =>
        text.IndexOf(". ", StringComparison.Ordinal) is > 0 and var end ? text[..(end + 1)] : text;
}
