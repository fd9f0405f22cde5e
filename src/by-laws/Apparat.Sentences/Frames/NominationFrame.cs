namespace Apparat.Sentences;

/// <summary>Who puts up candidates: a committee, any member, or so many members together.</summary>
internal sealed class NominationFrame() : RuleFrame("nominate nominated nomination slate nominee candidate")
{
    private static readonly TokenPattern Makes = new([
        new(
            "nomination/nominates",
            "The Finance Committee nominates candidates for the Board.",
            "( ^ | and | , to ) "
                + "( nominate | make|present|prepare|submit|propose|select|recommend|develop .. nomination|slate|nominee|candidate )"
        ),
        new(
            "nomination/responsible-for",
            "The Finance Committee is responsible for nominating candidates.",
            "^ be responsible for nominating"
        ),
    ]);
    private static readonly TokenPattern MadeBy = new([
        new(
            "nomination/nominated-by",
            "Directors are nominated by the Finance Committee.",
            "^ for=BODIES [shall first] be nominated|proposed by who=<body>"
        ),
        new(
            "nomination/made-by",
            "Nominations may be made from the floor.",
            "^ [additional|other|all|each] nomination|candidate|nominee ... made|submitted|nominated|signed|proposed|accepted"
                + "|taken|supported .. ( from floor | by [[written] petition [signed] of|by] ( some=PORTION | who=<body> ) )"
        ),
    ]);
    private static readonly TokenPattern For = new([
        new(
            "nomination/for",
            "The Finance Committee nominates candidates for the office of Chair.",
            "election|nomination|candidate|nominee|slate|position|seat|office|vacancy to|for|of|as|on who=BODIES"
        ),
        new("nomination/as", "The Finance Committee nominates the Treasurer.", "nominate|as who=BODIES"),
    ]);
    private static readonly TokenPattern ForEachSeat = new([
        new(
            "nomination/as-many-as-seats",
            "The Finance Committee nominates at least the number of seats.",
            "atleast number of vacancy|seat|position"
        ),
        new(
            "nomination/for-each-seat",
            "The Finance Committee nominates at least two candidates for each seat.",
            "atleast count=<number> [candidate|nominee|person|name] for each"
        ),
    ]);

    protected override void Read(ParsedStatement s)
    {
        if (
            s.IsNegative
            || s.Main.Has("proxy", "representative", "membership")
            || (MadeBy.At(s.Main, 0) ?? Makes.Find(s.Predicate)) is not { } match
        )
            return;
        var some =
            match.Has("some") ? match["some"]
            : s.Subject.Has(Token.Number) ? s.Subject
            : [];
        var maker = some.Bodies().FirstOrDefault()
            ?? (
                match.Words.Has("floor")
                    ? s.NamedForum ?? s.Main[match.End..].Take(2).Bodies().FirstOrDefault() ?? s.Who.Membership
                    : match.Body("who") ?? s.Actor
            );
        var named =
            match.Has("for") ? s.Holders
            : For.Find(s.Main) is { } which ? s.SeatsIn(which["who"])
            : [];
        var targets =
            named.Length > 0 ? named
            : s.Context.Recent(RuleTemplate.Nominates, RuleTemplate.NominatesForEach, RuleTemplate.NominateTogether) is [_, ..] earlier
                ? [.. earlier.Select(r => r.Target!).Distinct()]
            : [.. s.Context.Seats.Where(b => b != maker && b != s.Who.UnnamedCommittee)];
        var sure =
            targets.Length > 0
            && !(named.Length == 0 && targets.Contains(maker))
            && (s.IsAbout("election", "candidate", "nomination", "slate", "nominee") || match.Has("for") || maker is { IsCommittee: true });
        var each = ForEachSeat.Find(s.Main);
        if (s.Main.Count(t => t.Symbol == "atleast") > 1)
            (each, sure) = (null, false);
        foreach (var target in maker is null ? [] : targets.DefaultIfEmpty(s.Who.Governing).OfType<KnownBody>())
        {
            DraftRule rule =
                some.Length > 0 ? new(RuleTemplate.NominateTogether, maker, target, DraftRule.Portion(some, maker!))
                : each is not null
                    ? new(RuleTemplate.NominatesForEach, maker, target, ScenarioPhraseWriter.Whole(each.Number("count") ?? 1))
                : new(RuleTemplate.Nominates, maker, target);
            s.Say(rule, [.. match.Words, .. some, .. each?.Words ?? []], sure);
        }
    }
}
