using static Apparat.History.WordClasses;

namespace Apparat.History;

/// <summary>Makes a sentence of a revision note, which leaves out its subject or its verb.</summary>
internal static class ShorthandNoteExpander
{
    private const int LongestHeading = 6;

    private static readonly HashSet<string> Subjects = WordScanner.Set(
        "i we you my our your there here what how why one both all many most several few other others"
    );

    /// <summary>The tokens, with "he" and "was" where a note leaves them out.</summary>
    /// <param name="tokens">A sentence or a note.</param>
    /// <param name="hasTopic">Whether the text is about somebody, so that "he" can stand for them.</param>
    public static List<SentenceToken> InFull(List<SentenceToken> tokens, bool hasTopic)
    {
        var colon = tokens.FindIndex(t => t.Lower is ":" or "–" or "—");
        var (label, rest) = colon > 0 && !tokens.Take(colon).Any(t => t.IsVerb) ? (tokens[..colon], tokens[(colon + 1)..]) : ([], tokens);
        if (Opening(rest) is not { } opening)
            return tokens;
        List<SentenceToken> statement = opening.IsFinite && !IsPassive(opening, rest) ? rest : [SentenceToken.Was(), .. rest];
        // "Anna: head of the union."
        if (label.FindAll(t => t.IsContent) is [{ Name: not null, IsPossessive: false } named])
            return [named, .. statement];
        // "1926: led the strike."
        return hasTopic && label.TrueForAll(t => t.Name is null) && (opening.IsFinite || tokens[^1].Lower == ".")
            ? [.. label.Where(t => t.Time is not null), new("he", TokenKind.Pronoun) { IsImplied = true }, .. statement]
            : tokens;
    }

    /// <summary>"Anna", "Anna's strengths", "What were the strengths of Anna?", but not "Loyal to Anna".</summary>
    public static bool IsHeading(List<SentenceToken> tokens)
    {
        if (tokens.Exists(t => t.IsReference))
            return false;
        if (tokens is [{ Lower: "what" }, .., { IsPerson: true, Preposition: "of" }, { Lower: "?" }])
            return true;
        if (tokens is not [.., { Lower: not "." }] || tokens.Count > LongestHeading || tokens.Exists(t => t.IsFinite))
            return false;
        var namesPerson = tokens[0].IsPerson || tokens is [_, { Lower: "of" }, { IsPerson: true }];
        return namesPerson && !(tokens[0].IsPossessive && tokens.Exists(TurnsToOthers));
    }

    // What follows "Anna's rivals" or "Anna's death" is not about Anna.
    private static bool TurnsToOthers(SentenceToken word) =>
        word.Name is { Person: null } || word.Means("supporter", "die") || word.Lower is "rivals" or "opponents" or "enemies" or "victims";

    // The word with which a note begins; null if the words have a subject of their own.
    private static SentenceToken? Opening(List<SentenceToken> words)
    {
        var at = words.FindIndex(t =>
            t.IsIn(Subjects) || (t.Time is null && t.Lower != "," && !t.IsIn(Fillers) && !t.Lower.EndsWith("ly", StringComparison.Ordinal))
        );
        return words.ElementAtOrDefault(at) switch
        {
            { Kind: TokenKind.Word, IsFinite: true } verb
                when verb.Lower == "became" && words.ElementAtOrDefault(at + 1)?.IsPerson == true => null,
            { Kind: TokenKind.Word, IsFinite: true } verb when !words.Skip(at + 1).TakeWhile(t => !Joins(t)).Any(t => t.IsFinite) => verb,
            { Kind: TokenKind.Word } or { Name: { IsOffice: true, Kind: "office" } } when IsDescription(words, at) => words[at],
            _ => null,
        };
    }

    // "Replaced as Chair by Anna", "Expelled in 1927".
    private static bool IsPassive(SentenceToken verb, List<SentenceToken> words) =>
        words.ElementAtOrDefault(words.IndexOf(verb) + 1) is var next
        && (
            (verb.Means("succeed", "appoint") && next?.Lower is "as" or "by")
            || (
                verb.Means("remove", "exile", "kill", "arrest")
                && next is null or { Time: not null } or { Kind: TokenKind.Small, Lower: not "the" }
            )
        );

    private static bool Joins(SentenceToken word) => word.IsIn(Coordinators) || word.IsIn(Subordinators) || word.IsIn(Relatives);

    // "Oldest of the three", "Chair from 1920", but not "Strike ends".
    private static bool IsDescription(List<SentenceToken> words, int at) =>
        !words.Exists(t => t.IsFinite || t is { IsPerson: true, IsPossessive: false } && !words[at].Means("head of"))
        && (words[at].Name is not null || words[at].Means("head of") || words.Skip(at + 1).Take(2).Any(t => t.Lower == "of"));
}
