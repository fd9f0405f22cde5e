namespace Apparat.Sentences;

/// <summary>How many seats a body has: "The Board consists of five to nine directors".</summary>
internal sealed class BodySizeFrame() : RuleFrame("<number> consist")
{
    private const string People = "{natural|adult|elected|voting} ( <body>|person|people|individual|seat|men|women|other|assessor )";
    private const string Range =
        "[from | total of | odd number of] size=( atmost <number> [,] and|but atleast <number> "
        + $"| ( atleast|between <number> | <number> ) [{People}] [,] ( [and|or|but] atmost | to|or ) <number> | COUNT )";

    private static readonly TokenPattern Stated = new([
        new(
            "size/consists-of",
            "The Board consists of seven directors.",
            $"( ^ | by|be|have|elect|appoint ) body=<body> [,] [which] [shall|be] ( consist [of] | have | of ) [:] {Range} [{People}]"
        ),
        new(
            "size/number-is",
            "The number of directors is seven.",
            "^ [authorised|authorized|total] [bound=minimum|maximum] number|size|strength "
                + $"of body=<body> .. ( be [fixed|set at] | [shall] consist of ) {Range}"
        ),
        new(
            "size/there-are",
            "There shall be seven directors.",
            $"^ there be {Range} body=<body> &( $ | ,|and|who|elected|appointed ) !( .. on <body> )"
        ),
        new("size/seven-member-board", "The club is run by a seven-member Board.", "by|have|be size=<number> <body>|person body=<body>"),
        new(
            "size/is-seven-person-body",
            "The Board is a seven-person body.",
            "^ body=<body> be size=<number> person|<body> <body>|body|group $"
        ),
        new(
            "size/at-most",
            "The Board shall not exceed nine members.",
            "^ body=<body> ( shall not ( exceed | have more than ) | be limited|restricted to ) most=<number> <body>|person|people"
        ),
        new("size/organisation-has", "The club has seven directors.", $"^ organisation have {Range} body=<body> &EDGE"),
        new(
            "size/number-not-beyond",
            "The number of directors shall not be less than three.",
            "^ number|size|strength of body=<body> .. shall not ( be less|fewer than least=<number> "
                + "[[,|and] ( atmost | or more than ) most=<number>] | ( exceed | be more than ) most=<number> )"
        ),
    ]);
    private static readonly TokenPattern Composed = new(
        "size/list",
        "The Board consists of the Chair, the Treasurer and three other members.",
        "( ^ | by ) body=<body> [,] [shall|be] consist [of] [following [elected] [<body>|person]] [:]"
    );
    private static readonly TokenPattern Entry = new(
        "size/entry",
        "The Board consists of the Chair and four directors.",
        $"( ^ | ,|and|plus|: ) ( size=COUNT [other|more] {People} | office=<body> ) &EDGE"
    );
    private static readonly TokenPattern Further = new(
        "size/list-goes-on",
        "The Board consists of five directors and the Treasurer.",
        "^ !( [elected|appointed by WHO] [,] including|namely|: | , COUNT of whom ) ... and|plus|, ( COUNT !of | <body> )"
    );
    private static readonly TokenPattern Unknown = new(
        "size/unknown-entry",
        "The Board consists of the Chair, the Treasurer and whoever owns the lake.",
        $"( ^ | ,|and|plus ) !( who|each|all|and|elected|appointed|, | <body> | COUNT [other|more] {People} )"
    );

    protected override void Read(ParsedStatement s)
    {
        if (IsTransitional(s) || !s.Notes.HasOwn(s.Front))
            return;
        if (
            Stated.Find(s.Core) is { } stated
            && stated.Body("body") is { HasSeats: true } body
            && !Further.IsIn(s.Core[stated.End..])
            && CountsPeople(stated, s.Core)
        )
        {
            var (least, most) = stated.Has("size")
                ? Bounds([.. stated["bound"], .. stated["size"]])
                : (stated.Number("least"), stated.Number("most"));
            Set(s, body, least, most, stated.Words);
        }
        else if (Composed.Find(s.Core) is { } composed && composed.Body("body") is { IsCommittee: true } whole)
            AddUp(s, whole, s.Core[composed.End..]);
    }

    /// <summary>The fewest and the most that a phrase such as "up to nine" allows.</summary>
    public static (int? Least, int? Most) Bounds(Token[] size) =>
        size.Where(t => t.Symbol == Token.Number).Select(t => t.Value).ToArray() switch
        {
            [var one, var other] => (Math.Min(one, other), Math.Max(one, other)),
            [var most] when size.Has("atmost", "maximum") => (null, most),
            [var least] when size.Has("atleast", "minimum", "more") => (least, null),
            [var exactly] => (exactly, exactly),
            _ => (null, null),
        };

    public static void Set(ParsedStatement s, KnownBody body, int? least, int? most, IEnumerable<Token> words)
    {
        if ((body.LeastSeats ?? least) > (body.MostSeats ?? most) || least > body.MostSeats || most < body.LeastSeats)
            return;
        body.LeastSeats ??= least;
        body.MostSeats ??= most;
        s.Notes.Describe(body, s, words);
    }

    // Not "has one vote", "has two co-chairs" or "consists of two members from each region".
    private static bool CountsPeople(PatternMatch match, Token[] core)
    {
        var isPerGroup = core[match.End..].Take(3).Any(t => t.Symbol == "each") && core.At(match.End) != ",";
        var countsOtherNoun =
            match.Words[^1].Symbol == Token.Number && match.End != core.Length && !WordLists.SmallWords.Contains(core.At(match.End));
        if (isPerGroup || countsOtherNoun)
            return false;
        if (match.Words[^1].Named is not { HasSeats: true } counted)
            return true;
        return counted == match.Body("body") || (counted.IsCommittee && !match.Words.Has("have"));
    }

    private static bool IsCountable(Token who, ParsedStatement s) =>
        who.Bodies.Count > 1
            ? s.Who.ListsOfficers && who.Bodies.All(b => b.Each is null)
            : who is not ({ IsPlural: true } or { Named.IsOffice: false });

    private static int Heads(PatternMatch entry) => Math.Max(1, entry["office"][0].Bodies.Count);

    private static void AddUp(ParsedStatement s, KnownBody body, Token[] list)
    {
        var entries = Entry.All(list).ToList();
        if (
            entries.Count < 2
            || Unknown.IsIn(list)
            || list.Has("each")
            || entries.Exists(e => e["office"] is [var who] && !IsCountable(who, s))
        )
            return;
        var sizes = entries.ConvertAll(e => e.Has("size") ? Bounds(e["size"]) : (Least: Heads(e), Most: Heads(e)));
        Set(
            s,
            body,
            sizes.Sum(z => z.Least ?? 0),
            sizes.TrueForAll(z => z.Most is not null) ? sizes.Sum(z => z.Most) : null,
            entries.SelectMany(e => e.Words)
        );
    }
}
