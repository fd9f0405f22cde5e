namespace Apparat.Readers;

/// <summary>Works out whom a figure counts from the words around it.</summary>
internal static class StatedCountReadings
{
    /// <summary>The readings of a figure, the usual one first.</summary>
    public static List<CountReading> Of(StatedCount rule, RuleIndex rules, string body, Subject? matter)
    {
        var proxiesCount = rule.Purpose == CountPurpose.Quorum ? CountsProxies(rule.Source, rules, body) : true;
        var counted = rule.Purpose switch
        {
            CountPurpose.Vote => rule.IsRejection ? MeetingNumber.No : MeetingNumber.Yes,
            CountPurpose.Quorum => proxiesCount == false ? MeetingNumber.InPerson : MeetingNumber.Present,
            _ => MeetingNumber.Signed,
        };
        var test = CountTest.From(rule.Count!, counted, MeetingNumber.Members) with
        {
            CountsHeads = rule.Purpose == CountPurpose.Quorum && !(rule.Count!.Amount.IsShare && IsShareOfVotes(rule.Source)),
        };
        var tests = rule switch
        {
            { Amount.IsShare: false } or { IsSecondQuorum: true } => [test],
            { Purpose: CountPurpose.Vote } => OfVote(
                test,
                rule,
                rules,
                WithoutTheAccused(OfAll(test, rule, rules, body), rule, rules, body, matter),
                matter
            ),
            { Purpose: CountPurpose.Request, Of: MajorityBase.Present } => [test with { Of = MeetingNumber.Present }],
            _ => OfAll(test, rule, rules, body),
        };
        return
        [
            .. tests.Select(one => new CountReading(one)
            {
                IsOpenOnProxies = proxiesCount is null,
                CountsDelegates = body == rules.Conference,
            }),
        ];
    }

    // "Half of the members entitled to vote" counts heads.
    private static bool IsShareOfVotes(RuleSentence source) =>
        source.OnCounting.Contains(MeetingPhrase.OfVotes)
        && PhraseList.Meetings.Words(MeetingPhrase.OfVotes, source.Stems).Any(words => !(words.Contains("member") && words.Contains("to")));

    private static bool? CountsProxies(RuleSentence source, RuleIndex rules, string body)
    {
        var near = rules.Around(source, 2).Where(p => p.Subjects.Contains(Subject.Quorum)).Prepend(source);
        if (near.FirstOrDefault(p => p.Subjects.Contains(Subject.Proxy)) is { } said)
            return !said.Stems.Contains("not");
        if (source.Stems.Any(stem => stem.StartsWith("represent", StringComparison.Ordinal)))
            return true;
        var isOnlyInPerson = source.Cues.Contains(Cue.InPerson) && !source.Cues.Contains(Cue.OrFromAfar);
        return AreProxiesBanned(rules, body) || isOnlyInPerson ? false : null;
    }

    private static bool AreProxiesBanned(RuleIndex rules, string body) =>
        rules.Page[MembersProxies].Answer.Value.Text == "no"
        || (body != BodyIds.Members && rules.FindProxyLimit(body) is { } ban && ban.Holder.Body == body && ban.Cues.Contains(Cue.NoProxy));

    private static CountTest[] OfVote(CountTest test, StatedCount rule, RuleIndex rules, CountTest[] all, Subject? matter)
    {
        var (cast, present) = (test with { Of = MeetingNumber.Cast }, test with { Of = MeetingNumber.Present });
        var (ignoresAbstentions, namesPeople) = (
            Array.Exists(rules.All, p => p.Cues.Contains(Cue.NoAbstentions) && p.Holder.For(rule.Holder) >= 0),
            rule.NamesPeople
        );
        return rule.Of switch
        {
            MajorityBase.Voting or null when rule.Cues.Contains(Cue.WithAbstentions) && !rule.Cues.Contains(Cue.NoAbstentions) => [present],
            MajorityBase.Voting => [cast],
            MajorityBase.Present when rule.Source.Cues.Contains(Cue.NoAbstentions) && rule.Source.Stems.Contains("exclud") => [cast],
            MajorityBase.Present => ignoresAbstentions ? [present, cast] : [present],
            MajorityBase.Members => all,
            _ when matter == Subject.Unmet || rule.Cues.Contains(Cue.WholeBody) => all,
            _ when namesPeople && rule.Cues.Contains(Cue.AtMeeting) => [present],
            _ when namesPeople && rule.Cues.Overlaps([Cue.InOffice, Cue.Others]) => all,
            _ when namesPeople || rule is { IsGiven: true, Amount: { Number: 1, OutOf: 1 } } => [.. all, cast, present],
            _ when rule.Cues.Contains(Cue.Absolute) => [present, .. all],
            _ => ignoresAbstentions ? [cast] : [cast, present],
        };
    }

    // Empty seats may count or not.
    private static CountTest[] OfAll(CountTest test, StatedCount rule, RuleIndex rules, string body) =>
        body == BodyIds.Members
        || body == rules.Conference
        || rule.Cues.Contains(Cue.InOffice)
        || Array.Exists(rules.All, p => p.Cues.Contains(Cue.NoVacancies))
            ? [test]
        : rule.Cues.Contains(Cue.AllSeats) ? [test with { Of = MeetingNumber.Seats }]
        : [test with { Of = MeetingNumber.Seats }, test];

    // The person who is to be removed may not count.
    private static CountTest[] WithoutTheAccused(CountTest[] all, StatedCount rule, RuleIndex rules, string body, Subject? matter)
    {
        var others = Array.ConvertAll(all, test => test with { LeavesOut = 1 });
        var near = rules.Around(rule.Source, 1).SelectMany(p => p.Cues).ToHashSet();
        return (matter, body) is not ((Subject.Remove, _) or (Subject.Expel, BodyIds.Members)) ? all
            : near.Contains(Cue.LeftOut) || rule.Cues.Contains(Cue.Others) ? others
            : body != BodyIds.Members && near.Contains(Cue.NotVoting) ? [.. all, .. others]
            : all;
    }
}
