using System.Globalization;

namespace Apparat.Sentences;

/// <summary>Text as a <see cref="PhraseList"/> sees it: stems and marks, with every number in figures.</summary>
internal static class StemTokenizer
{
    private static readonly HashSet<string> Marks = WordScanner.Set(", . ; : ? ! % +");
    private static readonly HashSet<string> Voters = WordScanner.Set("member members membership delegates directors");
    private static readonly HashSet<string> Conjunctions = WordScanner.Set("and but so although");

    // The stemmer would make one word of "dues" and "due", or of a "casting" vote and the votes "cast".
    private static readonly HashSet<string> Unstemmed = WordScanner.Set(
        "dues minutes fined fines noes acting casting hearing parking shed note notes quite"
    );

    /// <summary>Each stem with the place of its word. <see cref="ParsedText"/> keeps them.</summary>
    public static Token[] Read(string text)
    {
        var (stems, before) = (new List<Token>(), "");
        foreach (var (word, start) in Place(text))
        {
            var number = NumberWords.Value(word) ?? Figure(word);
            if (NumberTokenReader.Multiple(word) is { } multiple)
                number = multiple * (stems is [.., var times] && Number(times.Symbol) is < 100 ? TakeLast() : 1);
            else if (number is > 0 and < 10 && char.IsLetter(word[0]) && stems is [.., { Symbol: [>= '2' and <= '9', '0'] }])
                number += TakeLast();
            // "Voting members" says who may vote, not who does.
            if (before == "voting" && stems is not [.., { Symbol: "non" }, _] && Voters.Contains(word))
                stems[^1] = At(Stem("eligible"), stems[^1].Start);
            before = word;
            stems.Add(At(number?.ToString(CultureInfo.InvariantCulture) ?? Stem(word), start));
        }
        return [.. stems];

        Token At(string stem, int start) => new(stem, text, start, start);

        int TakeLast()
        {
            var last = Number(stems[^1].Symbol)!.Value;
            stems.RemoveAt(stems.Count - 1);
            return last;
        }
    }

    public static string Stem(string word) => Unstemmed.Contains(word) ? word : Stemmer.Stem(word);

    public static int? Number(string stem) =>
        stem is [>= '0' and <= '9', ..] && int.TryParse(stem, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public static bool EndsSentence(string stem) => stem is "." or ";" or "?" or "!";

    /// <summary>Whether what follows is no longer about the same thing.</summary>
    public static bool EndsPhrase(string stem) =>
        stem is "," or ":" or "@" || EndsSentence(stem) || Conjunctions.Contains(stem) || Number(stem) is not null;

    private static int? Figure(string word) =>
        int.TryParse(word, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var number) ? number : null;

    // A word that is only implied, as "to" is in "10-60", has the place after the word before it.
    private static IEnumerable<(string Word, int Start)> Place(string text)
    {
        var (plain, end) = (text.ToLowerInvariant().Replace('’', '\''), 0);
        foreach (var token in WordScanner.Tokens(plain))
        {
            var at = plain.IndexOf(token, end, StringComparison.Ordinal);
            end = at + token.Length;
            foreach (var word in Parts(token))
            {
                var found = plain.IndexOf(word, at, end - at, StringComparison.Ordinal);
                yield return (word, Math.Max(at, found));
                at = found < 0 ? at : found + word.Length;
            }
        }
    }

    private static IEnumerable<string> Parts(string token) =>
        token switch
        {
            "can't" or "cannot" => ["can", "not"],
            "wk" or "wks" => ["week"],
            "won't" => ["will", "not"],
            "$" => ["dollar"],
            "£" => ["pound"],
            "€" => ["euro"],
            "—" => [","],
            [.. var verb, 'n', '\'', 't'] => [verb, "not"],
            [.. var who, '\'', 'r', 'e'] => [who, "are"],
            "i'm" or "im" => ["i", "am"],
            [.. var who, '\'', 'v', 'e'] => [who, "have"],
            _ when token.Split('-') is [_, _, ..] tally and not ["", ""] => tally.SelectMany(part => new[] { "to", part }).Skip(1),
            _ when char.IsLetterOrDigit(token[0]) => [token.Split('\'')[0]],
            _ => Marks.Contains(token) ? [token] : [],
        };
}
