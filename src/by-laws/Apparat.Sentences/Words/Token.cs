namespace Apparat.Sentences;

/// <summary>A word of a sentence, or several that count as one: "two-thirds (2/3)", "any member of the Board".</summary>
/// <param name="symbol">What patterns see: the word in lower case and in the singular, or one of the constants below.</param>
/// <param name="source">The sentence it is in.</param>
/// <param name="start">Where it starts in the sentence.</param>
/// <param name="end">Where it ends.</param>
internal sealed class Token(string symbol, string source, int start, int end)
{
    public const string Number = "<number>";
    public const string Share = "<share>";
    public const string Length = "<length>";
    public const string Body = "<body>";
    public const string Meeting = "<meeting>";

    /// <summary>A figure whose words and digits differ. It has the value of its words, unless it is a length of time.</summary>
    public const string Unclear = "<unclear>";

    public string Symbol => symbol;
    public string Source => source;
    public int Start => start;
    public int End => end;
    public string Text => source[start..end];
    public bool IsCapital => char.IsUpper(source[start]);

    /// <summary>Whether an ending -s was taken off.</summary>
    public bool IsPlural { get; set; }

    /// <summary>The "the", "a" or "such" before it. Patterns do not see these.</summary>
    public Token? Article { get; set; }

    /// <summary>The tokens it was made of.</summary>
    public Token[] Parts { get; private init; } = [];

    /// <summary>A number, the numerator of a share, or how many units a length has.</summary>
    public int Value { get; set; }

    /// <summary>The denominator of a share, or the days in the unit of a length.</summary>
    public int Unit { get; set; }

    /// <summary>The head count that it begins, once for each way to take its words and the usual one first; none if it is no figure.</summary>
    public RequiredCount[] Counts { get; set; } = [];

    public RequiredCount? Count => Counts.FirstOrDefault();

    /// <summary>The days or months that it states; null if it is no period.</summary>
    public NoticeLength? Period { get; set; }

    /// <summary>The bodies it names: one, several for "the officers", none if the context does not tell.</summary>
    public IReadOnlyList<KnownBody> Bodies { get; set; } = [];

    /// <summary>Whether it says only "members" or "meeting", so that the context gave the body.</summary>
    public bool IsVague { get; set; }

    /// <summary>Whether its form shows that it does not go on with the noun before it, as "decisions" does in "Board decisions".</summary>
    public bool StartsPhrase =>
        Article is not null
        || (!IsCapital && !IsPlural && symbol is [_, _, .., 'i', 'n', 'g'] or [_, _, .., 'e', 'd'] or [_, _, .., 'l', 'y']);

    public KnownBody? Named => Bodies.Count == 1 ? Bodies[0] : null;

    /// <summary>Words that are already cut and spelt, for a pattern to run over.</summary>
    public static Token[] From(IEnumerable<string> words) => [.. words.Select(word => new Token(word, word, 0, word.Length))];

    public static Token Join(string symbol, Token[] parts) =>
        new(symbol, parts[0].Source, parts[0].Start, parts.Last(parts[0].IsBeside).End)
        {
            Parts = parts,
            Article = parts[0].Article,
            IsPlural = parts[^1].IsPlural,
        };

    /// <summary>Whether both are from one sentence, and not one of them from its lead-in.</summary>
    public bool IsBeside(Token other) => ReferenceEquals(source, other.Source);

    /// <summary>Whether it is, or was made of, one of these words.</summary>
    public bool Has(params ReadOnlySpan<string> symbols)
    {
        foreach (var part in Parts)
        {
            if (part.Has(symbols))
                return true;
        }
        return symbols.Contains(symbol);
    }

    public override string ToString() => Bodies.Count > 0 ? symbol + string.Join('+', Bodies.Select(b => b.Name)) : symbol;
}
