namespace Apparat.Sentences;

/// <summary>A sentence as the reader of links takes it: its statements, and the signs that qualify them.</summary>
internal sealed class LinkSentence
{
    private static readonly PatternIndex<SignPattern> Patterns = Load();

    /// <param name="index">Its place among the sentences of the document.</param>
    /// <param name="text">Its words, after those that it completes.</param>
    public LinkSentence(int index, string text) => (Index, Text, Words) = (index, text, Idioms.Respell(LinkTokenizer.Read(text)));

    public int Index { get; }

    public string Text { get; }

    /// <summary>Its place among the sentences that are read. Others between them make no distance.</summary>
    public int Place { get; init; }

    /// <summary>The nearest heading above it; empty if there is none.</summary>
    public string Heading { get; init; } = "";

    public Token[] Words { get; }

    public List<SentencePart> Phrases => field ??= new PhraseCutter(Idioms.Simplify(Words)).Cut();

    public List<VerbClause> Statements => field ??= new StatementParser(this).Parse();

    public IEnumerable<Mention> Mentions => Phrases.Where(phrase => phrase.Kind == SentencePartKind.Noun).Select(phrase => phrase.Mention);

    public bool SpeaksOfChoosing =>
        Has(Sign.Election)
        || Words.Any(word =>
            LinkLexicon.VerbOf(word.Symbol)?.Act is VerbMeaning.Choose or VerbMeaning.Nominate or VerbMeaning.Approve or VerbMeaning.Admit
        );

    /// <summary>Whether it gives the members a way onto a ballot.</summary>
    public bool OpensBallot =>
        (Has(Sign.OpenBallot, isDenied: false) && (Has(Sign.Standing) || Words.Has("write-in")))
        || Statements.Exists(one => one is { Verb: "nominate", IsDenied: false, IsByElectorate: true });

    private List<FoundSign> Signs => field ??= FindSigns();

    public bool Has(Sign sign) => PlaceOf(sign) is not null;

    /// <summary>The first letter of a sign within a stretch of the text; null if it is not there.</summary>
    public int? PlaceOf(Sign sign, int start = 0, int end = int.MaxValue) =>
        Signs.Find(found => found.Sign == sign && found.Place >= start && found.Place < end)?.Place;

    /// <summary>Whether it has a sign in a clause with a word of denial, or in one without.</summary>
    public bool Has(Sign sign, bool isDenied) => Signs.Exists(found => found.Sign == sign && IsDenied(found.Place) == isDenied);

    private static PatternIndex<SignPattern> Load()
    {
        var patterns = new PatternIndex<SignPattern>();
        foreach (var entry in LinkLexicon.EntriesOf("link-signs.txt", ": "))
        {
            var pattern = LinkLexicon.Pattern(entry[0], entry[1]);
            patterns.Add(pattern, new(Enum.Parse<Sign>(entry[0]), pattern));
        }

        return patterns;
    }

    private bool IsDenied(int place)
    {
        var breaks = Array.FindAll(Words, word => word.Is(WordClass.Break) || word.Symbol is "and" or "as" or "whether" or "whose");
        var (start, end) = (
            Array.FindLast(breaks, word => word.Start <= place),
            Array.Find(breaks, word => word.Start > place && word.Symbol != "and")
        );
        return PlaceOf(Sign.Denial, start?.Start ?? 0, end?.Start ?? int.MaxValue) is not null;
    }

    private List<FoundSign> FindSigns()
    {
        var signs = new List<FoundSign>();
        for (var at = 0; at < Words.Length; at++)
        {
            foreach (var (sign, pattern) in Patterns.At(Words[at]))
            {
                if (pattern.At(Words, at) is not null)
                    signs.Add(new(sign, Words[at].Start));
            }
        }

        return signs;
    }

    private sealed record SignPattern(Sign Sign, TokenPattern Pattern);

    private sealed record FoundSign(Sign Sign, int Place);
}
