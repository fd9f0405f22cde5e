namespace Apparat.Files;

/// <summary>Which kind of division holds which. Parts usually hold sections, but some documents have it the other way round.</summary>
internal static class DivisionHierarchy
{
    /// <summary>The lower, the further out.</summary>
    public static double Usual(string word) =>
        word switch
        {
            "schedule" or "appendix" or "annex" or "exhibit" or "addendum" => 0,
            "title" or "part" => 1,
            "chapter" => 2,
            "division" => 3,
            "section" => 5,
            "clause" or "§" => 6,
            "paragraph" => 7,
            _ => 4,
        };

    /// <summary>The rank of each word that numbers something in a document.</summary>
    public static Dictionary<string, double> In(IEnumerable<PlacedText> paragraphs)
    {
        var labels = paragraphs
            .Select(p => NumberingLabel.Read(p.Text))
            .OfType<NumberingLabel>()
            .Where(l => l is { Word.Length: > 0, IsAttachment: false })
            .ToList();
        var pairs = labels.Zip(labels.Skip(1)).ToList();
        var ranks = new Dictionary<string, double>();
        foreach (var word in labels.Select(label => label.Word).Distinct())
        {
            var openers = pairs.Where(p => p.Second.Word == word && IsFirst(p.Second)).Select(p => p.First.Word).ToList();
            var isInside =
                openers.Distinct().Count() == 1
                && ranks.GetValueOrDefault(openers[0]) >= Usual(word)
                && !pairs.Exists(p => p.First.Word == word && p.Second.Word == openers[0] && IsFirst(p.Second))
                && (openers.Count > 1 || !pairs.Exists(p => p.First.Word == openers[0] && p.Second.Word == word && !IsFirst(p.Second)));
            ranks[word] = isInside ? ranks[openers[0]] + 0.25 : Usual(word);
        }
        return ranks;
    }

    private static bool IsFirst(NumberingLabel label) => label.Meanings.Any(meaning => meaning.Value == 1);
}
