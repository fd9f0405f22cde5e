namespace Apparat.History;

/// <summary>The things that the last few sentences named, at which a text can point back.</summary>
internal sealed class RecentThings
{
    private const int SentencesKept = 3;

    // The nouns by which a text can point back at a name, each with the kinds of name that it fits.
    private static readonly Dictionary<string, string[]> KindsOfNoun = (
        from line in (string[])
            [
                "post job position role office title chair chairmanship presidency command: office",
                "body committee: body",
                "organisation organization newspaper agency: organisation",
                "letter document text essay book pamphlet article postscript: text",
                "doctrine theory slogan: doctrine",
                "policy: doctrine policy",
                "group alliance bloc gang: alliance faction",
                "city town: place",
            ]
        let sides = line.Split(": ")
        from noun in sides[0].Split(' ')
        select KeyValuePair.Create(noun, sides[1].Split(' '))
    ).ToDictionary();

    // "The post" points back, but "the policy" may well be a new one.
    private static readonly HashSet<string> KnownByArticle = WordScanner.Set(
        "post job position role office title document text essay doctrine slogan"
    );

    private readonly Queue<List<NamedEntity>> _sentences = [];

    /// <summary>What "it" means in "it said".</summary>
    public NamedEntity? LastText => _sentences.SelectMany(names => names).LastOrDefault(name => name.Kind == "text");

    public void Remember(List<SentenceToken> sentence)
    {
        _sentences.Enqueue([.. sentence.Select(t => t.Name).OfType<NamedEntity>().Where(name => name.Person is null)]);
        if (_sentences.Count > SentencesKept)
            _sentences.Dequeue();
    }

    /// <summary>What "it" means: the nearest thing in its own sentence, or else the first in the last two sentences.</summary>
    public NamedEntity? It(List<SentenceToken> before) =>
        before.Select(t => t.Name).LastOrDefault(IsThing)
        ?? _sentences.TakeLast(2).Select(names => names.Find(IsThing)).LastOrDefault(IsThing);

    /// <summary>What "this post", "that famous essay" or "the document" means: the last thing of that kind.</summary>
    public NamedEntity? Described(List<SentenceToken> tokens, int at, List<SentenceToken> before)
    {
        if (
            !KindsOfNoun.TryGetValue(tokens[at].Lower, out var kinds)
            || tokens.ElementAtOrDefault(at + 1) is { Lower: "of" or "as" } or { Name: not null }
        )
            return null;
        var opener = tokens.ElementAtOrDefault(at - 1) is { Kind: TokenKind.Word, IsVerb: false } ? at - 2 : at - 1;
        var isPointedAt = tokens.ElementAtOrDefault(opener)?.Lower switch
        {
            "this" or "that" => true,
            "the" => opener == at - 1 && tokens[at].IsIn(KnownByArticle),
            _ => false,
        };
        if (!isPointedAt)
            return null;
        var names = _sentences.SelectMany(sentence => sentence).Concat(before.Select(t => t.Name).OfType<NamedEntity>()).ToList();
        // "Anna led the union. The post ..." means that of its leader.
        return names.FindLast(name => kinds.Contains(name.Kind) && (name.Kind != "office" || name.IsOffice))
            ?? (
                kinds is ["office"] && names.FindLast(name => name.Offices is [_, ..] && name.Kind is not ("body" or "place")) is { } led
                    ? led with
                    {
                        IsOffice = true,
                    }
                    : null
            );
    }

    private static bool IsThing(NamedEntity? name) =>
        name is { Person: null, When: null, Kind: not (NamedEntity.Background or "place" or "") };
}
