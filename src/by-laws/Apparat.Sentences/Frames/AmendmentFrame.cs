namespace Apparat.Sentences;

/// <summary>Who can change the rules, and who can propose a change.</summary>
internal sealed class AmendmentFrame() : RuleFrame($"{Amend.Cues} adoption")
{
    private static readonly VerbFamily Amend = new(
        "amend|alter|change|modify|revise",
        "amended|altered|changed|modified|revised|updated|varied",
        "amendment|alteration|modification|revision|amending|changing",
        "[provision|part of] RULES [of organisation]"
    );
    private static readonly VerbFamily Adopt = new(
        "adopt|approve",
        "adopted|approved|ratified|passed|made",
        "adoption",
        "[proposed] ( amendment|change|alteration to|of RULES | bylaw amendment|change )"
    );
    private static readonly TokenPattern Proposed = new([
        new(
            "amendment/proposed-by",
            "Amendments to these by-laws may be proposed by the Board.",
            "^ .. amendment|change .. be [..] proposed|initiated|submitted|signed .. ( by | on petition|request ) ... $"
        ),
        new(
            "amendment/on-proposal",
            "These by-laws may be amended on the proposal of the Board.",
            "^ RULES [shall] .. amended|modified|changed [only] on proposal|initiative ... $"
        ),
        new(
            "amendment/proposes",
            "Ten members may propose an amendment to these by-laws.",
            "^ ( PORTION | WHO ) [or ( PORTION | WHO )] [shall] ( propose|initiate|submit | petition for ) amendment"
        ),
    ]);
    private static readonly TokenPattern ThenAdopted = new(
        "amendment/then-adopted",
        "Amendments to these by-laws are proposed by the Board and then adopted by the members.",
        "and [then] approved|adopted|passed|ratified|carried"
    );
    private static readonly TokenPattern Ratified = new(
        "amendment/ratified",
        "An amendment adopted by the Board must be ratified by the members under these by-laws.",
        "amendment|change adopted|made|passed by first=WHO be ratified|approved|confirmed [by second=WHO]"
    );
    private static readonly TokenPattern Proposer = new(
        "amendment/proposer",
        "Amendments to these by-laws may be proposed by ten members.",
        "( ^ | by|or|,|plus [of] | petition|request|proposal|initiative [signed] of|by ) "
            + "[majority [vote] of] ( some=PORTION | who=WHO )"
    );

    protected override void Read(ParsedStatement s)
    {
        var isOfRules =
            s.IsAbout("bylaw")
            || Array.Exists(s.Main, t => t is { Symbol: "article" or "rule", Article.Symbol: "these" })
            || s.Context.Heading.Has("amendment", "alteration");
        // What follows "and approved" says who decides, not who proposes.
        var proposal = s.Main[..(ThenAdopted.Find(s.Main)?.Start ?? s.Main.Length)];
        if (isOfRules && !s.IsNegative && Proposed.At(proposal, 0) is { } proposed)
        {
            foreach (var match in Proposer.All(s.Main[..proposed.End]))
            {
                if (match.Words.Bodies() is [var body])
                    s.Say(
                        new(
                            RuleTemplate.ProposesAmendments,
                            body,
                            null,
                            match.Words.Has("plus") && match.Number("some") is { } seconders ? DraftRule.Portion(seconders + 1, body)
                                : match.Has("some") ? DraftRule.Portion(match["some"], body)
                                : VerbFamily.IsOnePerson(match.Words[^1]) ? DraftRule.Portion(1, body)
                                : body.Name
                        ),
                        match.Words
                    );
            }
            if ((proposal.Length == s.Main.Length && !s.Predicate.Has("amended", "modified", "changed")) || !s.How.SaysVote)
                return;
        }
        if (
            isOfRules
            && !s.IsNegative
            && Ratified.At(s.Core, 0) is { } ratified
            && ratified.Body("first") is { } first
            && (ratified.Body("second") ?? s.Decider) is { } second
            && first != second
        )
        {
            s.Say(
                new DraftRule(RuleTemplate.Amends, first).With(DraftCondition.ConsentOf(second)),
                ratified.Words,
                sure: !s.How.Has(ConditionKinds.Majority)
            );
            return;
        }
        foreach (var act in Amend.In(s).Concat(Adopt.In(s).Where(a => a.Object.Length > 0 || s.Context.Heading.Has("amendment"))).Take(1))
        {
            if (act.Object.Length > 0 ? MeansThisDocument(act.Object, s) : isOfRules)
                Read(s, act);
        }
    }

    private static void Read(ParsedStatement s, AgentVerbObjectMatch act)
    {
        if (act.Agents.Length > 0)
            SayForAgents(
                s,
                act,
                by => new(RuleTemplate.Amends, by),
                sure: !s.Words.Has("editorial", "clerical", "typographical", "formal", "authority", "substantive")
            );
        else if (s.How.Of(ConditionKinds.Consent).FirstOrDefault() is ({ Body: { } approver }, _) && !s.How.SaysVote)
            s.Say(s.Context.Recent(RuleTemplate.Amends).FirstOrDefault() ?? new(RuleTemplate.Amends, approver), act.Words);
        else if (s.How.SaysVote && !act.IsByStranger)
        {
            var earlier = (s.Context.Recent(RuleTemplate.Amends).FirstOrDefault() ?? s.Context.First(RuleTemplate.Amends))?.Actor;
            if ((earlier ?? s.Who.GeneralMeeting ?? s.Who.Governing) is { } by)
                s.Say(
                    new(RuleTemplate.Amends, by),
                    act.Words,
                    sure: earlier is not null || s.Who.Governing is null || by == s.Context.Forum || s.Who.Membership is null
                );
        }
    }

    // A board often makes lesser "rules" or "by-laws" under a constitution.
    private static bool MeansThisDocument(Token[] words, ParsedStatement s)
    {
        if (words.Find("bylaw", "article", "rule", "document") is not { } name || s.Main.Has("incorporation"))
            return false;
        // "This article" is only a part of it.
        if (name.Article?.Symbol is "this" or "these")
            return name.Symbol != "article" || name.IsPlural;
        if (name.Symbol == "bylaw")
            return !AreLesserByLaws(name, s);
        return name.IsPlural && (name.Symbol == "article" || name.IsCapital);
    }

    // By-laws that somebody may "make" are lesser ones, unless they are a constitution or the same power repeals "the" or "any" by-laws.
    private static bool AreLesserByLaws(Token name, ParsedStatement s)
    {
        if (name.Article?.Symbol == "such")
            return true;
        var repealsExisting = name.Article?.Symbol is "any" or "the" && s.Predicate.Has("repeal");
        return s.Predicate.Has("make") && !name.Has("constitution") && !repealsExisting;
    }
}
