namespace Apparat.Sentences;

/// <summary>Rules that a few key words give away in any wording, such as an office, a tie and "decides". Only a skimmed statement is read so.</summary>
internal sealed class KeyWordsFrame() : RuleFrame("<body> <meeting> majority")
{
    private static readonly TokenPattern Valid = new(
        "key-words/valid-if",
        "A ballot is valid if half of the members take part.",
        "valid|quorate|binding .. if|when|provided least=PORTION .. participate|present|attend|vote|cast|take"
    );

    private static readonly TokenPattern Asks = new(
        "key-words/asks-for-meeting",
        "Ten members can force a special general meeting.",
        "request|demand|require|ask|petition|requisition|force|compel|call|convene|summon"
    );

    private static readonly TokenPattern Caller = new(
        "key-words/caller",
        "Five directors can force a special meeting of the Board.",
        "( ^ | or ) who=( PORTION | <body> )"
    );

    private static readonly TokenPattern Roll = new(
        "key-words/roll",
        "The Secretary is responsible for the register of members.",
        "register|roll|roster|list of who=<body> | who=membership|<body> register|roll|roster|list"
    );

    private static readonly TokenPattern Business = new(
        "key-words/business",
        "Routine decisions are reached quickly by a majority of the Board.",
        "^ [all|each] [other|ordinary|general|routine|normal | WHO] "
            + "decision|agreement|resolution|motion|question|vote &( be|shall | of|by WHO )"
    );

    protected override void Read(ParsedStatement s)
    {
        if (!s.IsSkimmed || s.Notes.HasUsed(s))
            return;
        ReadQuorum(s);
        ReadSpecialMeeting(s);
        ReadOffice(s);
        if (
            s.How[ConditionKinds.Majority]?.Text.StartsWith("by majority", StringComparison.Ordinal) == true
            && Business.At(s.Core, 0) is { } business
            && s.Core[0].Article?.Symbol is not ("such" or "this" or "the")
            && s.Core.Length - business.End <= 4
            && !OrdinaryMajorityFrame.IsSpecial(s)
            && s.Forum is { IsOffice: false } forum
        )
            s.Say(new(RuleTemplate.Decides, forum), business.Words);
    }

    private static void ReadQuorum(ParsedStatement s)
    {
        if (Valid.Find(s.Words) is { } valid && !s.IsAbout("amendment", "dissolution", "adjourned") && s.Forum is { IsOffice: false } body)
            s.Say(new(RuleTemplate.Quorum, body, null, DraftRule.Portion(valid["least"], body)), [.. valid.Words, .. s.OpenerOf(valid)]);
    }

    private static void ReadSpecialMeeting(ParsedStatement s)
    {
        if (
            Asks.At(s.Predicate, 0) is not { } asks
            || s.Predicate.Take(5).FirstOrDefault(t => t.Symbol == Token.Meeting) is not { Named: { } meeting } named
            || !named.Has("special", "egm", "sgm", "emergency")
            || !s.Main.Any(t => t.Has("may", "can", "right"))
        )
            return;
        foreach (var caller in Caller.All([.. s.Main.TakeWhile(t => t != s.Predicate[0])]))
            ConveningFrame.Say(s, caller["who"], meeting, isSpecial: true, asks.Words);
    }

    private static void ReadOffice(ParsedStatement s)
    {
        var offices = s.Words.Bodies().Where(b => b.IsOffice).ToList();
        if (
            offices is [var keeper]
            && s.Main.Has("keep", "kept", "maintain", "maintained", "responsible", "manage")
            && Roll.Find(s.Main) is { } roll
            && s.Who.Membership is { } members
            && roll.Words.Bodies().All(b => b == members)
        )
            s.Say(new(RuleTemplate.KeepsRoll, keeper, members), roll.Words);
        if (
            offices is [var head]
            && s.Front.Bodies().Contains(head)
            && s.Words.Has("tie", "tied", "deadlock", "equality")
            && s.Predicate.Has("decide", "vote", "break", "say", "decision", "decisive")
            && (s.Forum ?? head.Of) is { } body
        )
            s.Say(new(RuleTemplate.BreaksTies, head, body), s.Words.Where(t => t.Symbol is not ("only" or "unless" or "except")));
        if (
            offices.Count == 2
            && s.Actor is { } deputy
            && s.Subject[0].Has("vice", "deputy", "assistant")
            && offices.Find(o => o != deputy) is { } office
            && office.Noun == deputy.Noun
        )
        {
            if (s.Words.Has("vacated", "vacant", "vacancy") && s.Predicate.Has("take", "fill", "move", "assume", "become"))
                s.Say(new(RuleTemplate.Succeeds, deputy, office, "in a vacancy"), s.Main);
            else if (
                s.Words.Has("absence", "absent", "unable", "unavailable")
                || s.Predicate is [{ Symbol: "act" }, { Symbol: "for" }, ..] or [{ Symbol: "replace" }, ..]
            )
                s.Say(new(RuleTemplate.StandsIn, deputy, office), s.Predicate.Take(2));
        }
    }
}
