namespace Apparat.Sentences;

/// <summary>To whom a person can appeal against a decision.</summary>
internal sealed class AppealsFrame() : RuleFrame("appeal appealed objection call")
{
    private static readonly TokenPattern To = new([
        new("appeal/to", "An expelled rower may appeal to the general meeting.", "appeal|appealed .. to|before|with who=WHO"),
        new("appeal/calls-on", "An expelled rower may call on the general meeting.", "shall call on who=<meeting>"),
        new("appeal/hears", "The Board hears appeals.", "^ who=WHO [shall] hear|decide|determine [on] appeal"),
        new("appeal/heard-by", "An appeal is heard by the Board.", "appeal ... be heard|decided|determined [on] by|at who=WHO"),
        new(
            "appeal/on-which-decides",
            "A rower may lodge an objection, on which the Board decides.",
            "appeal|objection ... on which who=WHO [shall] decide"
        ),
        new(
            "appeal/responsible-for",
            "The Board is responsible for deciding on appeals.",
            "^ who=WHO be responsible ... deciding|decision on appeal"
        ),
    ]);
    private static readonly TokenPattern Against = new([
        new(
            "appeal/decision-of",
            "A rower may appeal to the members against a decision of the Board.",
            "decision|ruling|action|resolution of|by who=WHO"
        ),
        new("appeal/whose-decision", "A rower may appeal to the members against the Board's decision.", "who=<body> 's decision"),
    ]);

    private static readonly TokenPattern Refuses = new([
        new(
            "appeal/refuses",
            "If the Board refuses a rower, the rower may appeal to the members.",
            "who=<body> reject|refuse|deny|expel|exclude|suspend"
        ),
        new(
            "appeal/refused-by",
            "A rower expelled by the Board may appeal to the members.",
            "rejected|refused|denied|expelled|excluded|suspended|rejection|refusal by who=<body>"
        ),
    ]);

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative || To.Find(s.Main) is not { } to || to.Body("who") is not { } court)
            return;
        var named = Against.Find(s.Words)?.Body("who")
            ?? Refuses.Find(s.Words)?.Body("who")
            ?? s.Context.Recent(RuleTemplate.Expels, RuleTemplate.Suspends, RuleTemplate.Dismisses, RuleTemplate.Admits)
                .FirstOrDefault()
                ?.Actor
            ?? (
                s.Words.Has("exclusion", "expulsion", "expelled", "excluded")
                    ? s.Context.First(RuleTemplate.Expels, s.Who.Membership)?.Actor
                    : null
            );
        KnownBody?[] likely = named is not null
            ? [named]
            :
            [
                s.Who.All.Find(b =>
                    b.IsCommittee
                    && s.Context.Heading.Any(t => t.Symbol.Length > 4 && b.Name.StartsWith(t.Symbol, StringComparison.OrdinalIgnoreCase))
                ),
                s.Who.Governing,
            ];
        foreach (var against in likely.OfType<KnownBody>().Where(b => b != court))
            s.Say(new(RuleTemplate.HearsAppeals, court, against), to.Words, sure: named is not null);
    }
}
