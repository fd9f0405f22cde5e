namespace Apparat.Vocabulary;

/// <summary>
/// A contender who first loses a post by a vote, but keeps the seat in the top body, lies low for a time: they move nothing, take no side
/// and join no alliance. Nobody attacks them meanwhile. The truce does not hold while the strongest leader has a majority of their own in
/// the top body.
/// </summary>
[Sentence("the beaten submit", Example = "the beaten submit")]
internal sealed record Submission : DefeatRule
{
    /// <summary>Three real leaders were quiet for about 4, 15 and 28 months: see docs/model/mechanisms.md.</summary>
    public Parameter Months { get; init; } =
        new("submission", new Uniform(6, 24), "months", "how long a contender lies low after the first loss of a post", "beaten-leaders");

    public override double MonthsOfSubmission(Situation now) => now[Months];
}
