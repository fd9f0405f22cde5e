namespace Apparat.Sentences;

/// <summary>Whether one member may vote for another, and for how many.</summary>
internal sealed class ProxiesFrame() : RuleFrame("proxy represented represent transferred delegated")
{
    private static readonly TokenPattern Allowed = new([
        new("proxy/votes-by", "Members may vote by proxy.", "vote|cast|given|voting|represented|act .. by [written] proxy"),
        new("proxy/appoints", "A member may appoint a proxy.", "appoint|designate|give|grant|nominate|send|assign .. proxy"),
        new(
            "proxy/is-allowed",
            "Proxy voting is allowed.",
            "( ^ | and|or ) proxy [voting|vote] [and|or ..] be [not] allowed|permitted|accepted|prohibited"
        ),
        new("proxy/proxy-votes", "A member may proxy vote.", "shall proxy vote"),
        new("proxy/or-their-proxy", "A member or their proxy may vote.", "or their proxy shall cast|vote"),
        new("proxy/none", "There shall be no proxies.", "no proxy"),
        new(
            "proxy/not-allowed",
            "Proxies shall not be allowed.",
            "^ proxy [voting|vote] shall not be allowed|permitted|accepted|undertaken|used"
        ),
        new("proxy/represented-by", "A member may be represented by another member.", "be represented .. by other=<body>"),
        new(
            "proxy/vote-transferred",
            "A vote may be transferred to another member.",
            "vote|right be transferred|delegated to other=<body>"
        ),
    ]);
    private static readonly TokenPattern Cap = new([
        new(
            "proxy/holds-at-most",
            "A member may hold at most two proxies.",
            "hold|carry|exercise|have|vote|cast [atmost|only | more than] most=<number> proxy"
        ),
        new("proxy/limit-of", "There is a limit of two proxies.", "( limit of | limited to | atmost ) most=<number> proxy"),
        new(
            "proxy/represents-at-most",
            "A member may represent at most two others.",
            "( proxy for | represent ) ( atmost|only | more than ) most=<number>"
        ),
    ]);

    protected override void Read(ParsedStatement s)
    {
        var (cap, allowed) = (Cap.Find(s.Main), Allowed.Find(s.Core));
        if (
            (cap ?? allowed) is not { } match
            || s.Main.Has("quorum", "form", "instrument", "valid", "revoked")
            || s.How.Has(ConditionKinds.Majority)
            || (match.Has("other") && !match["other"][0].Has("another", "other"))
        )
            return;
        if (
            (
                (s.Subject is [{ IsVague: false }] ? s.Actor : null)
                ?? s.NamedForum
                ?? (s.IsAbout("election") ? s.Actor : s.BodiesIn(s.Subject).FirstOrDefault())
                ?? s.Context.Forum
                ?? s.Who.Membership
            )
            is not { IsOffice: false } body
        )
            return;
        if (cap is not null)
            s.Say(
                new DraftRule(RuleTemplate.Proxy, body).With(
                    ConditionKinds.Own,
                    $"at most {ScenarioPhraseWriter.Amount(cap["most"])} each"
                ),
                [.. cap.Words, .. s.Negation]
            );
        else if (s.IsNegative || s.Predicate.Has("prohibited", "not"))
            s.Say(
                new(RuleTemplate.NoProxy, body),
                [.. match.Words, .. s.Negation],
                sure: s.Conditions.Count == 0 && !s.Main.Has(Token.Length, Token.Number)
            );
        else if (!s.Front.Has("notice"))
            s.Say(new(RuleTemplate.Proxy, body), match.Words);
    }
}
