using Apparat.Numerics;

namespace Apparat.Training.Scoring;

/// <summary>Writes the measured tables into a Markdown page, and leaves the rest of it alone.</summary>
internal static class AccuracyPage
{
    /// <param name="path">The page. A table that it lacks is added at its end.</param>
    /// <param name="scores">Those of the built-in reader.</param>
    /// <param name="read">Those with a language model's readings; null to leave their column as it is.</param>
    public static void Update(string path, List<FolderScore> scores, List<FolderScore>? read)
    {
        List<string> page = File.Exists(path) ? [.. File.ReadLines(path)] : [];
        foreach (var table in Tables(scores, read))
            Put(table, page);
        File.WriteAllText(path, $"{string.Join('\n', page)}\n");
    }

    // A table is known by its title, and a row by its first cell.
    private static void Put(string[][] table, List<string> page)
    {
        var start = page.FindIndex(line => line.StartsWith(Line([table[0][0]]), StringComparison.Ordinal));
        if (start < 0)
        {
            page.AddRange(["", .. table.Select(Line)]);
            return;
        }
        var earlier = page.Skip(start)
            .TakeWhile(line => line.StartsWith('|'))
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries))
            .ToList();
        page.RemoveRange(start, earlier.Count);
        page.InsertRange(start, table.Select(row => Line([.. row, .. Unmeasured(row)])));

        IEnumerable<string> Unmeasured(string[] row) => earlier.Find(cells => cells[0] == row[0])?.Skip(row.Length) ?? [];
    }

    private static string Line(string[] cells) => $"| {string.Join(" | ", cells)} |";

    private static List<string[][]> Tables(List<FolderScore> scores, List<FolderScore>? read)
    {
        return
        [
            Table(
                "the page of rules",
                score => score.Page,
                "stated answers that are right",
                "the same without each question's commonest answer",
                "the deciding sentence is among the three quoted",
                "silences that are recognised",
                "answers marked sure",
                "sure answers that are wrong"
            ),
            Table(
                "members' questions",
                score => score.Asked,
                "questions with a plain answer that get it",
                "verdicts that are wrong",
                "the deciding clause is among the three quoted",
                "it is the first of them"
            ),
            TableOfBuiltIn(
                "the review",
                score => score.Points,
                "grave weak points that are shown",
                "shown points of those kinds that are false",
                "all shown points: marked certain",
                "certain points of those kinds that are false"
            ),
            Table(
                "the steps of a vote",
                score => score.Steps,
                "sets of steps with the right deadlines",
                "votes whose majority is from the right sentence",
                "sets that name every clause on the decision",
                "clauses on the meeting and on voting that are named",
                "hearings, approvals and earlier meetings that get a step",
                "steps from a sentence on something else",
                "named clauses that do not bear on the vote"
            ),
        ];

        string[][] Table(string title, Func<FolderScore, Share[]> part, params string[] meanings) =>
            read is null
                ? TableOfBuiltIn(title, part, meanings)
                : TableOf(title, meanings, ("built in", scores.SelectMany(part)), ("language model", read.SelectMany(part)));

        string[][] TableOfBuiltIn(string title, Func<FolderScore, Share[]> part, params string[] meanings) =>
            TableOf(title, meanings, ("built in", scores.SelectMany(part)));
    }

    // The meanings are in the order of the measures.
    private static string[][] TableOf(string title, string[] meanings, params (string Reader, IEnumerable<Share> Shares)[] columns)
    {
        var cells = Array.ConvertAll(columns, column => column.Shares.GroupBy(share => share.Name).Select(Cell).ToList());
        return
        [
            [title, .. columns.Select(column => column.Reader)],
            ["---", .. columns.Select(_ => "---:")],
            .. meanings.Select((meaning, at) => cells.Select(column => column[at]).Prepend(meaning).ToArray()),
        ];
    }

    private static string Cell(IEnumerable<Share> shares)
    {
        var (count, of) = (shares.Sum(share => share.Count), shares.Sum(share => share.Of));
        return of > 0 && Proportion.Wilson(count, of) is var p
            ? $"{count} of {of}: {100 * p.Value:F0}% ({100 * p.Low:F0} to {100 * p.High:F0})"
            : "none";
    }
}
