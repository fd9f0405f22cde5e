namespace Apparat.History;

/// <summary>The people of a text whom the record does not know. Without them, "he" would mean the last person that it does know.</summary>
/// <param name="isKnown">Whether the record uses a word.</param>
internal sealed class UnknownPersonFinder(Func<SentenceToken, bool> isKnown)
{
    // Any word has a capital at the start of a sentence.
    private static readonly string[] EndingsOfThings = "s ing ion ity ment ism ship nce age ure ly cy ry".Split(' ');

    private readonly Dictionary<string, NamedEntity> _bySurname = [];

    /// <summary>The stranger whose name ends with a token: one who acts there, or has done so before.</summary>
    public NamedEntity? At(List<SentenceToken> tokens, int at)
    {
        if (!IsCapitalised(tokens[at]) || isKnown(tokens[at]))
            return null;
        if (!_bySurname.ContainsKey(tokens[at].Key) && Acts(tokens, at))
            _bySurname[tokens[at].Key] = new(tokens[at].Text, NamedEntity.OtherPerson);
        return _bySurname.GetValueOrDefault(tokens[at].Key);
    }

    private static bool IsCapitalised(SentenceToken token) =>
        token is { Kind: TokenKind.Word, IsVerb: false } && char.IsUpper(token.Text[0]);

    private static bool Acts(List<SentenceToken> tokens, int at)
    {
        var before = tokens.Take(at).LastOrDefault(t => !IsCapitalised(t));
        var after = tokens.Skip(at + 1).Where(t => !t.IsIn(WordClasses.Fillers)).Take(2).ToList();
        if (after is [{ Lower: "," }, { Lower: "who" }] or [{ Lower: "who" }, ..])
            return true;
        return after is [{ IsFinite: true, Lower: not ("were" or "are") }, ..] or [{ Lower: "(" }, { Time: not null }]
            && !(before is not null && (before.IsIn(WordClasses.Prepositions) || before.Lower is "the" or "a" or "an" or "this"))
            && (
                tokens[at].IsUnknownName || !Array.Exists(EndingsOfThings, end => tokens[at].Lower.EndsWith(end, StringComparison.Ordinal))
            );
    }
}
