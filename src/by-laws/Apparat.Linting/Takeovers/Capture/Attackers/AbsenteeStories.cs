namespace Apparat.Linting;

/// <summary>Stories of members who stay away, so that a meeting misses its quorum or is called again with a lower one.</summary>
internal static class AbsenteeStories
{
    /// <summary>Those who stop every meeting; null if their absence stops none.</summary>
    public static AttackStory? Stopping(LintContext charter, string provision, QuorumNorm first)
    {
        var body = first.Body;
        var people = MemberMeeting.Range(charter, body, Majority.Simple, m => m.Absentees);
        if (people.AtMeans is null)
            return null;
        var again = charter.NormsOn<QuorumNorm>(body).FirstOrDefault(q => q.Norm.Adjourned && q.Norm.Body == body);
        var isLower = again.Norm is { } second && second.Least.In(charter.SizeOf(second.Of)) < first.Least.In(charter.SizeOf(first.Of));
        return new AttackStory(
            Who(charter, people, body),
            people,
            "keep it from deciding",
            [new AttackStep(0, "they stay away", provision)],
            isLower ? [$"the next meeting needs fewer people (clause {again.Name})"] : [],
            charter.From
        );
    }

    private static string Who(LintContext charter, People people, OrganId body) =>
        charter.ByShares(body)
            ? $"Holders of {people.Text} of the votes usually cast in {charter.Name(body)}"
            : $"{people.Text} of those who come to {charter.Name(body)}";

    /// <summary>Those who have the first meeting fail and carry the second; null if their absence stops none.</summary>
    public static AttackStory? Returning(LintContext charter, string? first, string second, OrganId body)
    {
        var people = MemberMeeting.Range(charter, body, Majority.Simple, m => m.Absentees);
        if (first is null || people.AtMeans is not { } n)
            return null;
        return new AttackStory(
            Who(charter, people, body),
            people,
            "decide alone",
            [
                new AttackStep(0, "they stay away and the meeting fails", first),
                new AttackStep(0, Invariant($"they come to the next one, and fewer than {n} others do"), second),
            ],
            [Invariant($"{n} others who come again")],
            charter.From
        );
    }
}
