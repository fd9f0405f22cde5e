namespace Apparat.Sentences;

/// <summary>How many people a phrase means.</summary>
/// <param name="Amount">How that is meant.</param>
/// <param name="Seats">Their number, or its upper bound; 0 if it has none.</param>
/// <param name="Least">Its lower bound, if it has one.</param>
internal sealed record PeopleMeant(SeatCountQualifier Amount, int Seats = 0, int? Least = null);

/// <summary>The words of a noun phrase between two "of".</summary>
/// <param name="Words">All of them.</param>
/// <param name="Nouns">Those that can be part of a name.</param>
internal sealed record NounPart(List<Token> Words, List<Token> Nouns)
{
    public string? Owner => Words.Find(word => word.Symbol is "its" or "their")?.Symbol;

    public bool NamesSomebody => Nouns is [.., var head] && head.Is(WordClass.Somebody);

    public PeopleMeant? Share
    {
        get
        {
            if (Words.Find(word => MajorityIn(word) is not null) is { } fraction)
                return new(MajorityIn(fraction)!.Value ? SeatCountQualifier.Most : SeatCountQualifier.Few);
            return Words.FindAll(word => word.Number() > 0).ConvertAll(word => word.Number()!.Value) switch
            {
                [] when Has("last") && Nouns is not [{ IsPlural: true }] => new(SeatCountQualifier.Exactly, 1, 1),
                [] => Words.Exists(word => word.Is(WordClass.Rest)) ? new(SeatCountQualifier.Rest)
                : Has("some", "additional", "further", "extra") ? new(SeatCountQualifier.Some)
                : null,
                [1] when Has("every", "each", "new") => null,
                [var percent] when Has("percent") => new(percent > 50 ? SeatCountQualifier.Most : SeatCountQualifier.Few),
                [var least, .., var most] when least < most => new(SeatCountQualifier.AtMost, most, least),
                [var most, ..] when Has("atmost") => new(SeatCountQualifier.AtMost, most),
                [var least, ..] when Has("atleast") => new(SeatCountQualifier.Some, 0, least),
                [var number, ..] => new(SeatCountQualifier.Exactly, number, number),
            };
        }
    }

    /// <summary>That of "a five-person board".</summary>
    public PeopleMeant? Size => Words.Select(SizeIn).FirstOrDefault(size => size is not null);

    /// <summary>"The club's board" has the same parts as "board of the club".</summary>
    public static List<NounPart> AllOf(List<Token> phrase)
    {
        var (parts, words, place) = (new List<NounPart>(), new List<Token>(), 0);
        foreach (var word in phrase)
        {
            if (word.Symbol is not ("of" or "'s"))
            {
                words.Add(word);
                continue;
            }

            parts.Insert(place, Of(words));
            (words, place) = ([], word.Symbol == "of" ? parts.Count : place);
        }

        if (words is [_, ..])
            parts.Insert(place, Of(words));
        return parts;
    }

    public bool Has(params ReadOnlySpan<string> symbols) => Words.ToArray().Has(symbols);

    private static NounPart Of(List<Token> words) =>
        new(words, words is [{ Symbol: "her" or "these" or "those" }] ? words : words.FindAll(word => IsNoun(word, words)));

    // A filler with a capital is part of a name such as "the First Minister", but not of "the Voting Members".
    private static bool IsNoun(Token word, List<Token> part) =>
        word.Is(WordClass.Filler)
            ? word != part[0] && word.HasCapital() && !part[^1].Is(WordClass.Member | WordClass.Sitter | WordClass.Board | WordClass.People)
            : !word.Is(WordClass.Article)
                && word.Symbol is not ("that" or "percent" or "and" or "or")
                && word.Number() is null
                && SizeIn(word) is null
                && MajorityIn(word) is null;

    private static PeopleMeant? SizeIn(Token word) =>
        word.Symbol.Split('-') is [var count, "person" or "member" or "seat" or "strong" or "man"]
        && (NumberWords.Value(count) ?? StemTokenizer.Number(count)) is > 0 and var seats
            ? new(SeatCountQualifier.Exactly, seats, seats)
            : null;

    private static bool? MajorityIn(Token word) =>
        word.Symbol switch
        {
            "most" or "majority" or "two-third" or "three-quarter" or "three-fourth" or "2/3" or "3/4" => true,
            "half" or "minority" or "one-half" or "one-third" or "one-quarter" or "1/3" or "1/2" or "few" => false,
            _ => null,
        };
}
