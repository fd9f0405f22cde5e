using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Tells the sentences of a resolution apart: instructions, what may be one, and the text around them.</summary>
internal static class AmendingWords
{
    /// <summary>The name of a whole set of rules: "the Club's Constitution", "these By-laws of the Society".</summary>
    public const string Instrument =
        @"((the|these|this|our|said) )?((current|existing|amended and restated) )?((?-i:\p{Lu})[\w.&-]*(['’]s?)? |\w+['’]s ){0,6}?"
        + @"(?<kind>bye?[- ]?laws|constitution|((standing|election|house) )?rules|articles( of (association|incorporation))?|statutes|charter|standing orders)\b(?! \(?[0-9])"
        + @"( of (the |this |our )?((?-i:\p{Lu})[\w.&'’-]*(?<!\b(in|is|are|be))( (of |for |the )*(?=(?-i:\p{Lu})))?){1,8}| of (the|this|our) \w+)?";

    /// <summary>"The last sentence", "the second paragraph".</summary>
    public const string Part = @"(the )?(?<ordinal>first|second|third|fourth|fifth|sixth|last|final) (?<unit>sentence|paragraph)\b";

    /// <summary>The words by which a meeting resolves something.</summary>
    public const string Enacting =
        @"(and,? )?(now,? )?(therefore,? )?((be it|it is) )?((therefore|hereby|further) )*(resolved|moved|proposed(?= that))( further)?\b(?! by [^,:]*$)"
        + @"( (by|as) [^,:\n""“]{1,80}?(?=[,:]| that\b))?[,:]?( ?that\b[,:]?)?"
        + @"|(I|we|the \w+( \w+)?) (moves?|proposes?|resolves?|recommends?) (that|to)\b"
        + @"|((proposed|special) )?(motion|amendment|proposal|resolution)( (no\. ?|#)?\w{1,3})?(:|\.| [-–—]| (?=to |that ))";

    private const string Opening = $@"^(\(?\w{{1,4}}[.)] |[•*-] )?(({Enacting}) ?)*(that,? |to |and |then )?";
    private const string Cited = $@"(({Part}|the (heading|title)|(a |the following )?new) (of |in )?)?{ClauseCitation.Start}";

    // Further numbers, headings and the name of the rules. Any other word shows that the number is only the label of a rule.
    private const string RestOfCitation =
        @"(?>[\s,.:()§–—-]|(?-i:[\p{Lu}0-9])[\w'’]*|[""“][^""”]{1,60}[""”]|(of|the|and|in|at|end|beginning|to|through|this|these|our|as amended|\w+['’]s|(en)?titled|under|[a-z]|[ivx]+|(first|second|third|last)|sentence"
        + @"|(sub-?)?(section|clause|rule|paragraph|article|item)s?|bye?-?laws?|constitution|statutes|charter|association)\b){0,80}?";
    private const string Quote = @"[""“„«‘']";
    private const string Verb =
        "(strik(e|ing)|delet(e|ing)|omit(ting)?|remov(e|ing)|repeal(ing)?|rescind(ing)?|insert(ing)?|add(ing)?|append(ing)?|replac(e|ing)"
        + "|substitut(e|ing)|chang(e|ing)|amend(ing)?|revis(e|ing)|re-?number(ing)?)";
    private const string Done =
        "(amended|repealed|deleted|struck|stricken|removed|omitted|rescinded|replaced|substituted|inserted|added|changed|revised|restated|modified|re-?numbered)";

    // "May be amended" and "shall be amended only by a vote" are rules on amending.
    private const string IsDone =
        $@"\b(is|are|(?<!\b(may|can|cannot|not|must|only|never) )be)( (hereby|further|and (it )?(hereby is|is hereby)))* {Done}\b"
        + @"(?! (only|at (a|an|any)|without|unless|under|if|when|from time|in accordance|by (an?|the (?!following|addition|deletion|insertion)|two|three|vote|majority|unanimous|special|resolution))\b)";

    private const string Object =
        $@"( out)?:? ?({Quote}|{Cited}|{Part}|(the|all) (words?|phrase|text|figure|following|references|occurrences)\b|(a )?(new )?(sentence|paragraph|section|clause|rule|article)( at| to| after| before|:)|(at|to) the (end|beginning)|(after|before|in|from|to) ({Quote}|{Cited}|the word)|(?<=:)$)";

    private static readonly Regex Instruction = Pattern(
        $@"{Opening}((in |at the \w+ of |after |before |from |under |if adopted, )?{Cited}{RestOfCitation}(\b(after|before|for) (the words? )?{Quote}.{{1,200}} {Verb}{Object}|(shall |will )?{IsDone}|\b(shall|will|would|to)( now)? read\b|\b(currently|now) reads\b|\b(by )?{Verb}{Object}|(?<=[,:–—-] )(strike|delete|omit|repeal)\.?$)"
            + $@"|in {Cited}{RestOfCitation}\b(by )?{Verb}\b"
            + $@"|(in {Instrument},? |(after|before|for) (the words? )?{Quote}.{{1,200}}|at the end,? )?(by )?{Verb}{Object}"
            + $@"|amend {Instrument},? (as follows|by \w+ing|to read|{Cited})"
            + $@"|{Instrument}[^""“]{{0,80}}?{IsDone}(,| and restated| in (its|their) entirety)* ?(as follows|to read|by \w+ing|by the (addition|deletion|insertion)|to (add|insert|delete|strike)|with the following|:)"
            + $@"|(the (words?|phrase) {Quote}|{Quote}|the following ).{{0,300}}?{IsDone})"
    );

    private static readonly Regex Suspect = Pattern(
        $@"{Opening}(by )?({Verb}|update|modify|increase|reduce|move)\b|\b({Done}|{Verb}|reads?)\b.*({Quote}\w|{ClauseCitation.Start})|({Quote}\w|{ClauseCitation.Start}).*\b({Done}|{Verb}|reads?)\b|{Opening}(in )?{Cited}"
    );

    private static readonly Regex Amending = Pattern($@"{ClauseCitation.Start}.*\b(is|are) (hereby )?{Done}\b");

    private static readonly Regex Enacted = Pattern($@"^(\(?\w{{1,4}}[.)] )?({Enacting})");

    private static readonly Regex Reasons = Pattern(
        @"^(\(?\w{1,4}[.)] )?((?<recital>(and )?whereas\b|recitals:?$)|(rationale|reasons?|explanation|explanatory notes?|background|justification)( for [\w ]{1,30})?(:| [-–—] |\.?$))"
    );

    private static readonly Regex OnItsOwnEffect = Pattern(
        @"^((this|these)( proposed)? (changes?|proposal|(amendments? )?(will|would))"
            + @"|the (purpose|reason|intent) (of|for) (this|these)( proposed)? (amendment|change|proposal|motion|resolution)s?)\b"
    );

    private static readonly Regex Closing = Pattern(
        $@"{Opening}(section \w+\. )?((transition(al (provisions?|rules?))?|proviso|effective date)(:|\.|$)"
            + @"|(this|these|the (foregoing|above)) (amendments?|resolutions?|motion|changes)\b|(all )?(the )?other (provisions|sections|terms)\b.*\b(remain|continue)|except as (\w+ ){0,2}amended"
            + @"|(dated?|signed|signature|mover|proposer|seconder)\b ?(:|_|this|on|by|\w+ [0-9]|[0-9])|(adopted|approved|passed|moved|proposed|seconded|submitted|certified)(:| (by|on|at|this)\b)"
            + @"|respectfully submitted|in witness\b|I(,.{1,80},)? (hereby )?certify|_{3})"
    );

    private static readonly Regex Transition = Pattern(
        @"\b((takes?|come into) effect|effective|(now|currently|then) (in office|serving)|in office (when|on|at)|(current|sitting|present) (directors|officers|board|terms?)|(is|are|be) authori[sz]ed)\b"
    );

    // These patterns are long and most documents never need them, so compiling them costs more than all their matches.
    public static Regex Pattern(string pattern) =>
        new(pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan);

    /// <summary>Whether a sentence is worded as only an instruction to amend is. By-laws have no such sentence.</summary>
    public static bool IsInstruction(string sentence) => Instruction.IsMatch(sentence);

    /// <summary>Whether a sentence of a resolution may be meant to change the rules.</summary>
    public static bool MayInstruct(string sentence) => Suspect.IsMatch(sentence);

    /// <summary>Whether it says anywhere that a clause is amended.</summary>
    public static bool Amends(string sentence) => Amending.IsMatch(sentence);

    /// <summary>Whether it begins "Resolved, that" or the like.</summary>
    public static bool Enacts(string sentence) => Enacted.IsMatch(sentence);

    /// <summary>Whether it begins the reasons for a proposal.</summary>
    public static bool GivesReasons(string sentence) => Reasons.IsMatch(sentence);

    /// <summary>Whether it begins with "Whereas", or is the heading of such paragraphs.</summary>
    public static bool IsRecital(string sentence) => Reasons.Match(sentence).Groups["recital"].Success;

    /// <summary>Whether a paragraph that begins so gives reasons, with a label or as "This change will save money" does.</summary>
    public static bool OpensReasons(string sentence) =>
        GivesReasons(sentence) || (OnItsOwnEffect.IsMatch(sentence) && !Commands(sentence) && !IsTransition(sentence));

    /// <summary>Whether it speaks of the resolution itself, as its date, its signatures and the start of its transition do.</summary>
    public static bool Closes(string sentence) => Closing.IsMatch(sentence);

    public static bool Commands(string sentence) => sentence.Split(' ').Any(word => word is "shall" or "must");

    public static bool IsTransition(string sentence) => Transition.IsMatch(sentence);
}
