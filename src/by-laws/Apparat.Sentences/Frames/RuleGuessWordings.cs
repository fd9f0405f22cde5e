namespace Apparat.Sentences;

/// <summary>The key words from which <see cref="RuleGuesser"/> suggests rules. The examples are odd, because no frame may read them.</summary>
internal static class RuleGuessWordings
{
    public static readonly TokenPattern OfPower = new([
        new(
            "guess/verb-of-power",
            "The Board never wanted to dissolve anything.",
            "elect|appoint|coopt|remove|dismiss|recall|expel|suspend|admit|nominate|veto|override|overrule"
                + "|amend|dissolve|convene|retire|exofficio|nonvoting|ineligible|reelection|vacancy|vacant"
        ),
        new(
            "guess/participle-of-power",
            "No rower should feel hurt to be suspended from office.",
            "be|or elected|reelected|appointed|coopted|removed|dismissed|recalled"
                + "|expelled|suspended|admitted|nominated|amended|dissolved|convened|eligible"
        ),
        new(
            "guess/majority",
            "The Board likes a majority vote less than harmony.",
            "by|with|require|need [atleast] majority|unanimous|plurality|<share> "
                + "| majority|<share> vote|majority | quorum be|of | constitute quorum | quorate|referendum"
        ),
        new(
            "guess/procedure",
            "The Board frowns on an appeal.",
            "quorum|proxy|delegate .. <body>|<number>|power | be subject to APPROVAL | special resolution | <share> of <body> "
                + "| terminate|terminated|excluded|expulsion|appeal|removal|revoke|disqualified | shall not serve "
                + "| in|to|on|for application for membership | <length> ['s] notice | make amendment | ^ amendment "
                + "| amendment|change to|of .. bylaw | number of <body> | <body> be member of | election be held|called "
                + "| vote to | exclusion|admission|appointment of <body> | <share> of | from floor | cease to | <length> term"
        ),
        new(
            "guess/tenure",
            "The Board frowns on a petition.",
            "leave office | dismissal|dissolution|modification of | be ratified|vacated | unexpired | between <meeting> "
                + "| most vote | <body> be present | have quorum | petition|requisition | be wound up | consecutive term "
                + "| hold .. office|position | hire|hired | be voted | serve as <body> | membership be acquired|granted|ended"
        ),
        new(
            "guess/censure-or-election",
            "The Board frowns on impeachment.",
            "countermanded|impeached|impeachment|overruled | no confidence | election .. be held|conducted "
                + "| by election | deemed|declared elected | voting privilege | ^ only .. shall vote"
        ),
        new(
            "guess/voting-right",
            "The Board frowns on a term limit.",
            "casting vote | not|no vote | voting right | right to vote | only <body> .. shall vote "
                + "| term of office | term limit | secret ballot | <body> [shall|be] consist"
        ),
    ]);

    public static readonly TokenPattern Matter = new([
        new(
            "guess/matter-requires",
            "A sale of the boathouse requires a two-thirds majority.",
            "^ what=.. ( [shall] require|need | be approved|adopted|decided|authorised|authorized )"
        ),
        new(
            "guess/required-for-matter",
            "A two-thirds majority is required for a sale of the boathouse.",
            "^ be required|needed|necessary for what=.. $"
        ),
    ]);

    public static readonly TokenPattern OfBusiness = new(
        "guess/business",
        "The Board settles business about boats by majority.",
        "decision|question|motion|resolution|proposal|matter|decide|decided|business | ^ be | ^ vote"
    );

    public static readonly TokenPattern OfRules = new(
        "guess/rules",
        "These by-laws change with the seasons.",
        "amend|amended|amendment|alter|altered|alteration|change|changed"
    );

    public static readonly (TokenPattern Cue, RuleTemplate Form)[] OverSeats =
    [
        (
            new(
                "guess/vacancy",
                "The Board worries about filling a vacancy.",
                "fill|filled|filling ... VACANCY | VACANCY ... fill|filled|appoint|elect|election|appointed|elected "
                    + "| ( ^ | , | definitive ) replacement|successor ( be | take ) | to fill"
            ),
            RuleTemplate.FillsVacancies
        ),
        (
            new(
                "guess/removal",
                "Lazy rowers fear to be removed.",
                "( remove|dismiss|recall | ^ removal|dismissal of ) <body> | be|or removed|dismissed|recalled | no confidence"
            ),
            RuleTemplate.Dismisses
        ),
        (
            new(
                "guess/size",
                "The Board talks of fixing the number of seats.",
                "fix|fixing|fixed|increase|increased|determine|determined .. number of "
                    + "| number of <body> ... fixed|increased|determined"
            ),
            RuleTemplate.Enlarges
        ),
        (
            new("guess/nomination", "Names may be shouted from the floor.", "from floor | shall nominate | be nominated by | slate"),
            RuleTemplate.Nominates
        ),
        (
            new(
                "guess/appointment",
                "A coach appointed by the bishop trains the crew.",
                "appoint|establish|create .. <body> | be appointed | appointed by"
            ),
            RuleTemplate.Appoints
        ),
        (
            new(
                "guess/election",
                "A coach elected by the crew trains it.",
                "elect .. <body> | be|then elected|chosen !$ | elected by|at | election of <body>"
            ),
            RuleTemplate.Elects
        ),
    ];

    public static readonly (TokenPattern Cue, RuleTemplate Form)[] OverMembers =
    [
        (
            new("guess/expulsion", "Lazy rowers fear to be expelled.", "expel|expelling | be|or expelled | by expulsion|exclusion"),
            RuleTemplate.Expels
        ),
        (
            new(
                "guess/suspension",
                "The Board hates to suspend a member.",
                "suspend .. <body>|membership | <body>|membership|right be suspended"
            ),
            RuleTemplate.Suspends
        ),
        (
            new("guess/admission", "Young rowers hope to be admitted.", "admit | be admitted | ^ admission | approving .. <body>"),
            RuleTemplate.Admits
        ),
    ];

    // Rules between two bodies that a sentence names, either way round.
    public static readonly (TokenPattern Cue, RuleTemplate Form, Func<KnownBody, KnownBody, bool> Fits)[] BetweenTwo =
    [
        (
            new("guess/stand-in", "The Treasurer and the Secretary fear any absence.", "absence|absent|unable|unavailable|acting"),
            RuleTemplate.StandsIn,
            AreLesserAndGreaterOffice
        ),
        (
            new("guess/no-vote", "The Treasurer advises the Finance Committee without a vote.", "nonvoting | not|no|nor vote"),
            RuleTemplate.WithoutVote,
            AreOfficeAndCommittee
        ),
        (
            new("guess/by-office", "The Treasurer advises the Finance Committee ex officio.", "exofficio"),
            RuleTemplate.ExOfficio,
            AreOfficeAndCommittee
        ),
        (
            new(
                "guess/not-together",
                "The Treasurer does not like to serve beside the Secretary.",
                "no|not|nobody|ineligible ... hold|serve|serving|simultaneously"
            ),
            RuleTemplate.NotTogether,
            (a, b) => a.HasSeats && b.HasSeats && string.CompareOrdinal(a.Name, b.Name) < 0
        ),
        (
            new(
                "guess/delegation",
                "Work is delegated from the Board to the Finance Committee.",
                "delegate|delegated | be authorised|authorized .. to act | exercise .. power|authority"
            ),
            RuleTemplate.Delegates,
            AreCommitteeAndLesserBody
        ),
        (
            new(
                "guess/overruling",
                "The members hate to overrule the Board.",
                "override|overrule|overturn|reverse|overridden|overruled|reversed | shall .. direct <body>"
            ),
            RuleTemplate.Overrides,
            (a, b) => !a.IsOffice && b.HasSeats
        ),
        (new("guess/veto", "The members fear a veto from the Board.", "veto"), RuleTemplate.Vetoes, (a, b) => a.HasSeats && !b.IsOffice),
    ];

    private static bool AreOfficeAndCommittee(KnownBody a, KnownBody b) => a.IsOffice && b.IsCommittee;

    // Of two bodies, the lesser is the one that the document mentions less often.
    private static bool AreLesserAndGreaterOffice(KnownBody a, KnownBody b) => a.IsOffice && b.IsOffice && a.Mentions <= b.Mentions;

    private static bool AreCommitteeAndLesserBody(KnownBody a, KnownBody b) => a.IsCommittee && b.HasSeats && a.Mentions > b.Mentions;
}
