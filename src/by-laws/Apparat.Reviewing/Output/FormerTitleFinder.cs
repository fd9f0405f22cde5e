namespace Apparat.Reviewing;

/// <summary>
/// Finds the entries of a document that a baseline knows neither by its title nor by its file. The baseline may name no files,
/// or the file was renamed as well. A copy must not inherit the entries of its original, so only a title that nothing else bears is taken.
/// </summary>
internal static class FormerTitleFinder
{
    /// <param name="charters">All that was checked.</param>
    /// <param name="mayBeCopy">Whether a file may be the copy of a document that was not checked.</param>
    public static Baseline AddTo(Baseline baseline, IReadOnlyList<LintedCharter> charters, Func<string, bool> mayBeCopy)
    {
        var unclaimed = UnclaimedTitles(baseline, charters);
        var pairs = (
            from charter in charters
            where !baseline.Entries.Any(entry => baseline.Names(charter, entry.Charter, entry.File))
            from entries in unclaimed
            where WereWrittenFor(charter, entries, baseline)
            where entries.All(entry => entry.File.Length > 0) || !mayBeCopy(charter.File)
            select (charter.File, Title: entries.Key)
        )
            .Distinct()
            .ToList();
        var certain = pairs.Where(pair => pairs.Count(other => other.File == pair.File || other.Title == pair.Title) == 1);
        return baseline with { FormerTitles = certain.ToImmutableDictionary(pair => pair.File, pair => pair.Title) };
    }

    /// <summary>The entries by title, of the titles that lead to no checked document and to no file.</summary>
    public static List<IGrouping<string, Accepted>> UnclaimedTitles(Baseline baseline, IReadOnlyList<LintedCharter> charters)
    {
        return
        [
            .. baseline.Entries.Where(entry => entry.Charter.Length > 0).GroupBy(entry => entry.Charter).Where(all => !all.Any(IsClaimed)),
        ];

        bool IsClaimed(Accepted entry) =>
            File.Exists(entry.File) || charters.Any(charter => baseline.Names(charter, entry.Charter, entry.File));
    }

    private static bool WereWrittenFor(LintedCharter charter, IGrouping<string, Accepted> entries, Baseline baseline)
    {
        var matcher = new AcceptedMatcher(charter);
        var hasSameText = baseline.Documents.Any(document => document.Title == entries.Key && document.Text == matcher.Text);
        var hasLongerTitle = charter.Name.StartsWith($"{entries.Key} (", StringComparison.Ordinal);
        return hasSameText || hasLongerTitle || entries.Any(matcher.HasClausesOf);
    }
}
