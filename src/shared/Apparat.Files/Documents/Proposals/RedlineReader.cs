namespace Apparat.Files;

/// <summary>Takes the old version out of a file whose changes are marked.</summary>
internal static class RedlineReader
{
    private const string NameCurrent = "name the current rules too";

    public static bool IsOne(ExtractedLineCollector file) => (file.Marks & ~ChangeMarks.Underlined) != ChangeMarks.None;

    /// <summary>The view that gives the old version to the letter.</summary>
    /// <exception cref="DocumentException">Its marks do not tell the old words from the new.</exception>
    public static MarkedVersion ViewOfOld(ExtractedLineCollector file)
    {
        var marks = file.Marks;
        if (marks.HasFlag(ChangeMarks.Tracked | ChangeMarks.Struck))
            throw Refusal(file, "has both tracked changes and words crossed out by hand, so its old text is not clear");
        return marks == ChangeMarks.Struck
            ? throw Refusal(file, "crosses out words but does not mark the new ones, so Apparat cannot tell its old text")
            : RejectingView(file);
    }

    /// <summary>The view that undoes all that is marked.</summary>
    public static MarkedVersion RejectingView(ExtractedLineCollector file) =>
        file.Marks == (ChangeMarks.Struck | ChangeMarks.Underlined) ? MarkedVersion.RejectedWithUnderlined : MarkedVersion.Rejected;

    /// <exception cref="DocumentException">Underlining marks more than new words in it.</exception>
    public static void CheckUnderlining(DocumentOutline old, DocumentOutline proposed)
    {
        var headings = old.Entries.Where(entry => entry.IsHeading).Select(entry => PassageWords.Key(entry.Passage.Text)).ToHashSet();
        var bare = old.Entries.Where(entry => !entry.IsHeading).Select(entry => PassageWords.Key(entry.Passage.Text)).ToHashSet();
        var lost = proposed
            .Entries.Zip(proposed.Entries.Skip(1))
            .Count(pair =>
                pair.First.IsHeading
                && !headings.Contains(PassageWords.Key(pair.First.Passage.Text))
                && bare.Contains(PassageWords.Key(pair.Second.Passage.Text))
            );
        if (lost > 0 && headings.Count < proposed.Entries.Count(entry => entry.IsHeading))
            throw Refusal(proposed.Source, "underlines headings as well as new words, so Apparat cannot tell its old text");
        old.Source.Tell(
            $"Apparat took the underlined words for the new ones. If other words are underlined too, or some new ones are not, {NameCurrent}."
        );
    }

    public static DocumentException Refusal(ExtractedLineCollector file, string why) =>
        file.Refusal(DocumentProblem.NoByLaws, $"{why}: {NameCurrent}");
}
