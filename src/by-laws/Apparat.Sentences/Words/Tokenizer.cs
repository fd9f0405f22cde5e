namespace Apparat.Sentences;

/// <summary>Turns a sentence into tokens, so that the many ways to write one thing look the same to a pattern.</summary>
internal static class Tokenizer
{
    private static readonly HashSet<string> Articles = WordScanner.Set("the a an any such said this these");

    public static Token[] Read(string text) =>
        RequiredCountReader.Mark(LegalPhraseSimplifier.Fold(WithoutArticles(NumberTokenReader.Fold(Split(text)))));

    private static Token[] Split(string text)
    {
        var tokens = new List<Token>();
        for (var at = 0; at < text.Length; )
        {
            var start = at;
            at = WordScanner.End(text, start);
            if (char.IsLetterOrDigit(text[start]))
            {
                var word = text[start..at].ToLowerInvariant();
                var either = text.AsSpan(at).StartsWith("(s)", StringComparison.Ordinal);
                at += either ? 3 : 0;
                var symbol = word == "s" && start > 0 && text[start - 1] is '\'' or '’' ? "'s" : Inflection.Singular(word);
                tokens.Add(new(symbol, text, start, at) { IsPlural = either || symbol.Length < word.Length });
            }
            else if (Mark(text, start) is { } mark)
                tokens.Add(new(mark, text, start, at));
        }
        return [.. tokens];
    }

    private static string? Mark(string text, int at) =>
        text[at] switch
        {
            ',' => ",",
            ';' => ";",
            ':' => ":",
            '(' => "<open>",
            ')' => "<close>",
            '%' => "percent",
            '+' when text.AsSpan(at + 1).TrimStart() is ['1', ..] => "plus",
            '&' => "and",
            '§' => "section",
            '½' => "1/2",
            '⅓' => "1/3",
            '⅔' => "2/3",
            '¼' => "1/4",
            '¾' => "3/4",
            '—' => ",",
            '-' or '–' when at > 0 && at + 1 < text.Length && char.IsAsciiDigit(text[at - 1]) && char.IsAsciiDigit(text[at + 1]) => "to",
            _ => null,
        };

    private static Token[] WithoutArticles(Token[] tokens)
    {
        var kept = new List<Token>(tokens.Length);
        for (var i = 0; i < tokens.Length; i++)
        {
            // "Class A" is a name, and in "this requires" no noun follows.
            var isName = i > 0 && tokens[i - 1].Symbol == "class";
            var isPronoun =
                i + 1 == tokens.Length || tokens[i + 1].Symbol is "require" or "is" or "are" or "shall" or "must" or "may" or "<close>";
            if (Articles.Contains(tokens[i].Symbol) && !isName && !isPronoun)
                tokens[i + 1].Article = tokens[i];
            else
                kept.Add(tokens[i]);
        }
        return [.. kept];
    }
}
