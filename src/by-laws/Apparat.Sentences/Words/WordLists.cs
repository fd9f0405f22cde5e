namespace Apparat.Sentences;

/// <summary>The words and phrases that several patterns share.</summary>
internal static class WordLists
{
    private const string PrepositionWords =
        "of to in on at by for from with without within under after before between during among as "
        + "until through into against over outside throughout following pursuant according notwithstanding";
    private const string JoiningWords =
        ", ; : <open> <close> and or but nor who whom whose which that if unless when where while except provided "
        + "subject then shall be have not no only each all both it they their them there those so atleast atmost";

    public static HashSet<string> Prepositions { get; } = WordScanner.Set(PrepositionWords);

    /// <summary>Words that cannot be part of a name.</summary>
    public static HashSet<string> SmallWords { get; } =
        WordScanner.Set($"{PrepositionWords} {JoiningWords} <number> <share> <length> 's was were been neither");

    /// <summary>Verbs of procedure, by which the main verb is found in a sentence without "shall".</summary>
    public static HashSet<string> Verbs { get; } =
        WordScanner.Set(
            "elect appoint choose select pick designate nominate coopt remove dismiss recall expel exclude suspend "
                + "admit accept approve confirm amend alter decide convene call meet consist serve hold keep maintain "
                + "fill require need constitute form take make set draw prepare act replace represent preside retire cease "
                + "become remain provide pass adopt delegate count sit attend propose succeed expire end include mean "
                + "deputise deputize stand assume perform receive deliberate lose last resolve determine hear exercise "
                + "give send invite manage carry prevail coordinate oversee assist supervise organise organize look run"
        );

    /// <summary>Words that can narrow or reverse what a sentence says.</summary>
    public static HashSet<string> Limiting { get; } =
        WordScanner.Set(
            "not no nor nobody neither none only if unless except provided subject when where while "
                + "until without during but after whichever who otherwise first initial notwithstanding "
                + "solely exclusive exceptional certain recommendation proposal consent approval"
        );

    /// <summary>Nouns by which a body's size is counted, whoever sits there.</summary>
    public static HashSet<string> Seats { get; } = WordScanner.Set("member people person");

    /// <summary>Nouns for those who belong to a body, besides the classes of <c>link-words.txt</c>.</summary>
    public static HashSet<string> People { get; } = WordScanner.Set("individual alternate substitute");

    /// <summary>Words for people who belong to a body, but fill none of its seats.</summary>
    public static HashSet<string> WithoutVote { get; } = WordScanner.Set("alternate substitute nonvoting");

    /// <summary>Words that add somebody to a list of members, or multiply it.</summary>
    public static HashSet<string> Additions { get; } =
        WordScanner.Set("exofficio plus together addition additional well each per : <number>");

    /// <summary>Words after which such a list names people who do not belong to it: "appointed by the Chair".</summary>
    public static HashSet<string> BeforeOthers { get; } = WordScanner.Set("by with to");

    /// <summary>Words on filling or holding seats.</summary>
    public static HashSet<string> Tenure { get; } =
        WordScanner.Set(
            "term serve serving sit seat office retire retiring expire staggered rotate rotation renewed replaced "
                + "reelected reelection election elected appointed chosen"
        );

    /// <summary>Words that say that seats come up.</summary>
    public static HashSet<string> Turnover { get; } =
        WordScanner.Set("up retire retiring expire expiring rotate replaced renewed vacant open opening step leave leaving off");

    /// <summary>Verbs after which "each year" is about seats, although they do not say so themselves.</summary>
    public static HashSet<string> Holding { get; } = WordScanner.Set("come end serve sit stand change vote hold");

    /// <summary>Words of a count of votes.</summary>
    public static HashSet<string> Voting { get; } = WordScanner.Set("vote majority");

    /// <summary>Words that bring in the votes for a decision.</summary>
    public static HashSet<string> Needing { get; } = WordScanner.Set("need needed take require required win winner");

    /// <summary>Words that show that some votes neither fill nor empty an office.</summary>
    public static HashSet<string> OtherVotes { get; } = WordScanner.Set("quorum amend amended amendment");

    /// <summary>Words on how often somebody may hold an office.</summary>
    public static HashSet<string> Repeating { get; } = WordScanner.Set("again limit");

    /// <summary>Words that make a term everybody's, and not that of the last one named.</summary>
    public static HashSet<string> Everybody { get; } = WordScanner.Set("each all");

    /// <summary>The phrases that patterns name in capitals.</summary>
    public static Dictionary<string, string> Phrases { get; } =
        new()
        {
            ["PREPOSITION"] = PrepositionWords.Replace(' ', '|'),
            ["STOP"] = "$ | &,|:|@|.|;|?|!|and|but|so|although|#",
            ["WHO"] = "<body>|<meeting>",
            ["AND"] = ", [and|or] | and [or] | or | as well as",
            ["COUNT"] = "[atleast|atmost|between] <number> [or more | [,] [to|and|or|but] atmost <number> | to|and|or <number>]",
            ["BODIES"] = "[COUNT [of]] <body> {[, agent|employee] AND [of] [COUNT] <body>}",

            // After "the Board" comes an edge; after the first word of "Board decisions" none does.
            ["EDGE"] =
                "$ | ~ | PREPOSITION | ,|;|:|and|or|but|who|whose|which|that|shall|be|have|each|it|they"
                + "|present|consist|only|alone|itself|together|chosen|held|found|given|made|require|need"
                + "|take|though|although|whom|plus|exofficio|<length>|atleast|subject|because|once|then|there",
            ["PART"] = "[atleast|over | more than] ( <share> | [absolute] majority )",
            ["AMOUNT"] = "PART [or more] | [atleast] <number> [or more]",
            ["PORTION"] =
                "AMOUNT [majority] [of] [all|their] [[total|whole|entire|authorised|authorized|fixed] number|vote|strength of "
                + "| [total] voting right|power|interest of] <body> "
                + "| <body> [together] ( holding|representing|having | [who] ( entitled to | shall ) cast|vote ) PART",
            ["PRESENT"] =
                "[,] [who|that be] [personally|physically|then] ( present|attending|participating|represented|appearing "
                + "| in attendance | who have appeared | taking part ) [in person] [or ( by proxy | represented [by proxy] )]",
            ["ENTITLED"] = "[who be] entitled|eligible|qualified to vote | who shall vote | with|having ( voting right | right to vote )",
            ["APPROVAL"] = "[advice and] {prior|written|express} consent|approval|agreement|concurrence|confirmation|ratification of|by",
            ["RULES"] = "[organisation 's | their] [present] bylaw|article|rule|document !( of order|procedure | and regulation )",
            ["VACANCY"] = "[casual|interim] vacancy | vacant|vacated|open|unfilled seat|position|office|post|place",
            ["PERSON"] =
                "[COUNT] {other|another|additional|more|eligible|suitable|qualified|natural} "
                + "( person|people|individual|anyone|someone|candidate | <body> )",
            ["SPAN"] = "[calendar|fiscal|financial|academic|business|school] year|month|quarter|week|semester",
            ["YEARLY"] =
                "year|season|spring|summer|autumn|fall|winter"
                + "|january|february|march|april|may|june|july|august|september|october|november|december",
            ["RHYTHM"] =
                "[atleast] ( on monthly|quarterly|weekly|yearly|annual basis | on first|second|third|fourth|last|1st|2nd|3rd|4th "
                + "monday|tuesday|wednesday|thursday|friday|saturday|sunday of month "
                + "| once|twice [in|during] [each] ( SPAN | <length> | [school|academic] term ) | termly "
                + "| <number> time [in|during] [each] ( SPAN | [period of] <length> ) | [in] each [other|second] ( SPAN | <length> ) "
                + "| [once | twice | <number> time | half|semi|bi] annually|yearly|monthly|quarterly|weekly|biennially|semiannually )",
        };
}
