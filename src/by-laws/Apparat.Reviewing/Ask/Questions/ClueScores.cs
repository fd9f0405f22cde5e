namespace Apparat.Reviewing;

/// <summary>The points that the phrases of <c>clues.txt</c> give to each reading of a text.</summary>
internal sealed class ClueScores(IEnumerable<FoundPhrase<Clue>> found)
{
    // What is lost of a clue for each word that its phrase skips.
    private const double Fading = 0.05;

    private readonly ILookup<string, double> _points = found
        .DistinctBy(phrase => (phrase.Entry, phrase.Points))
        .ToLookup(phrase => phrase.Entry.Name, phrase => phrase.Points / (1 + (Fading * phrase.Skipped)), StringComparer.OrdinalIgnoreCase);

    public double this[Clue reading] => _points[reading.Name].Sum();

    public double this[NumberRole what] => _points[$"{what}"].Sum();

    public double this[InquiryKind kind] => _points[$"{kind}"].Sum();

    public static ClueScores In(string[] stems) => new(PhraseList.Clues.In(stems));
}
