namespace Apparat.Files;

/// <summary>Compares passages by their words alone.</summary>
internal static class PassageWords
{
    private static readonly string[] Ellipses = ["...", "…", ". . .", "* * *", "***"];

    public static string Key(string text) => string.Concat(text.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    /// <summary>The keys of the sentences of a file, without numbers and headings.</summary>
    public static HashSet<string> SentencesOf(DocumentOutline outline) =>
        [
            .. outline
                .Entries.Where(entry => !entry.IsHeading)
                .SelectMany(entry => entry.Passage.SplitAt(ProseHeuristics.SentenceStarts(entry.Passage.Text)))
                .Select(sentence => Key(sentence.Text)),
        ];

    /// <summary>Whether a text is another with some letters put in, as a redline is whose new words are not marked.</summary>
    public static bool Covers(string redline, string current)
    {
        const int MostGrowth = 4;
        var (longer, shorter, found) = (Key(redline), Key(current), 0);
        if (shorter.Length > longer.Length || MostGrowth * shorter.Length < longer.Length)
            return false;
        // Old and new words may touch, so each word is looked for whole, and not between spaces.
        foreach (var word in current.Split(' ').Select(Key))
        {
            if (longer.IndexOf(word, found, StringComparison.Ordinal) is not (>= 0 and var at))
                return false;
            found = at + word.Length;
        }
        return true;
    }

    public static int CountSentences(string paragraph) =>
        NumberingLabel.After(paragraph.Trim()) is var words && ProseHeuristics.EndsPhrase(words)
            ? 1 + ProseHeuristics.SentenceStarts(words).Count()
            : 0;

    /// <exception cref="UnplacedException">A new text leaves out words.</exception>
    public static void RefuseEllipsis(IEnumerable<string> paragraphs)
    {
        if (paragraphs.Any(text => Array.Exists(Ellipses, dots => text.Contains(dots, StringComparison.Ordinal))))
            throw new UnplacedException("Dots stand for words that are left out, so the new wording is not clear. Give it in full.");
    }

    /// <summary>Whether a paragraph only presents or signs a proposal.</summary>
    public static bool IsCover(string text) =>
        AmendingWords.GivesReasons(text)
        || AmendingWords.Closes(text)
        || ProseHeuristics.OpensList(text.Trim())
        || !(ProseHeuristics.EndsPhrase(text.Trim()) || ProseHeuristics.HasVerb(text));
}
