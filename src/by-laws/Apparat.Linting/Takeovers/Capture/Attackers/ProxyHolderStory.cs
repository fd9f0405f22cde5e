namespace Apparat.Linting;

/// <summary>The story of a person who collects the proxies of absent members, usually the chair.</summary>
internal static class ProxyHolderStory
{
    /// <summary>The story; null if even all proxies are not enough.</summary>
    public static AttackStory? Of(LintContext charter, string provision, OrganId members)
    {
        if (ProportionalElection.EasiestFor(charter, members) is not { } easiest)
            return null;
        var people = MemberMeeting.Range(charter, members, easiest, m => m.Dispersed);
        if (people.AtMeans is not { } n)
            return null;
        var proxies = charter.Meeting(members, easiest).ProxiesFor(n);
        // Where everybody comes there are no proxies to be had.
        if (proxies == 0)
            return null;
        var timeline = new CaptureTimeline(charter, [charter.Voting(members, easiest, 0)]);
        if (timeline.Steps.IsEmpty)
            return null;
        return new AttackStory(
            charter.ByShares(members)
                ? Invariant($"Holders of {people.Text} votes with the proxies for {proxies} more, usually the chair,")
                : Invariant(
                    $"{(n == 1 ? "One person" : $"{people.Text} people")} with the proxies of {proxies} who stay away, usually the chair,"
                ),
            people,
            timeline.Aim,
            [new AttackStep(0, "they are given the proxies", provision), .. timeline.Steps],
            [.. CaptureReversalWording.By(charter, timeline.Held)],
            charter.From
        );
    }
}
