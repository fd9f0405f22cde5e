namespace Apparat.Sentences;

/// <summary>The phrases that <see cref="StatementQualifiers"/> takes out of a statement.</summary>
internal static class QualifierWordings
{
    private const string Warning = "{prior|previous|advance|written|clear}";

    public static readonly TokenPattern Notice = new([
        new(
            "qualifier/days-notice",
            "The Chair calls the Board with ten days' notice.",
            $"[with|after|on|by] [giving] [atleast] days=<length> ['s] [of] {Warning} notice [in writing]"
        ),
        new(
            "qualifier/notice-of-days",
            "The Chair calls the Board with notice of ten days.",
            $"[with|after|on|by|observing] {Warning} ( notice [period] | period [of notice] ) of [atleast] days=<length>"
        ),
        new(
            "qualifier/notice-between",
            "Notice is sent at least 10 and at most 30 days before.",
            "atleast days=<length>|<number> [,] [and|but] atmost most=<length> ( before | ['s] notice )"
        ),
        new("qualifier/days-before", "Notice is sent ten days before.", "[atleast] days=<length> [atleast] before"),
    ]);

    public static readonly TokenPattern Secret = new([
        new("qualifier/secret-ballot-of", "The Chair is elected by a secret ballot of the members.", "secret &( ballot|vote of WHO )"),
        new(
            "qualifier/secret",
            "The members elect the Chair by secret ballot.",
            "[by|in|through] !( secret ballot|vote of WHO ) [written] secret|anonymous [written|postal] [ballot|vote|voting|election] "
                + "| secretly|anonymously"
        ),
    ]);

    public static readonly TokenPattern Cause = new([
        new(
            "qualifier/for-cause",
            "The Board may remove the Chair for cause.",
            "[only] for|with [good|just|serious|due|reasonable|sufficient] cause | for good|serious|important|grave reason|ground"
        ),
        new(
            "qualifier/for-misconduct",
            "The Board may remove the Chair for misconduct.",
            "for [gross|serious] misconduct|violation|conduct|breach|neglect|failure|malfeasance|non|nonpayment|violating|dereliction "
                + "... &( $ | ,|by|shall|be|after )"
        ),
    ]);

    public static readonly TokenPattern Pool = new(
        "qualifier/from-among",
        "The Board elects the Chair from among the directors.",
        "( [by and] from [among|within] | among | out of ) ( who=<body> &( EDGE | <body>|<number> ) | themselves )"
    );

    public static readonly TokenPattern Slate = new(
        "qualifier/from-slate",
        "The members elect the Board from a slate prepared by the Finance Committee.",
        "from slate|list [of candidate|nominee|name] presented|prepared|proposed|submitted|provided by who=<body>"
    );

    public static readonly TokenPattern Consent = new([
        new(
            "qualifier/with-consent-of",
            "The Chair appoints the Treasurer with the consent of the Board.",
            "( [by and] with | subject to | on ) APPROVAL [majority [vote] of] who=WHO"
        ),
        new(
            "qualifier/together-with",
            "The Chair, together with the Board, appoints the Treasurer.",
            "together|jointly with who=<body> &,"
        ),
        new(
            "qualifier/with-whose-consent",
            "The Chair appoints the Treasurer with the Board's approval.",
            "with who=<body> ['s] approval|consent"
        ),
    ]);

    public static readonly TokenPattern Approved = new(
        "qualifier/and-approved-by",
        "The Treasurer is appointed by the Chair and approved by the Board.",
        "and approved|confirmed|ratified|affirmed by [[majority] vote of] who=WHO"
    );

    public static readonly TokenPattern Petition = new(
        "qualifier/on-petition",
        "The members may remove the Chair on petition of fifty members.",
        "on|after|following [written] petition [signed] of|by|from who=PORTION"
    );

    public static readonly TokenPattern Successive = new(
        "qualifier/successive-meetings",
        "These by-laws may be amended at two consecutive general meetings.",
        "at|by|in|on count=<number> consecutive|separate who=<meeting>"
    );

    public static readonly TokenPattern Until = new(
        "qualifier/until-meeting",
        "Directors serve until the next general meeting.",
        "[only] ( until|till|pending | up to ) [[and including] date|close|end|conclusion|start|beginning|adjournment|time of "
            + "| .. declared vacant at | [before] election of <body> at] "
            + "( who=<meeting> | next {regular|annual|general|scheduled|regularly|<body>} election )"
    );

    public static readonly TokenPattern RestOfTerm = new([
        new(
            "qualifier/rest-of-term",
            "The Board fills a vacancy for the rest of the term.",
            "[for|during] ( remainder|rest|balance|duration | unexpired|remaining portion|part|period|duration ) "
                + "of [that|their] [predecessor|<body> 's] [unexpired|original|current|vacated] term|mandate [of office]"
        ),
        new(
            "qualifier/unexpired-term",
            "The Board fills a vacancy for the unexpired term.",
            "[for] unexpired|remaining term [of office] | until end|expiration|expiry of [that] [unexpired|original] term"
        ),
    ]);

    public static readonly TokenPattern Method = new(
        "qualifier/counting-method",
        "The members elect the Board by single transferable vote.",
        "[by|using] ( stv=( single transferable|transferrable vote | stv ) | condorcet=condorcet|schulze | runoff=( instant runoff "
            + "| instant run off | ranked choice | alternative vote ) | approval voting ) [voting] [method|system]"
    );

    public static readonly TokenPattern Lasting = new(
        "qualifier/for-at-most",
        "The Board may suspend a member for up to 30 days.",
        "for [period [of]] atmost length=<length>"
    );

    public static readonly TokenPattern Shortage = new(
        "qualifier/too-few",
        "The Board may co-opt directors if there are fewer than five directors.",
        "if|when|while ( there be | <body>|it have ) ( fewer|less than fewer=<number> <body> | most=<number> <body> or fewer|less )"
    );

    public static readonly TokenPattern TermOfOffice = new([
        new(
            "qualifier/term-of",
            "Directors are elected for a term of two years.",
            "[for|to] [staggered|renewable] term|period|duration|mandate [of office] of <length> [each]"
        ),
        new(
            "qualifier/for-years",
            "Directors are elected for two years.",
            "[for|to] [staggered|renewable] <length> [staggered|renewable|rotating|overlapping] term|mandate "
                + "| for <length> !before | for ensuing|coming|forthcoming year"
        ),
    ]);

    public static readonly TokenPattern Regularly = new("qualifier/rhythm", "The Board meets twice a year.", "RHYTHM");

    public static readonly TokenPattern Place = new(
        "qualifier/at-meeting",
        "The Chair is elected at the general meeting.",
        "at|in|during|on [their] who=<meeting> {AND [at] <meeting>} "
            + "[[held] [after] <meeting>] [[specially] called|convened for [that] purpose]"
    );

    public static readonly TokenPattern Idle = new(
        "qualifier/needless",
        "The members elect the Chair by show of hands.",
        "[held] at|in which ( quorum be present | there be quorum | quorum have been established ) "
            + "| in|at which vote ( take place | be taken|held ) | in writing | [by|on] show of hand "
            + "| or by unanimous written consent | without cause | from [their] office | from their position|post|role !of|as "
            + "| before expiration|expiry|end of ( their | <body> 's ) term|period [of office] "
            + "| [even] though|although less than quorum [of <body>] | [,] or by sole <body> | within meaning of section .. bgb|code"
    );

    public static readonly TokenPattern IdleCondition = new(
        "qualifier/needless-condition",
        "The Board elects the Chair if a quorum is present.",
        "if|when|provided ( quorum be present|met | there be quorum [present] ) [at <meeting>] $"
    );
}
