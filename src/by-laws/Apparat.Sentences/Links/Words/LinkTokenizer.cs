namespace Apparat.Sentences;

/// <summary>Cuts a sentence into words. Unlike <see cref="Tokenizer"/>, it keeps articles and hyphens, by which unknown names are found.</summary>
internal static class LinkTokenizer
{
    private static readonly TokenPattern SoleMember = LinkLexicon.Pattern(
        "sole member",
        "the|its|a|our sole|only [voting|corporate] member|shareholder !who|that|to|present"
    );

    public static Token[] Read(string text)
    {
        var tokens = new List<Token>();
        for (int start = 0, end; start < text.Length; start = end)
        {
            end = WordScanner.End(text, start);
            var isWord = char.IsLetterOrDigit(text[start]);
            while (isWord && end + 1 < text.Length && text[end] is '-' or '‑' or '\'' or '’' or '&' && char.IsLetterOrDigit(text[end + 1]))
                end = WordScanner.End(text, end + 1);
            if (isWord)
                AddWord(tokens, text, start, end);
            else if (text.AsSpan(start).StartsWith("(s)", StringComparison.Ordinal))
                end += "s)".Length;
            else if (Mark(text, start) is { } mark)
                tokens.Add(new(mark, text, start, end));
        }

        return WithSoleMember([.. tokens]);
    }

    // "The only member" is somebody, and "the only members" are not. An idiom cannot tell them apart.
    private static Token[] WithSoleMember(Token[] words) =>
        SoleMember.Find(words) is { Words: [.., { IsPlural: false }] } match
            ? [.. words[..(match.Start + 1)], Inserted("sole-member", words[match.Start + 1]), .. words[match.End..]]
            : words;

    /// <summary>A word that the sentence does not have, at the place of another.</summary>
    public static Token Inserted(string word, Token place) => Word(word, place.Source, place.Start, place.Start);

    public static int? Number(this Token word) =>
        word.Symbol is { Length: <= 4 } symbol && symbol.All(char.IsAsciiDigit) ? StemTokenizer.Number(symbol) : null;

    public static bool HasCapital(this Token word) => word.End > word.Start && word.IsCapital;

    private static void AddWord(List<Token> tokens, string text, int start, int end)
    {
        var word = text[start..end].ToLowerInvariant().Replace('’', '\'').Replace('‑', '-');
        var (stem, ending) = word.Split('\'') switch
        {
            ["cannot"] or ["can", "t"] => ("can", "not"),
            ["won" or "shan", "t"] => ("shall", "not"),
            [var verb, "t"] => (verb[..^1], "not"),
            [var who, "s"] => (who, who.Is(WordClass.Pronoun | WordClass.Relative | WordClass.Break) ? "be" : "'s"),
            [var who, "re" or "m"] => (who, "be"),
            [var who, "ll" or "d"] => (who, "shall"),
            [var who, "ve"] => (who, "have"),
            _ => (word, null),
        };
        var middle = ending is null ? end : Math.Min(start + stem.Length, end - 1);
        tokens.Add(Word(stem, text, start, middle));
        if (ending is not null)
            tokens.Add(new(ending, text, middle, end));
    }

    private static Token Word(string word, string text, int start, int end)
    {
        var singular = word is "yes" or "dies" or "lies" ? (word == "yes" ? word : word[..^1]) : Inflection.Singular(word);
        var symbol =
            NumberWords.Value(word) is { } number ? FormattableString.Invariant($"{number}")
            : word is [>= '1' and <= '9', ',', _, _, _] ? word.Remove(1, 1)
            : singular is "chairman" or "chairwoman" or "chairperson" or "chairmen" ? "chair"
            : singular;
        return new(symbol, text, start, end) { IsPlural = singular != word || word.EndsWith("men", StringComparison.Ordinal) };
    }

    private static string? Mark(string text, int at) =>
        text[at] switch
        {
            ',' or '—' or '–' or '-' => ",",
            ';' or '!' => ";",
            ':' or '=' => ":",
            '?' => "?",
            '.' when at + 2 < text.Length && text[at + 1] == ' ' && char.IsLower(text[at + 2]) && !IsAfterAbbreviation(text, at) => ".",
            '(' => "<",
            ')' => ">",
            '&' or '+' => "and",
            '/' => "or",
            '%' => "percent",
            '\'' or '’' when at > 0 && text[at - 1] == 's' => "'s",
            _ => null,
        };

    private static bool IsAfterAbbreviation(string text, int stop) =>
        text[(text.LastIndexOf(' ', stop) + 1)..stop] is { Length: <= 4 } word && word.Any(sign => char.IsUpper(sign) || sign == '.');
}
