namespace Apparat.Sentences;

/// <summary>Posts that one person cannot hold together.</summary>
internal sealed class IncompatibilityFrame() : RuleFrame("not no nobody neither distinct different incompatible except same combined")
{
    private const string Together = "[simultaneously|concurrently | at same time]";

    private static readonly TokenPattern Apart = new([
        new(
            "incompatibility/different-people",
            "The Chair and the Treasurer must be different people.",
            "all=BODIES ( be distinct | be [held by] different|separate person|people|individual "
                + "| [shall] not be ( [held by] same person|individual | combined ) )"
        ),
        new(
            "incompatibility/nobody-is-both",
            "No person may be both Chair and Treasurer.",
            "^ ( nobody | same|<number> person|individual [shall] not ) "
                + $"( be | [shall] {Together} hold|serve {Together} ) [as] [both] [office of] all=( <body> and <body> )"
        ),
        new(
            "incompatibility/same-person-except",
            "Two offices may be held by the same person, except Chair and Treasurer.",
            "held by same person|individual [,] except [for] [office|those of] all=( <body> and <body> ) &( $ | , )"
        ),
        new(
            "incompatibility/may-not-be",
            "The Treasurer may not be the Chair.",
            $"( ^ one=BODIES [shall] not | no|neither one=( <body> {{or|nor|, <body>}} ) [shall] ) {Together} "
                + $"( be | serve|sit {Together} as|on | belong to | hold office of ) {Together} other=BODIES &( $ | ,|or|nor|at|and )"
        ),
        new(
            "incompatibility/neither",
            "The Treasurer shall be neither Chair nor Secretary.",
            "^ one=BODIES ( shall belong neither to | be neither ) other=<body>"
        ),
        new(
            "incompatibility/incompatible",
            "The office of Treasurer is incompatible with that of Chair.",
            "one=<body> be incompatible with [that|office of] other=BODIES"
        ),
    ]);
    private static readonly TokenPattern OneOffice = new([
        new(
            "incompatibility/more-than-one-office",
            "No person may hold more than one office.",
            $"hold {Together} ( more than <number> | multiple ) {{of}} [other|elected|elective|<body>] office|position|seat|role|post"
        ),
        new(
            "incompatibility/two-offices",
            "No person may hold two offices.",
            $"hold {Together} two=<number> [or more] [elected|<body>] office|position"
        ),
        new(
            "incompatibility/combination",
            "The combination of several offices is not allowed.",
            "^ combination of several [<body>] office"
        ),
    ]);

    private static readonly TokenPattern Combined = new(
        "incompatibility/may-be-combined",
        "The offices of Secretary and Treasurer may be combined.",
        "all=( <body> and <body> ) be ( combined | held by same person|individual )"
    );

    protected override void Read(ParsedStatement s)
    {
        if ((Apart.Find(s.Words) ?? Apart.At([.. s.Subject, .. s.Predicate], 0)) is { } match)
        {
            var all = match["all"].Bodies();
            var pairs =
                all.Length > 0
                    ? Pairs(all)
                    : s.SeatsIn(match["one"]).SelectMany(_ => match["other"].Bodies(), (one, other) => (one, other));
            Say(s, pairs, [.. match.Words, .. s.OpenerOf(match)]);
        }
        else if (!s.IsNegative && Combined.Find(s.Main) is { } combined)
            s.Context.MayBeCombined = combined["all"].Bodies();
        else if (
            s.IsNegative
            && OneOffice.Find(s.Main) is { } one
            && (one.Words.Find(Token.Number)?.Value ?? 1) == (one.Has("two") ? 2 : 1)
        )
            Say(
                s,
                Pairs([.. s.Who.Officers])
                    .Where(p => !(s.Context.MayBeCombined.Contains(p.One) && s.Context.MayBeCombined.Contains(p.Other))),
                [.. one.Words, .. s.Negation]
            );
    }

    private static IEnumerable<(KnownBody One, KnownBody Other)> Pairs(KnownBody[] bodies) =>
        bodies.SelectMany((one, i) => bodies[(i + 1)..].Select(other => (one, other)));

    private static void Say(ParsedStatement s, IEnumerable<(KnownBody One, KnownBody Other)> pairs, Token[] words)
    {
        foreach (var (one, other) in pairs.Where(p => p.One != p.Other && p.One.HasSeats && p.Other.HasSeats))
            s.Say(new(RuleTemplate.NotTogether, one, other), words);
    }
}
