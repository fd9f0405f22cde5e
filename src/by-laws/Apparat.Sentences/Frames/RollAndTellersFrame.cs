namespace Apparat.Sentences;

/// <summary>Who keeps the list of members and who counts their votes.</summary>
internal sealed class RollAndTellersFrame()
    : RuleFrame("book database directory register roll roster list record count counted tally election")
{
    private static readonly TokenPattern Roll = new(
        "records/keeps-roll",
        "The Secretary keeps the register of members.",
        "keep|maintain|keeping|maintaining|maintenance .. "
            + "( register|roll|roster|list|record of [name [and address] of] who=<body> &EDGE "
            + "| membership|<body> [and corporate|attendance|financial|other] register|roll|roster|list|record|book|database|directory "
            + "| register|roll|roster|list|record of membership | record showing who=<body> )"
    );
    private static readonly TokenPattern Counts = new(
        "records/counts-votes",
        "The Secretary counts the ballots.",
        "( ^ | and|, ) ( count|tally [all] vote|ballot | conduct|manage|administer|supervise|oversee|run [all] election ) "
            + "[of|for who=BODIES]"
    );

    private static readonly TokenPattern Counted = new(
        "records/votes-counted-by",
        "Ballots are counted by the Secretary.",
        "^ [all] ballot|vote|election be counted|tallied|conducted|supervised|administered by by=<body>"
    );

    private static readonly TokenPattern KeptBy = new(
        "records/roll-kept-by",
        "The register of members is kept by the Secretary.",
        "( register|roll|roster|list of who=<body> | who=membership|<body> register|roll|roster|list ) " + "be kept|maintained by by=<body>"
    );

    protected override void Read(ParsedStatement s)
    {
        if (Counted.Find(s.Core) is { } counted && counted.Body("by") is { HasSeats: true } teller && s.Who.Governing is { } elected)
            s.Say(new(RuleTemplate.CountsVotes, teller, elected), counted.Words, sure: s.IsAbout("election"));
        if (
            KeptBy.At(s.Core, 0) is { } kept
            && kept.Body("by") is { HasSeats: true } clerk
            && s.Who.Membership is { } listed
            && kept["who"].Bodies().All(b => b == listed)
        )
            s.Say(new(RuleTemplate.KeepsRoll, clerk, listed), kept.Words);
        if (s.IsNegative || s.Actor is not { HasSeats: true } keeper)
            return;
        if (Roll.Find(s.Predicate) is { } roll && s.Who.Membership is { } members && roll.Words.Bodies().All(b => b == members))
            s.Say(new(RuleTemplate.KeepsRoll, keeper, members), roll.Words);
        if (Counts.Find(s.Predicate) is not { } counts)
            return;
        foreach (var body in s.SeatsIn(counts["who"]).DefaultIfEmpty(s.Who.Governing).OfType<KnownBody>())
            s.Say(
                new(RuleTemplate.CountsVotes, keeper, body),
                counts.Words,
                sure: body != keeper
                    && (counts.Has("who") || (s.Predicate.At(counts.End) != "of" && counts.Words[^1].Article?.Symbol != "this"))
            );
    }
}
