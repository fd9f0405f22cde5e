namespace Apparat.Studies;

/// <summary>
/// How sure Apparat must be to call a sentence wrong. The same suspicion is far more often a false alarm in a careful text than in one
/// that is full of errors, so this depends on the other sentences.
/// </summary>
internal static class ErrorCertaintyThreshold
{
    // The certainty that is needed in a text with many errors, in most texts, and in a long one with hardly any.
    private const double Least = 0.55;
    private const double Usual = 0.8;
    private const double Most = 0.97;

    // How surely a clause is read. A pronoun, or a person from another clause, is a guess.
    private const double OfGuess = 0.96;
    private const double OfHardSentence = 0.9;
    private const double OfBoth = 0.5;
    private const int LongSentence = 26;

    // How many sentences there are to each error. The suspected one is counted too.
    private const int InCarelessText = 8;
    private const int InCarefulText = 18;

    /// <summary>An error with the certainty of its reading, or only a doubt if it would be too unsure in any text.</summary>
    public static ClauseFinding InSentence(ClauseFinding fault, List<SentenceToken> sentence)
    {
        var words = fault.Core.Append(fault.Differs).OfType<SentenceToken>().ToList();
        var isGuess = words.Exists(t =>
            (t.IsReference || (t.IsCarried && t.IsPerson)) && !words.Exists(o => IsNamed(o) && o.Name == t.Name)
        );
        var reading = (isGuess, IsHard(fault, words, sentence)) switch
        {
            _ when LacksSubject(fault, sentence) || HasDateOfNextItem(fault, sentence) || IsOfAnotherTime(fault, sentence) => OfBoth,
            (true, true) => OfBoth,
            (true, false) when MayBeOfSomebodyElse(words, sentence) => OfBoth,
            (true, false) => OfGuess,
            (false, true) => OfHardSentence,
            _ => 1,
        };
        return (fault with { Reading = reading }).DoubtingBelow(Least);
    }

    /// <summary>The sentences of a text, with "please check" in place of each error that is not sure enough.</summary>
    public static List<CheckedSentence> InText(List<CheckedSentence> text)
    {
        var errors = text.Count(IsWrong);
        return text.ConvertAll(s => s.Has(Truth.Fails) ? s.DoubtingBelow(Needed(errors - (IsWrong(s) ? 1 : 0), text.Count)) : s);
    }

    /// <summary>The same for a sentence that stands alone.</summary>
    public static CheckedSentence Alone(CheckedSentence sentence) => sentence.DoubtingBelow(Usual);

    // A long sentence is often cut wrongly, an item of a list may be about any heading above it, and "it" or "which" can be anything.
    private static bool IsHard(ClauseFinding fault, List<SentenceToken> words, List<SentenceToken> sentence) =>
        sentence.Count > LongSentence
        || (words.Exists(t => t.IsImplied) && sentence[^1].Lower != ".")
        || (fault.Differs is null && words.Exists(t => t is { IsCarried: true, Name.IsOffice: true }))
        || (!fault.IsClear && words.Exists(t => t.IsOneOfSeveral || t is { IsReference: true, IsPerson: false }));

    // "Ordered Anna's letter to be burned" does not say who did, so it cannot deny what Anna did.
    private static bool LacksSubject(ClauseFinding fault, List<SentenceToken> sentence) =>
        fault.Differs is { IsImplied: true }
        || (
            fault.Differs is null
            && sentence.Find(t => t.IsContent) is { Kind: TokenKind.Word, IsFinite: true } verb
            && fault.Core.Contains(verb)
        );

    // In "Anna: trained as a nurse, Chair from 1922" the date is that of the office.
    private static bool HasDateOfNextItem(ClauseFinding fault, List<SentenceToken> sentence) =>
        fault.Differs is { Time: not null } date
        && sentence.IndexOf(date) is > 0 and var at
        && sentence.FindLastIndex(at, t => t.Lower == ",") is >= 0 and var comma
        && sentence[comma..at].Exists(t => t.Name is { IsOffice: true })
        && !sentence[comma..at].Exists(t => t.IsContent && fault.Core.Contains(t));

    // "Expelled again in 1932" is not about the expulsion that the record has.
    private static bool IsOfAnotherTime(ClauseFinding fault, List<SentenceToken> sentence) =>
        fault.Differs?.Time is not null && fault.Core.Any(t => t.IsVerb) && sentence.Exists(t => t.Lower == "again");

    // In "Anna admired Bertha until she died", either may have died. In "She saw that Bertha was ill and left", either may have left.
    private static bool MayBeOfSomebodyElse(List<SentenceToken> words, List<SentenceToken> sentence)
    {
        var before = sentence.TakeWhile(t => !words.Contains(t)).Where(t => t is { IsPerson: true, IsPossessive: false }).ToList();
        return new[]
        {
            before.FindLast(t => !t.IsReference),
            words.Exists(word => word is { IsCarried: true, IsPerson: true }) ? before.FirstOrDefault() : null,
        }
            .OfType<SentenceToken>()
            .Any(other => !words.Exists(t => t.Name == other.Name || (t.IsPerson && IsNamed(t))));
    }

    private static bool IsNamed(SentenceToken token) => token is { Name: not null, IsReference: false, IsCarried: false };

    private static bool IsWrong(CheckedSentence sentence) =>
        sentence is { IsAsserted: true, IsAmbiguous: false }
        && sentence.Findings.Any(f => f is { Truth: Truth.Fails, Certainty: >= Usual });

    private static double Needed(int otherErrors, int sentences) =>
        otherErrors > 1 && sentences <= (otherErrors + 1) * InCarelessText ? Least
        : sentences > (otherErrors + 1) * InCarefulText ? Most
        : Usual;
}
