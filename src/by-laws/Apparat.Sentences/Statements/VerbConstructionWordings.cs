namespace Apparat.Sentences;

/// <summary>The constructions in which a <see cref="VerbFamily"/> is found. All families of verbs share their names and examples.</summary>
internal sealed class VerbConstructionWordings
{
    private const string Agents = "agents=( [COUNT] ( WHO | organisation|them|it ) {AND [by] [COUNT] WHO} ) &EDGE";
    private const string Others =
        "appoint|elect|remove|dismiss|recall|replace|suspend|expel|admit|establish|create|make|adopt|amend"
        + "|repeal|alter|supervise|hire|discipline|censure|reprimand|reject|refuse|fine|rescind|revoke|nominate"
        + "|chair|evaluate|warn|appointing|removing|dismissing|expelling|suspending|appointment|employ|terminate"
        + "|election|removal|dismissal|expulsion|exclusion|admission|suspension|discharge|repeal|addition";
    private const string Decided =
        "decided|made|pronounced|resolved|adopted|approved|passed|effected|determined"
        + "|conducted|held|done|ratified|granted|carried|taken|voted|agreed|accepted";

    public static readonly TokenPattern Role = new(
        "verb/as-office",
        "A rower may be appointed as Treasurer.",
        "[as|onto | to [be]] role=<body>"
    );
    public static readonly TokenPattern By = new(
        "verb/by-whom",
        "The Chair is elected by the members.",
        $"( with|of|for|in &( WHO $ ) | .. by [,] ) [[special] appointment|election of|within | , and .. of ,] {Agents}"
    );
    public static readonly TokenPattern Competence = new([
        new(
            "verb/powers-of",
            "The powers of the Board include the election of the Chair.",
            "^ [it be] [following] [main|principal|ordinary] power|duty|task|responsibility|function|business|agenda|competence "
                + "[and power|duty|responsibility] of|for|at who=WHO"
        ),
        new(
            "verb/is-responsible",
            "The Board is responsible for electing the Chair.",
            "^ who=WHO ( be [exclusively|solely] responsible|competent|charged | have [following ..] "
                + "[exclusive] power|duty|task|responsibility|function|competence | 's power|duty|task|responsibility )"
        ),
        new(
            "verb/decides-on",
            "The general meeting decides on the election of the Chair.",
            "^ who=WHO [shall] ( decide|resolve|rule|vote on|about | deal with | ... provide &for "
                + "| proceed to|with | hold [annual] election &to | make .. decision ... &including )"
        ),
        new(
            "verb/reserved-to",
            "The following matters are reserved to the Board: the election of the Chair.",
            "^ following .. ( reserved to|for | at|by|on|of ) who=WHO | ^ at|during who=<meeting> [,] following"
        ),
        new(
            "verb/meeting-is-held-to",
            "The general meeting is held for the purpose of electing the Chair.",
            "^ who=<meeting> be held ... ( for purpose &of | , &to | transact following business )"
        ),
    ]);

    public static readonly TokenPattern Doer = new("verb/doer", "Removal of the Chair is possible by the members.", $"by {Agents}");

    public static readonly TokenPattern Leads = new(
        "verb/leads-to-verb",
        "The Board holds the right to remove the Chair.",
        "( ^ WHO : | power|duty|task|competence|responsibility|responsible|right|authority|charge|decide|vote|resolve ) "
            + "[... :|,|and|to|on|for|of|over] $"
    );

    public VerbConstructionWordings(string verbs, string participles, string nouns, string thing)
    {
        var done = $"{{AND {Others}}} [of|to|in] [:|,] object=( {thing} ) &EDGE";
        Active = new(
            "verb/active",
            "The members elect the Chair.",
            $"( ^ [only|jointly|together] | ,|and|or|: [to] | ^ vote|meet|proceed|act to ) verb={verbs} {done}"
        );
        Passive = new(
            "verb/passive",
            "The Chair is elected by the members.",
            "^ [only] ( be | have their membership ) [only|,] [.. ,|and|or] "
                + $"[individually|separately|jointly|permanently|initially|democratically|first|person|volunteer|<body>] verb={participles}"
        );
        Patient = new(
            "verb/subject-of-passive",
            "The Treasurer is appointed by the Board.",
            $"( ^ | , ) [all|each|no] object=( {thing} ) &( EDGE | so|occurring|arising|created|caused|resulting|found )"
        );
        Attached = new(
            "verb/attached",
            "The club is run by a Board elected by the members.",
            $"object=( {thing} ) [[,] [consist] of COUNT [<body>|person|people] [and|but atmost <number> [<body>]]] "
                + $"[,] [each|all] [who|which be | to be] verb={participles} ( by {Agents} | &( $ | , ) )"
        );
        Listed = new(
            "verb/listed",
            "The duties of the Board include appointing the Treasurer.",
            "( ,|and|or|:|to|for|on|about|with|include|including|be | purpose of ) "
                + $"verb={verbs}|{nouns} ( {done} | !of|to &( $ | by|with|after ) )"
        );
        Nearby = new([
            new(
                "verb/near-its-object",
                "The Board holds the right to swiftly remove the Chair.",
                $"verb={verbs}|{nouns} {{AND {Others}}} [of|to] [up] .. object=( {thing} ) &EDGE"
            ),
            new("verb/near-its-subject", "The Chair is gladly elected.", $"object=( {thing} ) be .. verb={participles}"),
        ]);
        Noun = new(
            "verb/noun",
            "The election of the Chair is decided by the members.",
            "( ^ [all|each|proposed] | ^ object=<body> &election | ^ [all|proposed] object=bylaw &amendment|change "
                + "| ^ [final] decision|resolution|motion|vote|proposal ( on|to|for|concerning|regarding|about|containing "
                + "| that|which contain|involve ) | ^ adoption|approval|passage|ratification of [proposed] | ^ to|for "
                + "| ^ .. and|or [on] | :|for | required|necessary|needed|sufficient to | lost|end|cease|terminated [:] by|through|on ) "
                + $"verb={verbs}|{nouns} ( {done} | for object=BODIES | [up] {{AND {Others}}} !of|to ) [AND .. &( shall|be|require )] "
                + $"( [shall] [only] [be] [only] [submitted|proposed|presented .. and] {Decided} [on|out] "
                + "| [shall] require|need|receive|pass | , shall vote|agree|approve | [shall] take place "
                + "| lie|rest &with | be vested &in | be responsibility|matter &of|for | [,] be required|necessary|needed "
                + "| be &( by|and | $ ) | $ | , and | [shall] ( become effective | take effect ) $ | be subject to )"
        );
    }

    public TokenPattern Active { get; }
    public TokenPattern Passive { get; }
    public TokenPattern Patient { get; }
    public TokenPattern Attached { get; }
    public TokenPattern Listed { get; }
    public TokenPattern Noun { get; }
    public TokenPattern Nearby { get; }
}
