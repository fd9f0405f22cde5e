namespace Apparat.Sentences;

/// <summary>The set phrases of legal English, each with the one word that patterns use for it. An empty word means that the phrase adds nothing.</summary>
internal static class LegalPhraseSimplifier
{
    private const string Modal = "shall|may|must|will|can|should";
    private const string Idle =
        "{also|further|thereafter|then|always|hereby|each|all|automatically|generally|normally|expressly|specifically|initially "
        + "| only &be | at time &!of | at all time}";

    // Of two phrases that start with the same word, the earlier wins.
    private static readonly (string Symbol, TokenPattern Phrase)[] All =
    [
        (
            "",
            new(
                "phrase/at-any-time",
                "from time to time",
                "[,] ( from time to time | at all time | at time &(,|by|and|with|for|remove|be|call|convene|appoint|upon|on | $) "
                    + "| of course | in whole or in part ) [,]"
            )
        ),
        (
            "",
            new(
                "phrase/at-discretion",
                "at its sole discretion",
                "[,] ( [either] with or without [good|stated] cause "
                    + "| in|at its|their|his [or her] [sole|absolute|own] discretion | however | in particular ) [,]"
            )
        ),
        (
            "",
            new(
                "phrase/idle-adverb",
                "duly",
                "also|duly|hereby|validly|directly|properly|formally|further|furthermore|thereafter|automatically"
                    + "|provisionally|temporarily|promptly|forthwith|immediately|generally|optionally|specifically"
                    + "|expressly|usually|ordinarily|likewise|approximately|roughly|subsequently|exclusively|collectively"
                    + "|voluntarily|lawfully|similarly|additionally|normally|typically|officially|summarily|newly|internally"
                    + "|prematurely|exactly|democratically|mutually|respectively|primarily|legally|freely|actually"
            )
        ),
        (
            "",
            new(
                "phrase/idle-phrase",
                "for the time being",
                "when complete | [,] but [is|are] not limited to [,] | [,] without limitation [,] | [but] only &by|with|until|be "
                    + "| as soon as [reasonably] practicable|possible|practical | by instrument in writing "
                    + "| if|as|when|whenever it|they think|see|deem|consider [it] fit|necessary|appropriate "
                    + "| without [undue] delay | when|as necessary|needed &by | in good standing | for time being | as case may be "
                    + "| either | as and when necessary|required|needed | bona fide | thereof|thereto|hereof|thereat"
            )
        ),
        (
            "shall",
            new(
                "phrase/has-power-to",
                "shall have the power to",
                $"[{Modal}] {Idle} have|has|reserve|retain [full|sole|exclusive] "
                    + "power|right|authority|ability|discretion [and power|authority|duty] to"
            )
        ),
        (
            "shall",
            new(
                "phrase/is-entitled-to",
                "is entitled to meet",
                $"( {Modal} be | is|are ) {Idle} "
                    + "entitled|empowered|authorised|authorized|obliged|obligated|able|permitted to !second|casting|<number>"
            )
        ),
        (
            "shall",
            new(
                "phrase/is-to",
                "is to elect",
                "is|are [, subject to constitution|rule|act ,] to &choose|call|give|serve|fill|consist|hold|constitute"
                    + "|determine|elect|appoint|convene|meet|keep|preside|cause|decide|retire|take|maintain|remain|act"
            )
        ),
        ("be", new("phrase/be", "must be", $"( {Modal} {Idle} | is|are to ) be | is|are !( to have )")),
        ("retire", new("phrase/step-down", "stand down", "step|stand|stepping|standing down &!for")),
        ("expel", new("phrase/eject", "eject", "eject")),
        (
            "expelled",
            new(
                "phrase/struck-from-roll",
                "struck from the roll",
                "dropped|stricken|struck|deleted from [membership] roll|roster|register|membership | ejected"
            )
        ),
        ("dismiss", new("phrase/oust", "oust", "fire|sack|oust|unseat|depose")),
        ("dismissed", new("phrase/ousted", "ousted", "fired|sacked|ousted|unseated|deposed")),
        (
            "terminate",
            new("phrase/end-membership", "cancel a membership", "end|cancel|withdraw|rescind &( [person|member 's] membership )")
        ),
        ("move", new("phrase/remove-to", "removes to another town", "remove|removed &to")),
        ("occur", new("phrase/happen", "happen", "happen")),
        (
            "deputise",
            new("phrase/fill-in", "fill in for", "fill in &for | substitute &( for president|chair|chairman|chairperson|him|them )")
        ),
        ("by", new("phrase/by-act-of", "by act of", "by act of")),
        (
            "at",
            new(
                "phrase/at-duly-called",
                "at a duly called meeting",
                "at [duly|properly|validly|regularly|legally] constituted|convened|called|held|announced|noticed"
            )
        ),
        ("removed", new("phrase/voted-out", "voted out", "voted out | struck off")),
        ("elected", new("phrase/voted-in", "voted into office", "voted in &by|at|annually | voted into office | voted &onto")),
        ("expulsion", new("phrase/striking-off", "striking off", "striking off | radiation")),
        ("have", new("phrase/have", "shall have", $"{Modal} {Idle} have | has | is|are to have")),
        ("shall", new("phrase/shall", "must also", $"{Modal} {Idle} [choose|decide|resolve [not] to] | do|does &not")),
        ("not", new("phrase/cannot", "cannot", "cannot|never")),
        ("atleast", new("phrase/at-least", "no fewer than", "at least | not|no less|fewer than | [at] minimum of")),
        (
            "atmost",
            new(
                "phrase/at-most",
                "no more than",
                "at most | not|no|nor more|greater than | [up to] maximum of "
                    + "| up to &<number>|<length>|<share> | not to exceed | not exceeding"
            )
        ),
        ("atleast", new("phrase/at-latest", "no later than ten days", "no|not later than &<length> | at latest &<length>")),
        ("before", new("phrase/on-or-before", "on or before", "no|not later than | on or before")),
        (
            "majority",
            new(
                "phrase/majority",
                "a simple majority",
                "<share> plus <number> [majority] !officer "
                    + "| simple|bare|ordinary|strict majority | supermajority | super|qualified majority"
            )
        ),
        ("plurality", new("phrase/relative-majority", "a relative majority", "relative majority")),
        ("if", new("phrase/if", "in the event that", "in event|case [that|of|where] | whenever | so|as long as | on condition that")),
        ("provided", new("phrase/provided", "provided always that", "provided|providing [, however ,] [,] [always|further] that")),
        (
            "except",
            new(
                "phrase/except",
                "other than",
                "other than | save as|that|for|where | save &by|with|at | with exception of | apart from | excluding"
            )
        ),
        ("before", new("phrase/before", "prior to", "prior to | in advance [of] | beforehand | ahead of")),
        (
            "by",
            new(
                "phrase/by-means-of",
                "by means of",
                "by way|mean of | via | by receiving | ( based on | on basis of ) &simple|majority|<share>"
            )
        ),
        ("on", new("phrase/upon", "upon", "upon | on foot of")),
        ("membership", new("phrase/general-body", "the general body", "general body")),
        ("among", new("phrase/amongst", "amongst", "amongst")),
        (
            "bylaw",
            new(
                "phrase/by-laws",
                "articles of association",
                "by|bye law | byelaw | article of association | constitution [and ( bylaw | by law )] "
                    + "| statute [of association] | charter | constitutional &amendment|change"
            )
        ),
        ("qualified", new("phrase/paid-up", "paid-up members", "( [fully] paid [up] | due paying ) &member|membership")),
        ("atlarge", new("phrase/at-large", "at large", "at large")),
        ("coopt", new("phrase/co-opt", "co-opt", "co opt | supplement|complete itself [by co option|optation]")),
        ("coopted", new("phrase/co-opted", "co-opted", "co opted")),
        ("reelected", new("phrase/re-elected", "re-elected", "re elected|appointed | reappointed")),
        ("reelection", new("phrase/re-election", "re-election", "re election|appointment | reappointment")),
        ("subcommittee", new("phrase/sub-committee", "sub-committee", "sub committee")),
        (
            "exofficio",
            new("phrase/ex-officio", "by virtue of their office", "ex officio | by virtue of [his|her|their] [or her] office | by|of right")
        ),
        (
            "nonvoting",
            new(
                "phrase/non-voting",
                "in an advisory capacity",
                "non voting | without [right to] vote | without voting right|privilege|power "
                    + "| [but] with no vote | in advisory|consultative capacity"
            )
        ),
        ("consecutive", new("phrase/consecutive", "in a row", "successive|consecutively | in row|succession")),
        ("chair", new("phrase/chair", "chairwoman", "chairman|chairperson|chairwoman|chairmen")),
        ("officer", new("phrase/officer", "office bearer", "office bearer|holder | officeholder")),
        ("they", new("phrase/they", "he or she", "he [or] she | she or he | s he | he|she")),
        ("their", new("phrase/their", "his or her", "his [or|,] her [or its] | her or his | his|her|its")),
        ("special", new("phrase/special", "extraordinary", "extraordinary | extra &general|annual|meeting")),
        ("each", new("phrase/each", "every", "every|per")),
        ("nobody", new("phrase/nobody", "no person", "no one|person|individual")),
        (
            "consist",
            new("phrase/consist", "made up of", "composed|comprised|formed|constituted|consisting &of | made up &of | comprise|comprising")
        ),
        (
            "organisation",
            new(
                "phrase/organisation",
                "the society",
                "organization|association|corporation|company|society|club|charity|cooperative|church"
                    + "|union|foundation|chapter|cio|federation|league|guild|pta|pto | co operative|op"
            )
        ),
    ];

    private static readonly ILookup<string, (string Symbol, TokenPattern Phrase)> ByFirstWord = All.SelectMany(
            entry => entry.Phrase.First!,
            (entry, word) => (entry, word)
        )
        .ToLookup(e => e.word, e => e.entry);

    public static Token[] Fold(Token[] words)
    {
        var tokens = new List<Token>(words.Length);
        for (var at = 0; at < words.Length; )
        {
            var (symbol, end) = PhraseAt(words, at);
            if (symbol is not "")
                tokens.Add(symbol is null ? words[at] : Token.Join(symbol, words[at..end]));
            at = end;
        }
        return [.. tokens];
    }

    private static (string? Symbol, int End) PhraseAt(Token[] words, int at)
    {
        if (at > 0 && words[at] is { Symbol: "may", Text: "May" })
            return (null, at + 1);
        foreach (var (symbol, phrase) in ByFirstWord[words[at].Symbol])
        {
            // "Half plus one" is a majority; "one third plus one" is not.
            if (
                phrase.At(words, at) is { } match
                && (words[at].Symbol != Token.Share || (words[at].Value * 2 == words[at].Unit && words[at + 2].Value == 1))
            )
                return (symbol, match.End);
        }
        return (null, at + 1);
    }
}
