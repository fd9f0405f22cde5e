namespace Apparat.Sentences;

/// <summary>Who can hold a seat: only a member, only after some years, only between two ages.</summary>
internal sealed class EligibilityFrame() : RuleFrame("be been age become membership")
{
    private static readonly TokenPattern MustBe = new([
        new(
            "eligibility/must-be",
            "The Chair must be a director.",
            "^ who=BODIES be ( pool=<body> &( $ | ,|and|who|at|throughout|during ) | eligible to vote $ )"
        ),
        new(
            "eligibility/only",
            "Only directors are eligible to serve as Chair.",
            "^ only pool=<body> .. ( be [eligible] | shall ) .. as|to|on|for|elected|become|be who=BODIES $"
        ),
        new(
            "eligibility/ceases-to-be",
            "The Chair shall cease to hold office if they cease to be a director.",
            "( ^ who=<body> [shall] cease|vacate | cease to be who=<body> | office of who=<body> ) ... if .. cease to be pool=<body> $"
        ),
    ]);
    private static readonly TokenPattern Standing = new([
        new("eligibility/has-been", "Directors must have been members for two years.", "been <body> .. for [atleast] length=<length>"),
        new(
            "eligibility/years-of-membership",
            "Directors must have two years of membership.",
            "have [completed] [atleast] length=<length> ['s] [of] [continuous] membership"
        ),
    ]);
    private static readonly TokenPattern LeastAge = new([
        new("eligibility/at-least-years-old", "Directors must be at least 21 years old.", "atleast age=<length> ( old | of age )"),
        new("eligibility/or-older", "Directors must be 21 or older.", "[aged] age=<length>|<number> [of age] or older|over"),
    ]);
    private static readonly TokenPattern RetiringAge = new(
        "eligibility/retiring-age",
        "Directors retire at the age of 75.",
        "retire|cease|vacate|end .. age [of] age=<number>|<length>"
    );

    protected override void Read(ParsedStatement s)
    {
        if ((s.IsNegative && !(s.Main.Has("eligible") && s.Words.Has("unless"))) || s.Notes.HasRead(s))
            return;
        if (
            (MustBe.Find(s.Main) ?? (s.Words.Has("cease") ? MustBe.Find(s.Words) : null)) is { } match
            && !match["who"].Has(Token.Number)
            && (match.Has("pool") ? match.Body("pool") : s.Who.Membership) is { IsOffice: false } pool
            && !match["pool"].Any(t => t.Has("officer"))
        )
        {
            var isAllowed = match.Words.Find("be")?.Has("may", "can") == true && !match.Words.Has("only");
            foreach (var body in match["who"].Bodies().Where(b => b.HasSeats && b != pool && !isAllowed))
                s.Say(new(RuleTemplate.MustHold, pool, body), match.Words);
        }
        if (
            s.Predicate is [{ Symbol: "be" }, { Symbol: "chosen" or "elected" or "selected" or "drawn" }]
            && s.How.Of(ConditionKinds.Pool).FirstOrDefault() is ({ Body: { } among }, var words)
        )
        {
            foreach (var body in s.Holders.Where(b => b != among))
                s.Say(new(RuleTemplate.MustHold, among, body), [.. s.Predicate, .. words]);
        }
        foreach (
            var body in !s.Main.Has("candidate", "nominee", "eligible") || s.Main.Has("vote") ? s.Holders
            : s.SeatsIn(s.Main) is [_, ..] named ? named
            : s.Context.Seats
        )
        {
            if (
                Standing.Find(s.Words) is { } standing
                && standing["length"][0].Unit == NumberTokenReader.Year
                && standing.Words.Bodies() is [] or [{ HasSeats: false }]
            )
                s.Say(
                    new(RuleTemplate.Standing, null, body, ScenarioPhraseWriter.Whole(standing["length"][0].Value)),
                    [.. standing.Words, .. s.Negation, .. s.OpenerOf(standing)]
                );
            if (LeastAge.Find(s.Words) is { } least)
                s.Say(
                    new(RuleTemplate.LeastAge, null, body, ScenarioPhraseWriter.Whole(least["age"][0].Value)),
                    [.. least.Words, .. s.Negation, .. s.OpenerOf(least)]
                );
            else if (RetiringAge.Find(s.Words) is { } most)
                s.Say(new(RuleTemplate.RetiringAge, null, body, ScenarioPhraseWriter.Whole(most["age"][0].Value)), most.Words);
        }
    }
}
