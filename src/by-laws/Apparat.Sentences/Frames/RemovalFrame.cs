namespace Apparat.Sentences;

/// <summary>Who can take a seat or a membership away.</summary>
internal sealed class RemovalFrame() : RuleFrame($"{Remove.Cues} pleasure confidence")
{
    private static readonly VerbFamily Remove = new(
        "remove|dismiss|recall|expel|exclude|terminate|revoke|impeach",
        "removed|dismissed|recalled|expelled|excluded|terminated|revoked|replaced|impeached|withdrawn|cancelled|canceled",
        "removal|impeachment|dismissal|expulsion|exclusion|removing|dismissing|expelling",
        "<body> 's appointment|service|employment|call|membership | [or all [of]] [appointment|service|employment of] BODIES "
            + "| [person|individual 's | their] membership [of <body>|person] | from membership PERSON | [that] appointment|them"
    );
    private static readonly TokenPattern AtPleasure = new(
        "removal/at-pleasure",
        "The Treasurer serves at the pleasure of the Board.",
        "at|during pleasure of [,] who=WHO | at their pleasure"
    );
    private static readonly TokenPattern ByChooser = new(
        "removal/by-who-chose",
        "A director may be removed by the body that elected them.",
        "by body|authority|person|those|group that|which|who elected|appointed|chose | by appointing|electing body|authority"
    );
    private static readonly TokenPattern NoConfidence = new(
        "removal/no-confidence",
        "A motion of no confidence in the Chair requires a two-thirds vote of the members.",
        "motion|vote of no confidence [in|against who=BODIES] [shall] require|need|pass|be"
    );
    private static readonly TokenPattern Petition = new(
        "removal/petition",
        "The recall of a director starts with a petition of fifty members.",
        "petition .. of|by some=PORTION"
    );
    private static readonly TokenPattern FromSomethingElse = new(
        "removal/from-something-else",
        "The Chair may remove a member from the room.",
        "from ( <meeting> | discussion|vote|voting|premise|room|participation|deliberation|activity )"
    );

    protected override void Read(ParsedStatement s)
    {
        if (
            !s.IsNegative
            && AtPleasure.Find(s.Main) is { } pleasure
            && (pleasure.Body("who") ?? s.Context.Recent(RuleTemplate.Elects, RuleTemplate.Appoints).FirstOrDefault()?.Actor) is { } master
        )
        {
            foreach (var holder in s.Holders)
                s.Say(new(RuleTemplate.AtPleasure, master, holder), pleasure.Words);
        }
        if (Petition.Find(s.Main) is { } petition && petition.Body("some") is { HasSeats: false } signers && !s.How.SaysVote)
        {
            foreach (
                var target in s.SeatsIn(s.Main) is [_, ..] named
                    ? named
                    : s.Context.Seats.DefaultIfEmpty(s.Who.Governing).OfType<KnownBody>()
            )
                s.Say(
                    new DraftRule(RuleTemplate.Dismisses, signers, target).With(DraftCondition.PetitionOf(petition["some"], signers)),
                    petition.Words,
                    sure: false
                );
        }
        if (!s.IsNegative && NoConfidence.At(s.Core, 0) is { } motion && s.How.Has(ConditionKinds.Majority) && s.Decider is { } judges)
        {
            // The sentence does not say that the motion ends the term.
            foreach (var target in motion.Has("who") ? s.SeatsIn(motion["who"]) : s.Context.Seats)
                s.Say(new(RuleTemplate.Dismisses, judges, target), motion.Words, sure: s.IsAbout("removal", "removed", "remove"));
        }
        if (
            FromSomethingElse.IsIn(s.Main)
            || s.Notes.Rules.Any(r => r.Form == RuleTemplate.Absence || r.Form == RuleTemplate.FillsVacancies)
        )
            return;
        foreach (
            var act in Remove.In(s).Where(a => a.Verb.Symbol != "replaced" || !s.Words.Has("absent", "absence", "unable", "prevented"))
        )
        {
            foreach (var target in Targets(s, act).Where(t => !t.IsOffice || !act.Agents.Contains(t)))
                Read(s, act, target);
        }
    }

    private static void Read(ParsedStatement s, AgentVerbObjectMatch act, KnownBody target)
    {
        var form = target.HasSeats ? RuleTemplate.Dismisses : RuleTemplate.Expels;
        if (target.HasSeats && ByChooser.Find(s.Main) is { } chooser)
            s.Say(new(RuleTemplate.ChooserRemoves, null, target), [.. act.Words, .. chooser.Words]);
        else if (act.Agents.Length > 0)
            SayForAgents(s, act, by => new(form, by, target));
        else if (s.How.SaysVote && !act.IsByStranger)
        {
            var earlier = Array.Find(s.Context.Recent(form), r => r.Target == target)?.Actor;
            if ((earlier ?? s.Context.SelectionOf(target)?.Actor ?? s.Context.Forum ?? s.Who.Membership) is { } by)
                s.Say(
                    new(form, by, target),
                    act.Words,
                    sure: earlier is not null
                        || (act.Verb.Symbol is "recall" or "recalled" && !by.HasSeats)
                        || s.Who.Governing is null
                        || s.Who.Membership is null
                );
        }
    }

    private static KnownBody[] Targets(ParsedStatement s, AgentVerbObjectMatch act)
    {
        var expels =
            act.Verb.Symbol is "expel" or "expelled" or "expulsion" or "exclusion" or "excluded" or "exclude" || s.Main.Has("membership");
        if (expels && s.Who.Membership is { } members && act.Object.Bodies().All(b => b == members))
            return [members];
        if (act.Object is [.., { Symbol: "appointment" or "them" }] && !act.Object.Has(Token.Body))
            return [.. s.Context.Recent(RuleTemplate.Elects, RuleTemplate.Appoints).Select(r => r.Target!).Distinct()];
        if (act.Object.Length > 0)
            return s.BodiesIn(act.Object);
        return s.Context.Recent(RuleTemplate.Dismisses, RuleTemplate.Expels) is [_, ..] earlier
            ? [.. earlier.Select(r => r.Target!).Distinct()]
            : s.Context.Topic;
    }
}
