namespace Apparat.ByLaws;

/// <summary>Format 1 of a meeting's file kept the result of a vote, its rules and its quorum only as sentences.</summary>
internal static class FirstMeetingFormat
{
    public const string Number = "1";

    private const string BeforeQuorum = "quorum ";

    public static MeetingRecord Upgrade(MeetingRecord meeting)
    {
        var counted = meeting.Votes.Where(vote => vote.Recorded is { Rule: not "" }).ToList();
        // Of two rules for the same thing, the later is a correction of the earlier.
        var rules = counted.SelectMany(RulesOf).Reverse().DistinctBy(rule => rule.Id);
        return meeting.WithEachVote((item, number) => Upgrade(item[number])) with
        {
            RulesOfTheDay = meeting.RulesOfTheDay.Rules is [] ? new(null, [.. rules]) : meeting.RulesOfTheDay,
            // People may have come and gone, but another number of members is more likely a correction.
            CountedWith = meeting.Attendance with
            {
                Members = counted.LastOrDefault()?.Attendance.Members ?? meeting.Attendance.Members,
            },
        };
    }

    private static ItemVote Upgrade(ItemVote vote)
    {
        if (vote.Recorded is not { Sentences: { } sentences } recorded)
            return vote;
        // On a motion, "tied" only said that nobody gave a casting vote.
        if (vote is { Declared: "tied", For: not null })
            vote = vote with { Declared = null, CastingVote = vote.CastingVote ?? ItemVote.NoCastingVote };
        var quorum = ItemReader.Match(sentences, @" ?\b(?<which>A|No) quorum was present( \([^[]*\))?\.$");
        return vote with
        {
            Recorded = recorded with
            {
                Sentences = quorum.Success ? sentences[..quorum.Index] : sentences,
                HadQuorum = quorum.Success ? quorum.Groups["which"].Value == "A" : null,
                Proposed = vote.IsDeclared ? null : VerdictIn(recorded.Result),
                Decision = vote.Decision,
                IsProvisional = recorded.Marks.Length > 0,
            },
        };
    }

    private static CountVerdict VerdictIn(string result) =>
        result.Split(' ') switch
        {
            ["No", "quorum"] => CountVerdict.NoQuorum,
            ["Nobody", "elected"] => CountVerdict.NobodyElected,
            [.., "elected"] => CountVerdict.Elected,
            ["Carried", ..] => CountVerdict.Carried,
            ["Lost", ..] => CountVerdict.Lost,
            _ => CountVerdict.Tied,
        };

    // "two thirds of the votes cast; quorum 10 members", read in "clause 6 and clause 3".
    private static IEnumerable<KeptRule> RulesOf(ItemVote vote)
    {
        var (recorded, decision) = (vote.Recorded!, vote.Decision ?? RuleIds.Ordinary);
        var at = recorded.Rule.LastIndexOf(BeforeQuorum, StringComparison.Ordinal);
        if (at < 0)
            yield break;
        var (ofMajority, ofQuorum) = recorded.Clauses.Split(" and ") is [var first, var second] ? (first, second) : ("", "");
        if (at > 0)
            yield return new(decision, recorded.Rule[..at].TrimEnd(' ', ';'), ofMajority, IsConfirmed("majority"), IsUsed: true);
        var id = decision is RuleIds.Ordinary or RuleIds.Elect ? RuleIds.Quorum : RuleIds.QuorumOf(decision);
        yield return new(id, recorded.Rule[(at + BeforeQuorum.Length)..], ofQuorum, IsConfirmed("quorum"), IsUsed: true);

        bool IsConfirmed(string rule) => !ItemReader.Match(recorded.Marks, $@"\[Not confirmed(\.|:[^\]]*the {rule})").Success;
    }
}
