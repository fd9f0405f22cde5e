namespace Apparat.Reviewing;

internal enum ComparedPhraseKind
{
    Word,
    Mark,
    Number,
    Share,
    Period,

    /// <summary>A body or an office.</summary>
    Actor,

    /// <summary>"May", "must" or "must not", in any of their wordings.</summary>
    Force,
}

/// <summary>Words that are compared as one, such as "fourteen (14) days", "Board of Directors" or "shall not".</summary>
/// <param name="Kind">What it names.</param>
/// <param name="Start">Where it begins in its sentence.</param>
/// <param name="Text">Its own words.</param>
/// <param name="Meaning">The same for "ten days" and "10 days", and for "shall" and "must".</param>
internal sealed record ComparedPhrase(ComparedPhraseKind Kind, int Start, string Text, string Meaning)
{
    public const string May = "may";
    public const string Must = "must";
    public const string MustNot = "must not";

    public bool IsFigure => Kind is ComparedPhraseKind.Number or ComparedPhraseKind.Share or ComparedPhraseKind.Period;

    public int End => Start + Text.Length;

    /// <summary>Its words without the spaces and styles of marks, which change with the format of a file.</summary>
    public string Spelling { get; } = string.Concat(Text.Where(sign => !char.IsWhiteSpace(sign)).Select(Plain));

    private static char Plain(char sign) =>
        sign switch
        {
            '“' or '”' or '‘' or '’' or '\'' or '`' => '"',
            '‐' or '‑' or '–' or '—' => '-',
            _ => sign,
        };
}

/// <summary>Cuts sentences into phrases, with the names that the documents have for their bodies and offices.</summary>
internal sealed class PhraseReader(params ImportedDocument[] documents)
{
    private static readonly HashSet<string> Entitlements = WordScanner.Set("power right authority");
    private static readonly string[] CommonActors = ["member", "director", "officer", "president", "chair", "secretary", "treasurer"];

    private readonly ILookup<string, string[]> _names = documents
        .SelectMany(document => document.Reading.Bodies)
        .SelectMany(body => body.Also.Add(body.Name).Add(body.Each ?? body.Name))
        .Concat(CommonActors)
        .Select(name => WordScanner.Tokens(name.ToLowerInvariant()).Select(Inflection.Singular).ToArray())
        .Where(name => name.Length > 0)
        .OrderByDescending(name => name.Length)
        .ToLookup(name => name[0]);

    public ComparedPhrase[] Read(string text)
    {
        var places = new List<Range>();
        for (var start = 0; start < text.Length; start = WordScanner.End(text, start))
        {
            if (!char.IsWhiteSpace(text[start]))
                places.Add(start..WordScanner.End(text, start));
        }
        var words = places.Select(place => text[place].ToLowerInvariant()).ToArray();
        var (tokens, phrases) = (ParsedText.Of(text).Tokens.ToLookup(token => token.Start), new List<ComparedPhrase>());
        for (var at = 0; at < words.Length; )
        {
            var rest = words.AsSpan(at);
            var token = tokens[places[at].Start.Value].FirstOrDefault();
            var length = places.Skip(at).TakeWhile(place => place.End.Value <= token?.End).Count();
            var found = Figure(token, rest, length) ?? Force(rest) ?? Actor(rest) ?? Single(rest[0]);
            var place = places[at].Start..places[at + found.Length - 1].End;
            phrases.Add(new(found.Kind, place.Start.Value, text[place], found.Meaning));
            at += found.Length;
        }
        return [.. phrases];
    }

    // Unicode counts these three as punctuation, but they stand for words.
    private static PhraseMatch Single(string word) =>
        new(char.IsPunctuation(word[0]) && word is not ("%" or "&" or "§") ? ComparedPhraseKind.Mark : ComparedPhraseKind.Word, 1, word);

    private PhraseMatch? Actor(ReadOnlySpan<string> words)
    {
        if (words is ["vice" or "deputy", _, ..] && (words[1] == "-" ? 2 : 1) is var skip && skip < words.Length)
            return Actor(words[skip..]) is { } head
                ? new(ComparedPhraseKind.Actor, skip + head.Length, $"{words[0]} {head.Meaning}")
                : null;
        foreach (var name in _names[Inflection.Singular(words[0])])
        {
            if (name.Length <= words.Length && words[..name.Length].ToArray().Select(Inflection.Singular).SequenceEqual(name))
                return new(ComparedPhraseKind.Actor, name.Length, string.Join(' ', name));
        }
        return null;
    }

    private static PhraseMatch? Force(ReadOnlySpan<string> words) =>
        words switch
        {
            ["may" or "can" or "shall" or "must" or "will" or "does" or "do", "not" or "never", ..] => new(
                ComparedPhraseKind.Force,
                2,
                ComparedPhrase.MustNot
            ),
            ["cannot", ..] => new(ComparedPhraseKind.Force, 1, ComparedPhrase.MustNot),
            ["shall" or "will", "have", "the", var noun, "to", ..] when Entitlements.Contains(noun) => new(
                ComparedPhraseKind.Force,
                5,
                ComparedPhrase.May
            ),
            ["has" or "have", "the", var noun, "to", ..] when Entitlements.Contains(noun) => new(
                ComparedPhraseKind.Force,
                4,
                ComparedPhrase.May
            ),
            ["may" or "can", var next, ..] when !char.IsDigit(next[0]) && next != "." => new(
                ComparedPhraseKind.Force,
                1,
                ComparedPhrase.May
            ),
            ["shall" or "must" or "will", ..] => new(ComparedPhraseKind.Force, 1, ComparedPhrase.Must),
            _ => null,
        };

    // The figure of a token that is so many words long.
    private static PhraseMatch? Figure(Token? token, ReadOnlySpan<string> words, int length) =>
        token switch
        {
            { Symbol: Token.Length, Period.Kind: not (DayKind.Plain or DayKind.Months) } => new(
                ComparedPhraseKind.Period,
                length,
                $"{token.Period}"
            ),
            { Symbol: Token.Length } => Period(
                length,
                token.Value * (token.Unit == NumberTokenReader.Month ? NumberTokenReader.Year / 12.0 : token.Unit)
            ),
            { Symbol: Token.Number } when words[length..] is ["hour" or "hours", ..] => Period(length + 1, token.Value / 24.0),
            { Symbol: Token.Number } => new(ComparedPhraseKind.Number, length, $"{token.Value}"),
            { Symbol: "all" } => Share(length, new(1, 1)),
            { Count.Amount: var share } => Share(length + (words[length..] is ["majority", ..] ? 1 : 0), share),
            // The number of a clause, a sum of money, or words and figures that disagree.
            { Symbol: Token.Unclear or [>= '0' and <= '9', ..] } => new(ComparedPhraseKind.Number, length, token.Text),
            _ => null,
        };

    private static PhraseMatch Period(int length, double days) =>
        new(ComparedPhraseKind.Period, length, FormattableString.Invariant($"{days:F3} days"));

    private static PhraseMatch Share(int length, Quantity share) => new(ComparedPhraseKind.Share, length, new RequiredCount(share).InWords);

    /// <summary>A phrase at the start of some words. Its length counts words and marks.</summary>
    private sealed record PhraseMatch(ComparedPhraseKind Kind, int Length, string Meaning);
}
