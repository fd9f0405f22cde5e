namespace Apparat.Sentences;

/// <summary>Makes one token of each phrase that names a body, its members or its meeting.</summary>
internal static class BodyMentionMarker
{
    private const string Which = "{" + BodyNouns.Adjectives + " [and|or &appointed|elected]}";
    private const string Sorts =
        "each|all|next|following|succeeding|subsequent|first|regular|ordinary|annual|special|general|business|emergency"
        + "|monthly|quarterly|scheduled|regularly|other|congregational|plenary|noticed|stated|governance|additional|urgent";
    private const string Sort = "{" + Sorts + " [,] [and|or &" + Sorts + "]}";
    private const string Ours = "[of organisation]";

    private static readonly TokenPattern SomeCommittee = new(
        "mention/some-committee",
        "The Board may set up ad hoc committees.",
        "{( standing|special|temporary|permanent|disciplinary | ad hoc ) [,] [and|or]} committee|subcommittee"
    );

    private static readonly TokenPattern Composition = new(
        "mention/composition",
        "The Board consists of the Chair and six members.",
        "body=<body> [,] [which] [shall|be] ( consist | have|of COUNT $ )"
    );

    private static readonly TokenPattern Meeting = new([
        new(
            "mention/meeting-of",
            "Meetings of the Board are short.",
            $"{Sort} meeting|session|assembly of {Which} [member of] "
                + "( name=<body> | [general|organisation] all=member|membership|organisation ) [of organisation|<body>]"
        ),
        new(
            "mention/whose-meeting",
            "Board meetings are short.",
            $"{Sort} ( name=<body> | all=member|membership|organisation|body ) ['s] {Sort} meeting|assembly {Ours}"
        ),
        new(
            "mention/meeting",
            "The annual general meeting is short.",
            $"[member|organisation in] {Sort} ( all=agm|egm|sgm|assembly | meeting | name=<meeting> ) {Ours}"
        ),
    ]);

    private static readonly TokenPattern People = new([
        new("mention/officers", "The officers wear blue.", $"{Which} officer=( [organisation|<body>] officer [of organisation|<body>] )"),
        new(
            "mention/members-serving-on",
            "Members serving on the Board wear blue.",
            $"{Which} member ( who|that [currently] serve|sit | [who be] [currently] serving|sitting ) as|on name=<body>"
        ),
        new(
            "mention/members-of",
            "Members of the Board wear blue.",
            $"{Which} member|membership [, or more ,] [exofficio] of|on {Which} name=<body> [of organisation|<body>]"
        ),
        new(
            "mention/name",
            "The Board wears blue.",
            $"[<body>|organisation 's | their] {Which} name=<body> "
                + $"[['s] {Which} member|membership] [atlarge] [of organisation | of owner=<body>]"
        ),
        new(
            "mention/members-of-the-club",
            "Members of the club wear blue.",
            $"{Which} all=( member|membership of organisation | organisation ['s] {Which} member|membership | general membership )"
        ),
        new(
            "mention/their-number",
            "The directors send one of their number.",
            $"[all [of]] own=their [own] {Which} member|membership|number|rank|midst"
        ),
        new("mention/people", "Three people make tea.", $"{Which} [natural] person|people|individual"),
        new(
            "mention/members",
            "Members wear blue.",
            $"{Which} [general] member|membership [atlarge] !( of !organisation|whom|which|atleast|<length> )"
        ),
    ]);

    public static Token[] Mark(Token[] tokens, ReadingContext context)
    {
        tokens = MarkNames(tokens, context);
        var marked = new List<Token>(tokens.Length);
        for (var at = 0; at < tokens.Length; )
        {
            var mention =
                Meeting.At(tokens, at) is { } meeting ? OfMeeting(meeting, marked, context)
                : People.At(tokens, at) is { } people ? OfPeople(people, marked, context)
                : null;
            marked.Add(mention ?? tokens[at]);
            at += mention?.Parts.Length ?? 1;
        }
        return [.. marked];
    }

    /// <summary>Whether "chair" or "delegate" is a verb here.</summary>
    public static bool IsVerb(Token[] tokens, int at) =>
        tokens[at] is { Symbol: "chair" or "delegate" or "minister" or "commission", Article: null } word
        && (
            tokens.At(at - 1) is "shall" or "not"
            || (!word.IsCapital && tokens.At(at - 1) == "to")
            || tokens.At(at + 1) is "their" or "decision" or "power" or "authority"
            || (word is { Symbol: "delegate", IsPlural: false, IsCapital: false } && tokens.At(at - 1) is "," or "or" or "and" or "")
        );

    private static Token[] MarkNames(Token[] tokens, ReadingContext context)
    {
        var marked = new List<Token>(tokens.Length);
        for (var at = 0; at < tokens.Length; )
        {
            var name = NameAt(tokens, at, context) is var (body, end)
                ? Mention(body.Kind == BodyKind.Meeting ? Token.Meeting : Token.Body, tokens[at..end], body)
                : OwnName(tokens, at, marked, context);
            marked.Add(name ?? tokens[at]);
            at += name?.Parts.Length ?? 1;
        }
        return [.. marked];
    }

    // In "the members of Riverside Rowing", the words with capitals are the organisation.
    private static Token? OwnName(Token[] tokens, int at, List<Token> before, ReadingContext context)
    {
        if (before is not [.., { Symbol: Token.Body or "member" or "membership" or "officer" or "meeting" or "bylaw" }, { Symbol: "of" }])
            return null;
        var end = at;
        while (
            end < tokens.Length
            && (tokens[end].IsCapital || (end > at && tokens[end].Symbol is Token.Number or "of" or "organisation"))
            && tokens[end].Symbol is not ("shall" or "be")
        )
        {
            if (
                tokens[end].Symbol is "member" or "membership" or "meeting" or "assembly" or "officer"
                || NameAt(tokens, end++, context) is not null
            )
                return null;
        }
        return end > at ? Token.Join("organisation", tokens[at..end]) : null;
    }

    private static (KnownBody Body, int End)? NameAt(Token[] tokens, int at, ReadingContext context)
    {
        var (word, found) = (tokens[at], context.Who.At(tokens, at));
        if (found?.End > at + 1)
            return found;
        if (
            word.Symbol is "member" or "officer"
            || tokens.At(at - 1) is "hoc" or "temporary"
            || word is { Symbol: "board", IsPlural: true }
            || IsVerb(tokens, at)
            || (word.Symbol is "session" or "executive" or "conference" && !word.IsCapital)
        )
            return null;
        if (SomeCommittee.At(tokens, at) is not { } committee || (word.Symbol == "special" && tokens.At(committee.End) == "meeting"))
            return found;
        var isAny =
            word.Symbol != "committee"
            || word.IsPlural
            || (
                !word.IsCapital
                && (word.Article?.Symbol is "a" or "any" || tokens.At(at - 1) == "each")
                && (found is null || tokens.At(at + 1) is not ("member" or "meeting" or "of" or "consist"))
            );
        var near =
            context.Topic is [{ Noun: "committee" } topic]
            && !(isAny ? topic == context.Who.Governing : topic == context.Who.UnnamedCommittee)
                ? topic
                : null;
        if (
            (near is null || near == context.Who.UnnamedCommittee)
            && committee.Words.Has("hoc", "temporary")
            && !committee.Words.Has("standing")
            && context.Who.UnnamedCommittee == context.Who.Find("standing committee")
        )
            return null;
        return (near ?? (isAny ? null : found?.Body ?? context.LastCommittee) ?? context.Who.UnnamedCommittee) is { } body
            ? (body, committee.End)
            : null;
    }

    private static Token OfMeeting(PatternMatch match, List<Token> before, ReadingContext context)
    {
        if (match.Words is [.., { Symbol: "general" or "annual" } sort, { Symbol: "meeting" or "assembly" } noun])
            context.Who.GeneralMeeting?.Also.Add($"{Writing.Capital(sort.Symbol)} {Writing.Capital(noun.Symbol)}");
        if (match.Body("name") is { IsOffice: false } named)
            return Mention(Token.Meeting, match.Words, named);
        var isGeneral =
            match.Has("all")
            || match.Words.Has("general", "annual", "congregational", "business")
            || before is [{ Symbol: "organisation" }, .., { Symbol: "hold" }];
        return isGeneral && context.Who.GeneralMeeting is { } members
            ? Mention(Token.Meeting, match.Words, members)
            : Mention(Token.Meeting, match.Words, context.Forum, vague: true);
    }

    private static Token? OfPeople(PatternMatch match, List<Token> before, ReadingContext context)
    {
        var (who, words) = (context.Who, match.Words);
        if (match.Has("officer"))
        {
            var officers = Token.Join(Token.Body, words);
            officers.Bodies = who.Officers;
            return officers;
        }
        if (match.Body("name") is { } named)
        {
            // The chair of some other committee is not the Chair.
            var isOther = match.Body("owner") is { IsCommittee: true } owner && owner != named && owner != (named.Of ?? who.Governing);
            return Mention(Token.Body, words, isOther ? null : named);
        }
        if (Composed(before) is { } whole)
            return Mention(Token.Body, words, whole);
        if (match.Has("all"))
            return Mention(Token.Body, words, who.Membership);
        if (words[^1].Symbol is "person" or "people" or "individual")
            return null;
        if (match.Has("own"))
            return Mention(
                Token.Body,
                words,
                (
                    before is [{ Named.IsOffice: false } subject, ..] && !before.Exists(t => t.Symbol == "be")
                        ? subject
                        : before.FindLast(t => t.Named is { IsOffice: false })
                )?.Named
                    ?? context.Forum
            );
        if (words is [{ Symbol: "membership", Parts: [] } membership] && membership.Article?.Symbol != "the")
            return null;
        if (words.Has("atlarge") && !words.Has("membership"))
            return Mention(Token.Body, words, context.Topic is [{ IsCommittee: true } own] ? own : who.Governing);
        // Such members are not those of the board, unless a heading or the sentence itself speaks of its meetings.
        if (who.MayHaveVotelessMembers && context.Topic is [] && !before.Exists(t => t.Symbol == Token.Meeting))
            return Mention(Token.Body, words, body: null);
        var members = who.Membership is { Noun: "member" or "congregation" or "shareholder" or "owner" }
            ? who.Membership
            : context.Forum ?? who.Governing;
        return Mention(Token.Body, words, members, vague: !words.Has("membership"));
    }

    // In "the Board consists of the Chair and six members", the six are members of the Board.
    private static KnownBody? Composed(List<Token> before) =>
        before is [.., { Symbol: Token.Number }] && Composition.Find([.. before])?.Body("body") is { IsCommittee: true } body ? body : null;

    private static Token Mention(string symbol, Token[] words, KnownBody? body, bool vague = false)
    {
        var token = Token.Join(symbol, words);
        (token.Bodies, token.IsVague) = (body is null ? [] : [body], vague);
        return token;
    }
}
