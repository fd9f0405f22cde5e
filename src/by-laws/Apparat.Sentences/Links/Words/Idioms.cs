namespace Apparat.Sentences;

/// <summary>Rewrites the idioms of <c>link-idioms.txt</c> as plain words.</summary>
internal static class Idioms
{
    private static readonly List<PatternIndex<Idiom>> Passes = Load();

    /// <summary>The same words, each in its one spelling.</summary>
    public static Token[] Respell(Token[] words) => Rewrite(words, Passes[0]);

    /// <summary>Respelt words as plain subjects, verbs and objects.</summary>
    public static Token[] Simplify(Token[] words) => Passes.Skip(1).Aggregate(words, Rewrite);

    private static List<PatternIndex<Idiom>> Load()
    {
        var passes = new List<PatternIndex<Idiom>>();
        foreach (var entry in LinkLexicon.EntriesOf("link-idioms.txt", " =>"))
        {
            if (entry is [var notation, var plain] && LinkLexicon.Pattern("idiom", notation) is var pattern)
                passes[^1].Add(pattern, new(pattern, plain.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
            else
                passes.Add(new());
        }

        return passes;
    }

    private static Token[] Rewrite(Token[] words, PatternIndex<Idiom> idioms)
    {
        var plain = new List<Token>(words.Length);
        for (var at = 0; at < words.Length; )
            at = RewriteAt(at);
        return [.. plain];

        int RewriteAt(int at)
        {
            foreach (var idiom in idioms.At(words[at]))
            {
                if (idiom.Pattern.At(words, at) is not { } match)
                    continue;
                foreach (var word in idiom.Plain)
                    plain.AddRange(word[0] == '$' ? Kept(word[1..].Split('-'), match) : [LinkTokenizer.Inserted(word, words[at])]);
                return match.End;
            }

            plain.Add(words[at]);
            return at + 1;
        }
    }

    private static Token[] Kept(string[] nameAndEnding, PatternMatch match) =>
        (match[nameAndEnding[0]], nameAndEnding) is ([var verb], [_, var ending])
            ? [LinkTokenizer.Inserted(LinkLexicon.VerbOf(verb.Symbol)!.Forms(ending)[0], verb)]
            : match[nameAndEnding[0]];

    private sealed record Idiom(TokenPattern Pattern, string[] Plain);
}
