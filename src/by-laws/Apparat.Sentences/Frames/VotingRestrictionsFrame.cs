namespace Apparat.Sentences;

/// <summary>Who may not vote: the new, the young, those in arrears, and those whose own case it is.</summary>
internal sealed class VotingRestrictionsFrame() : RuleFrame("vote voting")
{
    private static readonly TokenPattern Votes = new(
        "voting-right/may-vote",
        "Members may vote.",
        "shall [not] [attend .. and] vote | be [not] entitled|eligible|ineligible|allowed to vote "
            + "| have|lose|forfeit [no|their] ( voting right | right to vote | [<number>] vote ) | not vote | in order to vote"
    );
    private static readonly TokenPattern Age = new(
        "voting-right/age",
        "Members under 16 may not vote.",
        "( over|under|aged | age of ) [age of] age=<number>|<length> "
            + "| age=<length> ( old | of age ) | be age=<length> or above|over|older"
    );
    private static readonly TokenPattern Waiting = new([
        new("voting-right/standing", "Members of six months' standing may vote.", "of [atleast] wait=<length> ['s] standing"),
        new(
            "voting-right/joined-before",
            "Members may vote if they joined at least 30 days before.",
            "joined atleast wait=<length> before"
        ),
        new(
            "voting-right/member-for",
            "Members may vote if they have been members for 30 days.",
            "( been|be <body> | been | membership ) for|of [atleast | less|more than] wait=<length>"
        ),
        new(
            "voting-right/time-since",
            "Members may vote 30 days after joining.",
            "wait=<length> ( have passed since | after|of ) .. <body>|admission|joining|membership"
        ),
    ]);
    private static readonly TokenPattern Arrears = new(
        "voting-right/arrears",
        "Members in arrears may not vote.",
        "in arrear | delinquent|overdue | not paid | unpaid | unless ... paid"
    );
    private static readonly TokenPattern Own = new(
        "voting-right/own-case",
        "A director may not vote on their own removal.",
        "on their own removal|expulsion|case|suspension|exclusion|dismissal"
    );
    private static readonly TokenPattern Shares = new(
        "voting-right/by-shares",
        "Members have one vote for each share.",
        "<number> vote [for] each share | each [outstanding] share .. <number> vote"
    );

    protected override void Read(ParsedStatement s)
    {
        if (s.Who.Membership is { } owners && !s.IsNegative && Shares.Find(s.Main) is { } shares)
            s.Say(new(RuleTemplate.ByShares, owners), shares.Words);
        if (
            s.Main.At(0) == "nobody"
            && Own.Find(s.Main) is { } anyone
            && (s.Context.Recent(RuleTemplate.Dismisses, RuleTemplate.Expels).FirstOrDefault()?.Actor ?? s.Forum) is { } judges
        )
            s.Say(new(RuleTemplate.OwnCase, judges), s.Main);
        if (Votes.Find(s.Main) is not { } votes || s.BodiesIn(s.Front) is not [{ IsOffice: false } body, ..])
            return;
        var denies = s.IsNegative || votes.Words.Has("lose", "forfeit", "ineligible", "not");
        if (denies && Own.Find(s.Main) is { } own)
            Say(new(RuleTemplate.OwnCase, body), own);
        else if (body.HasSeats)
            return;
        else if (Age.Find(s.Words) is { } age && denies == s.Words.Has("under", "unless"))
            Say(new(RuleTemplate.VotingAge, body, null, ScenarioPhraseWriter.Whole(age["age"][0].Value)), age);
        else if (denies && Arrears.Find(s.Words) is { } arrears)
            Say(
                new(
                    RuleTemplate.Arrears,
                    body,
                    null,
                    s.Words.Find(Token.Length) is { } late ? $"for {ScenarioPhraseWriter.Length(late)}" : ""
                ),
                arrears
            );
        else if (Waiting.Find(s.Words) is { } waiting)
            Say(new(RuleTemplate.WaitingPeriod, body, null, ScenarioPhraseWriter.Length(waiting["wait"][0])), waiting);

        void Say(DraftRule rule, PatternMatch match) =>
            s.Say(
                rule,
                [.. match.Words, .. s.Negation, .. s.Words.Where(t => t.Symbol is "only" or "who" or Token.Length), .. s.OpenerOf(match)]
            );
    }
}
