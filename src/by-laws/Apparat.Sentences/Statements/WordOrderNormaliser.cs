namespace Apparat.Sentences;

/// <summary>Puts roundabout constructions in the plain order of subject, verb and object, so that no frame has to know them.</summary>
internal static class WordOrderNormaliser
{
    private static readonly TokenPattern Duty = new([
        new(
            "paraphrase/it-is-the-duty-of",
            "It is the duty of the Secretary to keep the roll.",
            "^ it ( be duty|responsibility|function of | belong|fall to ) who=WHO [:] to"
        ),
        new(
            "paraphrase/the-duty-is-to",
            "The duty of the Secretary shall be to keep the roll.",
            "^ [main|primary] charge|duty|responsibility|role|function of who=<body> be [:] to"
        ),
        new(
            "paraphrase/label",
            "The Secretary: shall keep the roll.",
            "^ who=WHO : ( shall | &have|be|take|keep|appoint|elect|convene|call|decide"
                + "|maintain|manage|act|serve|set|prepare|amend|remove|admit|approve|meet|fill )"
        ),
    ]);
    private static readonly TokenPattern Duties = new(
        "paraphrase/responsible-for",
        "The Secretary is responsible for keeping the roll.",
        "^ ( duty|responsibility of|for who=<body> [shall] are=be|include | who=<body> are=( be responsible for ) ) "
            + "[:] verb=calling|convening|presiding|maintaining|keeping|making|acting|assuming|performing|serving !( ... , )"
    );

    private static readonly TokenPattern Vested = new(
        "paraphrase/power-is-vested",
        "The power to expel members is vested in the Board.",
        "^ power|right|authority to what=.. be=( be vested|reserved | [shall] rest|lie|belong ) "
            + "[only|solely] in|with|within|to who=WHO"
    );
    private static readonly TokenPattern Including = new(
        "paraphrase/including-the-power",
        "The Board manages the club, including the power to expel members.",
        "( ^ | , ) <body> [shall] have|manage|run|exercise ... and=including shall=( power|authority [and power|authority] [:] to )"
    );
    private static readonly TokenPattern Occasion = new(
        "paraphrase/absence-first",
        "The Vice Chair shall in the absence of the Chair preside.",
        "^ <body> shall when=( in|during absence of <body> )"
    );
    private static readonly TokenPattern WithoutSubject = new(
        "paraphrase/no-subject",
        "In the absence of the Chair, shall preside.",
        "^ in|during absence of <body> , &serve|act|perform|assume|preside|shall"
    );
    private static readonly TokenPattern PlusOne = new(
        "paraphrase/half-plus-one",
        "The quorum is half of the members plus one.",
        "half=<share> [of] [number of] <body> one=( [,] plus <number> ) !<body>"
    );
    private static readonly TokenPattern Its = new(
        "paraphrase/its-tasks",
        "Its tasks include the election of the Chair.",
        "^ ( its=their noun=task|duty|power|responsibility|function | following be subject to its=their noun=decision|resolution )"
    );
    private static readonly TokenPattern OnlyBy = new([
        new(
            "paraphrase/not-except-by",
            "These by-laws may not be amended except by the members.",
            "( ^ no=no | no=not ) ... amended|altered|changed|made|removed|expelled|terminated|dissolved|admitted|dismissed "
                + ".. but=( except|unless &by|with|on|at | unless [it be] approved|passed|adopted &by )"
        ),
        new(
            "paraphrase/not-unless",
            "These by-laws may not be amended unless two thirds of the members agree.",
            "( ^ no=no | no=not ) ... amended|altered|changed|removed|expelled|terminated|dissolved|dismissed "
                + ".. unless=unless PART .. vote|agree|approve"
        ),
    ]);

    // "Appointed and may be removed by the Board", "hired by and answers to the Board"
    private static readonly TokenPattern SharedAgent = new([
        new(
            "paraphrase/appointed-and-removed",
            "The Treasurer is appointed and may be removed by the Board.",
            "be appointed|elected|hired|chosen|selected [,] and between=be removed|dismissed|recalled [,] by"
        ),
        new(
            "paraphrase/appointed-and-answers",
            "The Treasurer is appointed by and answers to the Board.",
            "be appointed|elected|hired|chosen|selected by "
                + "between=( [,] and [shall|be] report|answer|accountable|responsible|answerable to [,] )"
        ),
    ]);

    private static readonly TokenPattern Relative = new([
        new(
            "paraphrase/who",
            "The members elect the Treasurer, who shall keep the books.",
            "who=( BODIES | <meeting> ) [for [term|period of] <length>] "
                + "( [,] ( each|all|both of whom | who|which ) &( shall|be|decide|meet|hold|serve|elect ) | , all|each &elected|appointed )"
        ),
        new(
            "paraphrase/at-which",
            "The club holds a general meeting, at which the members elect the Board.",
            ", at which [<meeting>|time] &WHO"
        ),
        new(
            "paraphrase/of-whom",
            "The Board has seven directors, of whom two are students.",
            ", of whom &<number> | ,|and who=<number> of whom"
        ),
    ]);
    private static readonly TokenPattern Insertion = new([
        new(
            "paraphrase/insertion",
            "The Board, which meets in the boathouse, shall elect the Chair.",
            "aside=( , ( PREPOSITION | who|which|including|none|whether|each|being|acting|voting|however|though|although ) ... , ) "
                + "&shall|be|have"
        ),
        new(
            "paraphrase/insertion-after-shall",
            "The Board shall, in spring, elect the Chair.",
            "shall aside=( , .. , | within <length> !of|after|from )"
        ),
    ]);

    /// <summary>"It is the duty of the Clerk to ..." as "the Clerk shall ...", and "not ... except by" as "by".</summary>
    public static Token[] Plain(Token[] words, ReadingContext context)
    {
        if (Duty.At(words, 0) is { } duty)
            words =
            [
                .. duty["who"],
                .. words.At(duty.End) is "be" or "have" ? [] : new[] { Token.Join("shall", duty.Words[^1..]) },
                .. words[duty.End..],
            ];
        if (Duties.At(words, 0) is { } duties && PlainVerb(duties["verb"][0]) is { } verb)
            words =
            [
                .. duties["who"],
                Token.Join("shall", duties["are"]),
                verb,
                .. words[duties.End..].Select((t, i) => i == 1 && words[duties.End].Symbol == "and" ? PlainVerb(t) ?? t : t),
            ];
        if (Vested.Find(words) is { } vested)
            words = [.. vested["who"], Token.Join("shall", vested["be"]), .. vested["what"], .. words[vested.End..]];
        if (Its.At(words, 0) is { } its && context.Forum is { } forum && context.Topic.Contains(forum))
            words = [Naming(its["its"], [forum]), Token.Join("have", its["its"]), Token.Join("task", its["noun"]), .. words[its.End..]];
        if (Including.Find(words) is { } including && !words.Has("not", "no", "delegate", "except"))
            words =
            [
                .. words[..including.End].Except(including["and"]).Except(including["shall"]),
                Token.Join("and", including["and"]),
                Token.Join("shall", including["shall"]),
                .. words[including.End..],
            ];
        if (PlusOne.Find(words) is { } plus && plus["half"][0] is var half && half.Value * 2 == half.Unit && plus.Number("one") == 1)
            words = [.. words.Except(plus["one"]).Select(t => t == half ? Token.Join("majority", [t]) : t)];
        if (SharedAgent.Find(words) is { } shared)
            words = [.. words.Except(shared["between"])];
        if (Occasion.Find(words) is { } occasion)
            words = [.. occasion["when"], Token.Join(",", occasion["when"][^1..]), .. words.Except(occasion["when"])];
        if (WithoutSubject.At(words, 0) is { } opening && context.Topic is [{ IsOffice: true }])
            words = [.. words[..opening.End], Naming(opening.Words[^1..], context.Topic), .. words[opening.End..]];
        // Under the heading of an office, its duties often have no subject.
        if (words is [{ Symbol: "shall" } modal, ..] && !modal.Has("should") && context.Topic is [{ IsOffice: true }])
            words = [Naming([modal], context.Topic), .. words];
        return OnlyBy.Find(words) is { } only
            ? [.. words.Except(only["no"]).Except(only["but"]).Select(t => only["unless"].Contains(t) ? Token.Join("if", [t]) : t)]
            : words;
    }

    /// <summary>The relative clauses that state something of their own: "two auditors, who may not be directors".</summary>
    public static IEnumerable<Token[]> Relatives(Token[] words)
    {
        var verb = StatementGrammar.MainVerb(words);
        foreach (var match in Relative.All(words).Where(m => m.Start > verb && verb >= 0))
        {
            var rest = words[match.End..];
            // "A member who is absent" only says which member, and "a chair" of some committee is not the Chair.
            if (
                (match.Words.Has(",") || rest[0].Has("shall", "must", "may"))
                && !(words.Has("consist") && match["who"] is [{ Named.Noun: "chair", Article.Symbol: "a" }])
            )
                yield return
                [
                    .. Antecedent(match),
                    .. rest.At(0) is "elected" or "appointed" ? new[] { Token.Join("be", match.Words[^1..]) } : [],
                    .. rest,
                ];
        }
    }

    /// <summary>The words without what is set off by commas before the verb.</summary>
    public static Token[] WithoutInsertions(Token[] words)
    {
        foreach (var match in Insertion.All(words).Where(m => StatementGrammar.MainVerb(words[..m.Start]) < 0).Take(1))
        {
            if (match.Words[0].Symbol == "shall" || !WordLists.Prepositions.Contains(words.At(0)))
                return [.. words.Except(match["aside"])];
        }
        return words;
    }

    /// <summary>One token for words that stand for some bodies.</summary>
    public static Token Naming(Token[] words, KnownBody[] bodies)
    {
        var token = Token.Join(Token.Body, words);
        token.Bodies = bodies;
        return token;
    }

    private static Token? PlainVerb(Token gerund) =>
        gerund.Symbol is [.. var stem, 'i', 'n', 'g'] && Array.Find([stem, stem + "e"], WordLists.Verbs.Contains) is { } verb
            ? Token.Join(verb, [gerund])
            : null;

    // In a list, "who" is the last entry, and "each of whom" is all of them.
    private static Token[] Antecedent(PatternMatch match) =>
        !match.Words.Has("who", "which") || match["who"] is [] or [_, { Symbol: "and" }, { Article: null, Symbol: Token.Body }]
            ? match["who"]
            : match["who"][^1..];
}
