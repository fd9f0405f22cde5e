namespace Apparat.Sentences;

/// <summary>Questions about a run of tokens.</summary>
internal static class TokenRunExtensions
{
    /// <summary>The symbol at a place; empty before the first token and after the last.</summary>
    public static string At(this Token[] tokens, int at) => at >= 0 && at < tokens.Length ? tokens[at].Symbol : "";

    public static bool Has(this Token[] tokens, params ReadOnlySpan<string> symbols) => tokens.Find(symbols) is not null;

    public static bool Has(this Token[] tokens, HashSet<string> symbols) => Array.Exists(tokens, t => symbols.Contains(t.Symbol));

    public static Token? Find(this Token[] tokens, params ReadOnlySpan<string> symbols)
    {
        foreach (var token in tokens)
        {
            if (symbols.Contains(token.Symbol))
                return token;
        }
        return null;
    }

    /// <summary>The bodies named, each once.</summary>
    public static KnownBody[] Bodies(this IEnumerable<Token> tokens) => [.. tokens.SelectMany(t => t.Bodies).Distinct()];

    /// <summary>The tokens without the marks and conjunctions at both ends.</summary>
    public static Token[] Trimmed(this Token[] tokens)
    {
        var start = Array.FindIndex(tokens, IsWord);
        return start < 0 ? [] : tokens[start..(Array.FindLastIndex(tokens, IsWord) + 1)];

        static bool IsWord(Token token) => token.Symbol is not ("," or ";" or ":" or "and" or "or" or "then");
    }
}
