namespace Apparat.Sentences;

/// <summary>How often a person can be chosen: "No director may serve more than two consecutive terms".</summary>
internal sealed class TermLimitsFrame() : RuleFrame("term reelected reelection renewable serve hold")
{
    private const string Count = "count=<number> [,] {consecutive|full|complete|elected|<length>} term [of office|<length>] [consecutive]";

    private static readonly TokenPattern Forbidden = new([
        new(
            "term-limit/not-more-than",
            "No director may serve more than two consecutive terms.",
            $"( more than | exceed | atmost ) {Count}"
        ),
        new(
            "term-limit/after-serving",
            "A director who has served two terms is ineligible.",
            $"served|serving|completed|completing|after [for] {Count}"
        ),
    ]);
    private static readonly TokenPattern Allowed = new([
        new(
            "term-limit/at-most",
            "Directors are limited to two terms.",
            $"( atmost | limited to | limit|limitation|lifetime|total of | only ) {Count}"
        ),
        new(
            "term-limit/serves-consecutive",
            "A director may serve two consecutive terms.",
            $"serve [for] &( <number> consecutive ) {Count}"
        ),
    ]);
    private static readonly TokenPattern Again = new(
        "term-limit/re-elected-once",
        "A director may be re-elected once.",
        "reelected|reelection|renewable [only|atmost] "
            + "( once|twice | for [only] count=<number> [additional|more] [consecutive] term ) [consecutive]"
    );
    private static readonly TokenPattern Years = new(
        "term-limit/years",
        "No director may serve more than six years.",
        "serve|hold .. ( more than | atmost ) years=<length> [consecutive] !term"
    );
    private static readonly TokenPattern Break = new(
        "term-limit/break",
        "No director may serve more than two consecutive terms without a break of one year.",
        "( until|after|without|for | break|gap|interval|absence of ) [atleast] wait=<length> !term"
    );

    protected override void Read(ParsedStatement s)
    {
        var holders =
            s.Holders is [_, ..] named ? named
            : s.SeatsIn(s.Main) is [_, ..] others ? others
            : s.Context.Seats;
        var forbids = s.IsNegative || s.Main.Has("ineligible", "down", "off", "break", "wait") && !s.Main.Has("atmost");
        foreach (var match in (forbids ? Forbidden : Allowed).All(s.Main))
            Say(s, holders, match, match.Number("count")!.Value);
        // A limit in years is one in terms if the term divides it.
        if (
            Years.Find(s.Main) is { } years
            && forbids == years.Words.Has("than")
            && years["years"][0] is { Unit: NumberTokenReader.Year, Value: var most }
        )
        {
            foreach (var body in holders.Where(b => b.TermYears > 0 && most % b.TermYears == 0 && most > b.TermYears))
                Say(s, [body], years, most / body.TermYears);
        }
        if (!forbids && !s.Notes.HasRead(s) && Again.Find(s.Main) is { } again)
            Say(s, holders, again, 1 + (again.Number("count") ?? (again.Words.Has("twice") ? 2 : 1)));
    }

    private static void Say(ParsedStatement s, KnownBody[] holders, PatternMatch match, int terms)
    {
        var inARow = Array.Exists(match.Words, t => t.Has("consecutive", "successive"));
        var wait = inARow ? Break.Find(s.Main, match.End) : null;
        foreach (var body in holders)
        {
            var rule = new DraftRule(
                RuleTemplate.TermLimit,
                null,
                body,
                $"{ScenarioPhraseWriter.Whole(terms)} {(inARow ? "consecutive terms" : "terms in all")}"
            );
            s.Say(
                wait is null ? rule : rule.With(ConditionKinds.Own, $"then waits {ScenarioPhraseWriter.Length(wait["wait"][0])}"),
                [.. match.Words, .. wait?.Words ?? [], .. s.Negation]
            );
        }
    }
}
