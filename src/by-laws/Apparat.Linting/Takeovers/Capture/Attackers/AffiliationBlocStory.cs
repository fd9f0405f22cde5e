namespace Apparat.Linting;

/// <summary>Members with one employer, family or region who vote alike.</summary>
internal static class AffiliationBlocStory
{
    /// <summary>How many they must be; the proxies they might gather besides are another story.</summary>
    public static People People(LintContext charter, OrganId members, Majority majority) =>
        MemberMeeting.Range(charter, members, majority, m => (m with { Proxies = 0 }).Dispersed);

    /// <summary>Their story in an election of a body; null if even all who turn up are not enough, or seats do not come free.</summary>
    public static AttackStory? Of(LintContext charter, OrganId members, Majority majority)
    {
        var people = People(charter, members, majority);
        // Where so few turn up that there is no quorum, more than those must come.
        if (people.AtMeans is not { } needed || needed > charter.UsuallyPresent(members))
            return null;
        var timeline = new CaptureTimeline(charter, [charter.Voting(members, majority, 0)]);
        if (timeline.Steps.IsEmpty)
            return null;
        var (there, body) = (charter.UsuallyPresent(members), charter.Name(members));
        return new AttackStory(
            charter.ByShares(members)
                ? $"Holders of {people.Text} votes with one employer, of the {there} usually cast in {body},"
                : $"{people.Text} {(people.AtMeans == 1 ? "member" : "members")} with one employer, of the {there} who usually come to meetings of {body},",
            people,
            timeline.Aim,
            timeline.Steps,
            [.. CaptureReversalWording.By(charter, timeline.Held)],
            charter.From
        );
    }
}
