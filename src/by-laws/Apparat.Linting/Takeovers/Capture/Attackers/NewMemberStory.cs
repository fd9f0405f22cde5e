namespace Apparat.Linting;

/// <summary>People from outside who join a body of members, wait as long as they must, and outvote those who usually turn up.</summary>
internal static class NewMemberStory
{
    /// <summary>Their story; null if no number of them is enough, or the members elect nobody.</summary>
    /// <param name="members">The body they join.</param>
    /// <param name="friends">True if the body that admits members is on their side.</param>
    public static AttackStory? Of(LintContext charter, OrganId members, bool friends = false)
    {
        if (ProportionalElection.EasiestFor(charter, members) is not { } easiest)
            return null;
        // What proxies add is the story of ProxyHolder.
        var people = MemberMeeting.Range(charter, members, easiest, m => (m with { Proxies = 0 }).Joiners);
        if (people.AtMeans is null)
            return null;
        var wait = charter.NormsOn<WaitingNorm>(members).FirstOrDefault(w => w.Norm.Members == members);
        var admits = charter.NormsOn<AdmissionNorm>(members).FirstOrDefault(a => a.Norm.Members == members);
        var fee = charter.NormsOn<FeeNorm>(members).FirstOrDefault(f => f.Norm.Members == members);
        var voting = wait.Norm is null ? 0 : (wait.Norm.Wait.Days + 29) / 30;
        var timeline = new CaptureTimeline(charter, [charter.Voting(members, easiest, voting)]);
        // They vote, and somebody else has to agree before it counts.
        if (timeline.Steps.IsEmpty)
            return null;
        var checks = CaptureReversalWording.By(charter, timeline.Held).ToList();
        if (admits.Norm is not null && !friends)
            checks.Insert(0, $"{charter.Name(admits.Norm.By)} need not admit them (clause {admits.Name})");
        if (fee.Norm is not null)
            checks.Add(Invariant($"a fee of {fee.Norm.Amount} each, {(long)fee.Norm.Amount * people.AtMeans} in all (clause {fee.Name})"));
        if (voting > 0)
            checks.Add($"until {When(charter, voting)} the others can change the rules");
        return new AttackStory(
            $"{people.Text} {(people.AtMeans == 1 ? "person who joins" : "people who join")} {charter.Name(members)}{(friends && admits.Norm is not null ? $" at the wish of {charter.Name(admits.Norm.By)}" : "")}",
            people,
            timeline.Aim,
            [new AttackStep(0, "they join", admits.Name), new AttackStep(voting, "they vote", wait.Name), .. timeline.Steps],
            [.. checks],
            charter.From
        );
    }

    private static string When(LintContext charter, int month) =>
        charter.From is { } day ? Invariant($"{day.AddMonths(month):MMMM yyyy}") : Invariant($"month {month}");
}
