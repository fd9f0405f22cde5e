namespace Apparat.Files;

/// <summary>What the titles of a table say about its columns, in every format.</summary>
internal static class ColumnTitles
{
    private static readonly HashSet<string> Current = ProseHeuristics.Set("current existing present");
    private static readonly HashSet<string> Ruling = ProseHeuristics.Set("rule rules text wording provision clause by-law bylaw");
    private static readonly HashSet<string> Commenting = ProseHeuristics.Set(
        "comment comments commentary note notes rationale explanation explanatory remarks"
    );

    public static bool IsKnown(string title) => IsOfRules(title) || Commenting.Contains(FirstWord(title)) || DeniesRules(title);

    public static bool IsOfRules(string title) => Ruling.Contains(FirstWord(title)) || Current.Contains(FirstWord(title));

    /// <summary>For each title, whether its column holds no rules.</summary>
    public static List<bool> AreOfNotes(List<string> titles)
    {
        // In a table of topics and proposals alone, the proposals are what the user wants to have read.
        var hasCurrent = titles.Exists(title => Current.Contains(FirstWord(title)));
        var hasRules = titles.Exists(IsOfRules);
        var hasSentences = titles.Exists(ProseHeuristics.EndsSentence) && !hasRules;
        return titles.ConvertAll(title =>
            (DeniesRules(title) && titles.Count > 1 && !hasSentences)
            || (hasRules && Commenting.Contains(FirstWord(title)))
            || (hasCurrent && FirstWord(title) is "proposed")
        );
    }

    private static bool DeniesRules(string title) =>
        FirstWord(title) is "guidance"
        || (FirstWord(title).Length > 0 && title.Contains("not part of", StringComparison.OrdinalIgnoreCase));

    private static string FirstWord(string title) =>
        ProseHeuristics.IsTopic(title.Split(" (")[0]) ? title.Split(' ')[0].ToLowerInvariant() : "";
}
