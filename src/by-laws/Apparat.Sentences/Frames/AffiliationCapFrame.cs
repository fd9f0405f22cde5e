namespace Apparat.Sentences;

/// <summary>How many members of a body may have the same employer, household or region.</summary>
internal sealed class AffiliationCapFrame() : RuleFrame("atmost than lowest fewest least")
{
    private static readonly TokenPattern Cap = new([
        new(
            "sharing-cap/no-employer-more-than",
            "No single employer may have more than two directors.",
            "^ no [single] what=organisation|employer|entity ... more than most=<number>|<share>"
        ),
        new(
            "sharing-cap/at-most-from-the-same",
            "At most two directors may come from the same household.",
            "atmost most=<number>|<share> ... ( same|single | from|by|with|of <number> ) "
                + "what=organisation|employer|household|family|region|country|institution|department|school|entity"
        ),
    ]);

    private static readonly TokenPattern Fewest = new(
        "sharing-cap/fewest-votes",
        "The candidate with the fewest votes gives way.",
        "lowest|fewest|least [number of] vote|ranked|ranking"
    );

    protected override void Read(ParsedStatement s)
    {
        if (Fewest.Find(s.Main) is { } fewest && s.Context.Recent(RuleTemplate.SharingCap) is [var capped])
            s.Say(capped.With(ConditionKinds.Own, "fewest votes gives way"), fewest.Words);
        if (Cap.Find(s.Main) is not { } cap || s.SeatsIn(s.Main).Concat(s.Context.Seats).FirstOrDefault() is not { IsCommittee: true } body)
            return;
        var (shared, most) = (cap["what"][0].Text.ToLowerInvariant(), DraftRule.Portion(cap["most"], body));
        var verb = cap.Number("most") > 1 ? "share" : "shares";
        s.Say(
            new(RuleTemplate.SharingCap, null, body, $"{most} {verb} {ScenarioPhraseWriter.WithArticle(shared)}") { Attribute = shared },
            cap.Words
        );
    }
}
