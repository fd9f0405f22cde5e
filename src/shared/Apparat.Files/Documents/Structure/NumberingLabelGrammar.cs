using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>
/// How documents number their parts: a word, a number, and a sign that closes them. A number is one numeral or several joined, and each may
/// mark a later insertion. The grammar only finds the pieces; <see cref="ClauseNumerals"/> says whether letters are a numeral, and which.
/// </summary>
internal static class NumberingLabelGrammar
{
    // The "A" that begins a sentence is no numeral: "6.A majority", "4.2A Director may", but "6.A The Board".
    private const string IndefiniteArticle =
        @"A (?!(?i:the|an?|to|any|each|every|no|all|if)\b)(\p{Ll}|[0-9]/|\p{Lu}[\w-]*[^s\W] ([\w-]+ ){0,8}(shall|may|must|is|who)\b)";

    // Numerals: "4", "4th", "IV", "a", "Twenty-First".
    private const string Digits = "[0-9]{1,3}(?![0-9])";
    private const string Roman = @"[IVX]{1,5}\b";
    private const string Letter = $@"(?!{IndefiniteArticle})([A-Za-z]\b|[ivx]{{2,4}}\b|{Roman})";
    private const string Letters =
        @"(?>(?i:[a-z]{3,5}[- ]hundred([- ]and)?[- ](?=[a-z]))?(?i:[a-z]{3,5}ty[- ](?=(one|two|three|four|five|six|seven|eight|nine|first|second|third|fourth|fifth|sixth|seventh|eighth|ninth)\b))?[A-Za-z]{1,11}(?i:[- ]hundred(th)?)?)";
    private const string Ordinal = $@"(?=\p{{Lu}}){Letters}(?<=(?i:st|nd|rd|th))";

    // Insertions: "4A", "4ZA", "III-A", "4 bis", "4½".
    private const string Inserted =
        $@"((?<=[0-9])([A-Za-z]|[A-Z]{{2}}|st|nd|rd|th|[º°])(?![A-Za-z])|-(?!{IndefiniteArticle})[A-Za-z]\b|[- ]?{ClauseNumerals.Latin}\b| ?½)";

    // The numerals after the first: "4.2", "4.a", "4-2".
    private const string DottedStep = $@"\.({Digits}{Inserted}?|{Letter})";
    private const string Step = $"({DottedStep}|[-–]{Digits}{Inserted}?)";
    private const string Outer = $@"({Digits}{Inserted}?|{Roman}|[A-Z])";

    // "C21" is a clause of part C. Without a full stop a sentence must follow, since "U12 Boys" is a team.
    private const string Lettered = $@"[A-Z]{Digits}(\.{Digits})*";

    private const string Word =
        "(?<word>(?i:article|section|rule|clause|by-?law|bye-?law|regulation|statute|standing order|paragraph|part|chapter|title|division|schedule|appendix|annex|exhibit|addendum))";

    // "PART - 7" is a label, but not "Chapter - 10 Members".
    private const string BeforeNumber =
        $@"({Word} ((?i:no\.?|number) ?(?=[0-9])|#|(?i:the) (?=\p{{Lu}}))?|(?<word>(?i:art|sec))((?i:t)?\. ?| (?=[0-9]|{Roman}))|(?<word>§) ?"
        + @"|(?<word>ARTICLE|SECTION|PART|CHAPTER|(Article|Section|Part|Chapter)(?=\W+\w+\W*$)) ?[-–—:.] ?(?=[0-9]|[IVXL]+\b))";

    // "Section 3 applies" and "Article 5, section 2 ..." begin sentences, so no small letter may follow.
    // So do "§ 1, § 2 and § 3" and "Article II Section 3 binds".
    private const string AfterNumber =
        @"(?![-–.:][0-9]|,? Section [0-9.]*[0-9] \p{Ll})"
        + @"(?>[.:]?$|[.:]? ?[-–—]{1,2} ?|[.:,)]? |[.:](?=\p{Lu})|(?=(\(\w{1,4}\))+[.:]?( \p{Lu}|$)))(?![\p{Ll}]|(?<=, )[§0-9])";

    /// <summary>"Article IV", "§ 4-2", "Second Schedule". A year is no number, and "Schedule a Meeting" has none.</summary>
    public static Regex Worded { get; } =
        Interpreted(
            $@"^({BeforeNumber}(?![a-z]+ |[a-hj-uwyz]\b|(19|20)[0-9]{{2}}\b(?!-))(?<numeral>([0-9]{{1,4}}(?![0-9])|{Letters}){Inserted}?({Step}|:{Digits})*)"
                + $@"|(?<numeral>{Ordinal}) {Word}(?=$|[.:]| ?[-–—])){AfterNumber}"
        );

    /// <summary>A number whose space was lost: "6.A majority", "6.QUORUM".</summary>
    public static Regex Unspaced { get; } =
        Interpreted(
            $@"^((?<numeral>{Digits}(\.{Digits}){{1,5}})\.?|(?<numeral>{Digits}|[a-z])(\.|(?<mark>\))))(?={IndefiniteArticle}|(?!{Roman})\p{{Lu}}{{3}}|[“""]\p{{Lu}})"
        );

    /// <summary>"(a)", "4.2", "1.1.a.", "4-2.", "iv)", "C21". Initials such as "V.P." have no digit, and "2.5 times" is a figure.</summary>
    public static Regex Plain { get; } =
        Interpreted(
            $@"^((?<mark>\()(?<numeral>({Digits}|{Letters}){Inserted}?)\)\.?( |$|(?=[(\p{{L}}]))"
                + $@"|(?=[\w.]*[0-9])(?<numeral>{Outer}(({DottedStep}){{1,5}}(?<!\.[A-Za-z]+(?= \P{{Lu}}))|{Step}{{1,5}}(?=[.)] ))|{Digits}(?=\(\w{{1,4}}\)[.:]? \p{{Lu}}))"
                + @"[.):]?( [-–—])?( |$|(?=\p{Lu}\p{Ll}|\(\w{1,4}\)[.:]? \p{Lu}))(?![%*=+×/]|per ?cent|[ap]\.?m\b|times\b)"
                + $@"|(?<numeral>{Lettered})([.)] | (?=[(\p{{Lu}}]\S*( \S+){{3}})|\.?$)"
                + $@"|(?<numeral>({Digits}|{Letters}){Inserted}?)(\.?(?<mark>\))|\.)( [-–—])?( |$|—|(?=\(|\p{{Lu}}\p{{Ll}})))"
        );

    /// <summary>What is a label only if it counts on from the one before: "12 Quorum", "4-2 Quorum", "IV.A Quorum", "IV - Quorum", "SECOND:".</summary>
    public static Regex Doubtful { get; } =
        Interpreted(
            $@"^((?<numeral>{Outer}{Step}{{1,5}})[.:]?|(?<numeral>{Digits}(?![a-z]){Inserted}?):?|(?<numeral>{Roman}|{Ordinal})([.:]|(?= [-–—])))"
                + @"( [-–—])?( (?=[\p{Lu}(])|$)(?!(Jan|Febr)uary|March|April|May|June|July|August|(Septem|Octo|Novem|Decem)ber)"
        );

    // These patterns are long and see only the start of a line, so compiling them costs more than all their matches.
    private static Regex Interpreted(string pattern) => new(pattern, RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan);
}
