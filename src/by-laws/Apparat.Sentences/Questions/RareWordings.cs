namespace Apparat.Sentences;

/// <summary>Wordings that are too rare to be learned, and that change a whole answer. Each method takes the words of one sentence.</summary>
internal static class RareWordings
{
    private const string BoardWords = "board|council|committee|executive|director|trustee";

    // Not "the only members of the Finance Committee", nor "the only members who may sign".
    private const string OnlyMembers =
        "only|sole [voting] member !( who|that|which|with|to|entitled|allowed|permitted|able|eligible|authorised|authorized "
        + "| of|on .. committee|subcommittee|panel|board|council|group|team )";

    private static readonly TokenPattern SoleMembers = new([
        new(
            "rare/are-the-only-members",
            "The directors are the only members.",
            $"director|trustee|board .. [shall] be|constitute [their] {OnlyMembers}"
        ),
        new("rare/only-members-are", "Its only members are its trustees.", $"{OnlyMembers} .. be [their] [organisation] director|trustee"),
    ]);

    private const string OrdinaryMember = "member !( of board|committee|council )";

    private static readonly TokenPattern MadeToResign = new([
        new(
            "rare/made-to-resign",
            "The Board may require a member to resign from the Club.",
            $"shall require|compel|oblige|order {OrdinaryMember} ... to resign|withdraw|leave [from] organisation|membership"
        ),
        new(
            "rare/resignation",
            "The Board may require the resignation of a member.",
            $"shall require|demand resignation of {OrdinaryMember}"
        ),
    ]);

    private static readonly TokenPattern ThenToMembers = new([
        new(
            "rare/then-to-members",
            "before the members ratify it",
            "before|then .. member|membership|meeting .. ratify|ratification|approve|approval|vote"
        ),
        new("rare/ratified", "subject to ratification", "( subject to | pending | and ) ratification | ratified by"),
        new("rare/members-must-approve", "provided that the members approve it", "provided member|membership .. [shall] approve|ratify"),
        new("rare/and-members-vote", "by a vote of the Board, and a vote of the members", "vote .. and [majority|<share>] vote of member"),
        new(
            "rare/board-and-members",
            "by the Board and by the members",
            "director|board|trustee [,] and [by] [majority|<share>] [vote] [of] [voting] member"
        ),
    ]);

    // Not "an amendment that takes away a right", which leaves the board all others.
    private static readonly TokenPattern EveryAmendmentApproved = new([
        new(
            "rare/only-after-approval",
            "An amendment adopted by the Board takes effect only after approval by the members.",
            "amendment [adopted by *] [shall] take effect only after|with approval|consent by|of member &( $ | . | , by )"
        ),
        new(
            "rare/not-without-approval",
            "No amendment takes effect without the approval of the members.",
            "no amendment [shall] take effect without approval|consent by|of member &( $ | . | , by )"
        ),
    ]);

    private static readonly TokenPattern BackedByBoard = new(
        "rare/backed-by-board",
        "if recommended by the Board",
        "recommended|recommendation|approved|approval|consent|endorsed|endorsement|vote|majority [unanimously] [by] [majority|quorum|<share>] [vote] "
            + $"of|by [all] [organisation] [executive|management|steering|national|entire|full] {BoardWords}|officer"
    );

    // Members may be counted by what they hold: flats, lots or shares.
    private static readonly TokenPattern Summoned = new([
        new(
            "rare/summoned-by-holders",
            "A meeting is summoned by the Board or by the holders of four flats.",
            "meeting .. be called|convened|summoned ... of|by holder|owner of [atleast] amount=<number>|<share>"
        ),
        new(
            "rare/summoned-by-votes",
            "A meeting is called by the Board or by growers holding a tenth of the votes.",
            "meeting .. be called|convened|summoned ... or .. having|holding|representing|owning|have|hold [atleast] amount=<share> of .. vote|voting"
        ),
    ]);

    private static readonly TokenPattern OwnSuccessors = new(
        "rare/own-successors",
        "The Board shall choose its own successors.",
        $"{BoardWords} [shall] appoint|elect|choose|select|name their|its own successor"
    );

    private static readonly TokenPattern Age = new(
        "rare/age",
        "under the age of 18 years",
        "age|aged [of] [atleast] age=<length> | age=<length> ( old | of age | or older )"
    );

    private static readonly TokenPattern MissedQuorum = new(
        "rare/missed-quorum",
        "If a quorum is not present",
        "if|when|where ( .. no quorum | .. quorum .. not ) | adjourned|reconvened meeting"
    );

    private static readonly TokenPattern WhatCarries = new(
        "rare/what-carries",
        "The motion is carried by two thirds.",
        "motion|resolution|proposal [shall] [only] [be] carried|passed|pass|adopted|succeed|require|need"
    );

    private static readonly TokenPattern Gate = new(
        "rare/goes-forward-if",
        "The motion goes forward if the Committee votes for it.",
        "motion|proposal|petition|amendment [to|of ..] [shall|be] [only] ( go forward|ahead|on | proceed | put|referred|submitted|presented|considered .. ) "
            + $"[only] if|when|once !not .. {BoardWords} [so] vote|agree|approve|consent|recommend|decide|support|endorse"
    );

    private static readonly TokenPattern ChosenByBoard = new(
        "rare/chosen-by-board",
        "Directors are chosen by the Board.",
        $"be [by] appointed|appointment | elected|chosen|selected|filled .. by {BoardWords} | {BoardWords} shall elect|choose|select|appoint | {BoardWords} .. have power ... election"
    );

    private static readonly TokenPattern TakenToTheMembers = new(
        "rare/taken-to-the-members",
        "An expelled member may demand a general meeting.",
        "expelled|excluded|removed|terminated member|person shall .. call|demand|request|require|refer|ask .. general|special|membership meeting|assembly"
    );

    private static readonly TokenPattern NoAppeal = new(
        "rare/no-appeal",
        "There is no right of appeal.",
        "no|not [be|have] [any|further] [right of|to | subject|entitled to] appeal|appealed"
    );

    private static readonly TokenPattern CountedSupermajority = new(
        "rare/counted-supermajority",
        "A supermajority means seven of the nine directors.",
        "majority .. part=<number> [out] of whole=<number>"
    );

    private static readonly HashSet<string> Grounds = WordScanner.Set(
        "cause conduct misconduct absent absence miss missing fail failed failing failure violate violated violating violation breach breached "
            + "neglect neglected detriment detrimental disrepute ground derelict dereliction"
    );

    private static readonly HashSet<string> Clerical = WordScanner.Set(
        "spelling typographic typographical typo clerical grammar grammatical punctuation renumber renumbering editorial nonsubstantive"
    );

    public static bool MakesDirectorsTheOnlyMembers(Token[] words) => Affirms(SoleMembers, words);

    public static bool LetsTheBoardNameSuccessors(Token[] words) => Affirms(OwnSuccessors, words);

    public static bool FollowsAMissedQuorum(Token[] words) => MissedQuorum.IsIn(words);

    public static bool SaysWhatCarriesIt(Token[] words) => WhatCarries.IsIn(words);

    /// <summary>The numbers of years that are somebody's age.</summary>
    public static IEnumerable<int> AgesIn(Token[] words) => Age.All(words).Select(found => found["age"][0].Value);

    public static bool MakesAMemberResign(Token[] words) => Affirms(MadeToResign, words);

    public static bool TakesAnExpulsionToTheMembers(Token[] words) => Affirms(TakenToTheMembers, words);

    /// <summary>Whether it speaks of an appeal only to say that there is none.</summary>
    public static bool DeniesAppeal(Token[] words) =>
        NoAppeal.IsIn(words)
        && words.Count(word => word.Has("appeal", "appealed")) == 1
        && !words.Has("except", "other", "unless", "until", "after");

    public static bool IsClerical(Token[] words) =>
        words.Has(Clerical) || words.Where((word, at) => word.Symbol == "non" && words.At(at + 1) == "substantive").Any();

    /// <summary>"By the Board, or by the members" gives two ways, and not two steps.</summary>
    public static bool GoesOnToTheMembers(Token[] words) =>
        ThenToMembers.Find(words) is { } step
        && !words[step.Start..step.End].Has("or")
        && !words.Has("without")
        && !words.Where((word, at) => word.Symbol == "or" && words.At(at + 1) == "by").Any();

    public static bool LetsTheMembersApproveEveryAmendment(Token[] words) =>
        EveryAmendmentApproved.IsIn(words) && !words.Has("if", "where", "when", "unless", "except", "or");

    /// <summary>"Recommended by the Board" is a condition, unless an "or" nearby makes it one way of several.</summary>
    public static bool NeedsTheBoard(Token[] words) =>
        BackedByBoard.All(words).Any(found => !words[Math.Max(0, found.Start - 4)..Math.Min(words.Length, found.End + 4)].Has("or"));

    /// <summary>Whether it speaks of an appointment, or of a choice by the board.</summary>
    public static bool LetsTheBoardChoose(Token[] words) => ChosenByBoard.IsIn(words);

    /// <summary>Whether a removal or an expulsion takes a reason.</summary>
    public static bool NeedsGrounds(Token[] words) =>
        Enumerable
            .Range(0, words.Length)
            .Where(at => Grounds.Contains(words[at].Symbol) && words.At(at + 1) is not ("committee" or "panel"))
            .Any(at =>
                words.At(at - 1) != "without" && (words.At(at - 2), words.At(at - 1)) is not ("without", "show" or "showing" or "any")
            );

    /// <summary>How many holders can have a meeting called; null if it names none.</summary>
    public static CanonicalAnswer? FindSummoners(Token[] words) => Summoned.Find(words)?["amount"][0].Count?.Spelling;

    /// <summary>Whether a motion reaches a vote only if the board agrees.</summary>
    public static bool MakesTheBoardAGate(Token[] words) => Affirms(Gate, words);

    /// <summary>Whether it asks for a supermajority, and gives no share.</summary>
    public static bool AsksForASupermajority(Token[] words) => words.Any(IsSupermajority) && !words.Has(Token.Share);

    /// <summary>The heads that it counts for a supermajority: 7 of 9. Null if it counts none.</summary>
    public static (int Part, int Whole)? SupermajorityIn(Token[] words) =>
        CountedSupermajority.All(words).FirstOrDefault(found => IsSupermajority(words[found.Start])) is { } counted
        && (counted.Number("part"), counted.Number("whole")) is ({ } part, { } whole)
        && part <= whole
        && 2 * part > whole
            ? (part, whole)
            : null;

    /// <summary>The name in "members of the Stewardship", unless it is a word for the whole organisation; null if there is none.</summary>
    public static string? BodyWithMembersIn(Token[] words) =>
        words
            .Where((word, at) => words.At(at - 2) == "member" && words.At(at - 1) == "of" && word is { IsCapital: true, Article: not null })
            .FirstOrDefault(word => word.Symbol is not ("organisation" or "general" or "group" or "chapter" or "union"))
            ?.Text;

    private static bool IsSupermajority(Token word) => word.Symbol == "majority" && word.Has("supermajority", "super");

    private static bool Affirms(TokenPattern wording, Token[] words) =>
        wording.Find(words) is { } found && !words[..found.End].Has("not", "no", "nor", "nobody");
}
