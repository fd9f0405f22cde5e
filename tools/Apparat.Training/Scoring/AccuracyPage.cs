namespace Apparat.Training.Scoring;

/// <summary>Writes the measured cells into the table of a Markdown page, and leaves the rest of it alone.</summary>
internal static class AccuracyPage
{
    private static readonly (string Job, Func<FolderScore, Share[]> Part, string Measure)[] Rows =
    [
        ("Their likely answer is right for whole by-laws", score => score.Chain, "likely"),
        ("It is right where there is a circle or an appointer", score => score.Chain, "not_members"),
        ("They state it as settled", score => score.Chain, "stated"),
        ("They state it, and are wrong", score => score.Chain, "stated_wrong"),
        ("`rules` gives the right answer, where the by-laws have one", score => score.Page, "right"),
        ("`rules` gives it, where it is not the commonest answer", score => score.Page, "unusual"),
        ("`rules` sees that the by-laws are silent", score => score.Page, "silence"),
        ("`rules` marks an answer as sure, and is wrong", score => score.Page, "sure_wrong"),
        ("`rules` states an answer, and does not only quote", score => score.Page, "declared"),
        ("`rules` states an answer, and is wrong", score => score.Page, "declared_wrong"),
        ("`ask` counts or answers rightly, where there is a plain answer", score => score.Asked, "right"),
        ("`ask` declares a verdict", score => score.Asked, "declared"),
        ("`ask` declares a verdict, and is wrong", score => score.Asked, "declared_wrong"),
        ("`ask` counts or answers, and is wrong", score => score.Asked, "wrong"),
        ("`ask` quotes the deciding clause among its three", score => score.Asked, "clause"),
        ("`lint` shows a grave weak point that is there", score => score.Points, "shown"),
        ("`lint` shows a grave weak point, and is wrong", score => score.Points, "false"),
        ("The steps to a vote have the right deadlines", score => score.Steps, "deadlines"),
        ("The steps take their majority from the right sentence", score => score.Steps, "majorities"),
        ("The steps include a required hearing, approval or earlier meeting", score => score.Steps, "hurdles"),
        ("The steps cite a clause, and it has no bearing on the vote", score => score.Steps, "stray_clauses"),
    ];

    /// <param name="path">The page. A row is known by its first cell, and is added at the end if the page lacks it.</param>
    /// <param name="columns">The scores of the built-in reader, and then any with a language model's readings.</param>
    public static void Update(string path, params List<FolderScore>[] columns)
    {
        List<string> page = File.Exists(path) ? [.. File.ReadLines(path)] : [];
        foreach (var (job, part, measure) in Rows)
        {
            string[] cells = [job, .. columns.Select(scores => Cell([.. scores.SelectMany(part).Where(share => share.Name == measure)]))];
            var at = page.FindIndex(line => line.StartsWith(Line([job]), StringComparison.Ordinal));
            if (at < 0)
                page.Add(Line(cells));
            else
                page[at] = Line([.. cells, .. page[at].Trim('|').Split('|', StringSplitOptions.TrimEntries).Skip(cells.Length)]);
        }
        File.WriteAllText(path, $"{string.Join('\n', page)}\n");
    }

    private static string Line(string[] cells) => $"| {string.Join(" | ", cells)} |";

    private static string Cell(Share[] shares)
    {
        var (count, of) = (shares.Sum(share => share.Count), shares.Sum(share => share.Of));
        return of > 0 && Proportion.Wilson(count, of) is var p
            ? $"{count} of {of}: {100 * p.Value:F0}% ({100 * p.Low:F0} to {100 * p.High:F0})"
            : "none";
    }
}
