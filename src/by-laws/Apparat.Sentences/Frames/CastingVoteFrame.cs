namespace Apparat.Sentences;

/// <summary>Who decides when the votes are equal.</summary>
internal sealed class CastingVoteFrame() : RuleFrame("casting deciding tie tied equal equality equally")
{
    private static readonly TokenPattern Casts = new([
        new(
            "tie/casting-vote",
            "The Chair has a casting vote.",
            "have|use|exercise|cast|to|shall [their] [second|additional [or|and]] ( casting|deciding | tie breaking ) vote | break tie"
        ),
        new(
            "tie/vote-prevails",
            "In a tie, the vote of the Chair prevails.",
            "( vote|that|voice of who=<body> | who=<body> 's vote ) .. [shall] "
                + "( prevail|decide | be decisive|deciding|preponderant|casting | count double|twice )"
        ),
        new("tie/decides", "If there is a tie, the Chair decides.", "^ who=<body> [shall] decide $"),
        new("tie/broken-by", "A tie is broken by the Chair.", "tie [vote] be broken|decided|resolved by who=<body>"),
    ]);
    private static readonly TokenPattern InPassing = new([
        new(
            "tie/except-who-has",
            "Each director has one vote, except the Chair, who has a casting vote.",
            "except [for] who=<body> .. who have [second or] casting vote"
        ),
        new("tie/having", "The Board decides by majority, the Chair having a casting vote.", "who=<body> having [second or] casting vote"),
    ]);
    private static readonly TokenPattern Only = new(
        "tie/votes-only",
        "The Chair votes only to break a tie.",
        "( vote only | only vote | not vote [,] except|unless | no vote except ) .. tie"
    );
    private static readonly HashSet<string> Tie = WordScanner.Set("tie tied equal equality equally divided level deadlock split draw");

    protected override void Read(ParsedStatement s)
    {
        var only = Only.Find(s.Words);
        if ((only ?? (s.IsNegative ? null : Casts.Find(s.Main) ?? InPassing.Find(s.Words))) is not { } match)
            return;
        var head = s.Who.All.Find(b => b.IsOffice && b.Of is not null);
        var named = match.Body("who")
            ?? s.Front.Bodies().FirstOrDefault(b => b.IsOffice)
            ?? s.Actor
            ?? (s.Front.Has("presiding", "chairing") ? head : null);
        // Where the officers include no Chair, "the chair" is the person who presides.
        var office = named is { Noun: "chair" } && s.Who.Officers.Contains(head) && !s.Who.Officers.Contains(named) ? head : named;
        if (
            office is not { IsOffice: true }
            || (
                s.NamedForum
                ?? Array.Find(s.Words, t => t is { IsVague: false, Named.IsOffice: false })?.Named
                ?? s.Context.Forum
                ?? office.Of
            )
                is not { } body
        )
            return;
        var rule = new DraftRule(only is null ? RuleTemplate.BreaksTies : RuleTemplate.OnlyBreaksTies, office, body);
        var besides = only is null && s.Words.Has("second", "addition", "additional", "double", "twice");
        s.Say(
            besides ? rule.With(ConditionKinds.Own, "besides voting") : rule,
            [.. match.Words, .. s.Subject, .. s.Conditions.Where(c => c.Has(Tie)).SelectMany(c => c)]
        );
    }
}
