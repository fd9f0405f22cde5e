using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>Recognises a table as minutes have it: a row for each vote, and a cell with the names on each side.</summary>
internal static partial class NamesPerSideLayout
{
    [GeneratedRegex(@"[;|]|,(?!\s*(Jr|Sr|II|III)\b)|\s(and|&)\s", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex BetweenNames { get; }

    [GeneratedRegex(@"[;|\n]|\s(and|&)\s", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex BetweenNamesWithCommas { get; }

    public static BallotList? In(BallotList table, SideWords words)
    {
        var sides = table.Columns.FindAll(c =>
            words.IsSide(c.Heading) && c.Sample.TrueForAll(cell => CellValueParser.Number(cell) is null or 0 && !words.IsSide(cell))
        );
        if (
            !sides.Exists(c => words.Of(c.Heading).Side == Side.For && c.Sample.Count > 0)
            || !sides.Exists(c => words.Of(c.Heading).Side == Side.Against)
        )
            return null;
        // "Present" lists those who voted too.
        sides.RemoveAll(c => c.Key == "present");
        // Where semicolons or lines part the names, each name may have one comma.
        var cells = sides.SelectMany(c => c.Sample).Select(cell => cell.Split(';', '|', '\n')).ToList();
        var hasOwnSign =
            cells.Exists(parts => parts.Length > 1)
            && cells
                .SelectMany(parts => parts)
                .SelectMany(part => BetweenNamesWithCommas.Split(part))
                .All(part => BetweenNames.Count(part) < 2);
        var ballots = (
            from row in Enumerable.Range(0, table.Count)
            from side in sides
            from part in (hasOwnSign || !side[row].Contains(',') ? BetweenNamesWithCommas : BetweenNames).Split(side[row])
            let name = Bare(part)
            where !CellValueParser.IsMissing(name) && PlainText.Keyword(name) is not ("none" or "nobody" or "0")
            select (Row: row, Side: side.Heading, Name: name)
        ).ToList();
        var unnamed = ballots
            .Where(b => PlainText.Keyword(b.Name).Split(' ')[0] is "all" or "unanimous" or "unanimously" or "others")
            .Select(b => b.Row)
            .ToHashSet();
        ballots.RemoveAll(b => unnamed.Contains(b.Row));
        var list = new BallotList(table.Sheet, "a row for each vote, with the names on each side", ballots.Count, i =>
            table.LineOf(ballots[i].Row)
        )
        {
            Columns =
            [
                .. table
                    .Columns.Except(sides)
                    .Select(c => new BallotColumnValues(c.Heading, ballots.Count, i => c[ballots[i].Row], ColumnSubject.Votes)),
            ],
            VoteOf = i => ballots[i].Row,
            Lines = table.Lines.Except(unnamed.Select(table.LineOf)),
            Taken =
            {
                [KnownColumnRoles.Name] = new("", ballots.Count, i => ballots[i].Name),
                [KnownColumnRoles.Side] = new("", ballots.Count, i => ballots[i].Side),
            },
        };
        list.Report("Left out", "vote", "with \"all\" or \"unanimous\" in place of names", unnamed.Order().Select(table.LineOf));
        return list;
    }

    /// <summary>The column that names those against, in a table that has no ballots.</summary>
    public static BallotColumnValues? FindDissenters(BallotList table)
    {
        var lists = table.Columns.FindAll(c => c.IsMostly(cell => cell.Any(char.IsLetter) && VoteWords.SideOf(cell) is null));
        return lists.Exists(c => HasWord(c, word => VoteWords.SideOf(word) == Side.For))
            ? null
            : lists.Find(c =>
                HasWord(c, word =>
                    word.StartsWith("dissent", StringComparison.Ordinal) || (word.Length > 3 && VoteWords.SideOf(word) == Side.Against)
                )
            );

        static bool HasWord(BallotColumnValues column, Func<string, bool> fits) => NonPersonRowWords.In(column.Heading).Any(fits);
    }

    // "Councillors Roe and Lee (2)" has a title before the first name, and a total after the last.
    private static string Bare(string name)
    {
        var words = VoteReader
            .OnOneLine(name)
            .Trim('[', ']', '\'', '"')
            .Split(' ')
            .Where(word => !(word.StartsWith('(') && word.Trim('(', ')', '.').All(char.IsAsciiDigit)))
            .ToList();
        return string.Join(
            ' ',
            words is [var title, [_, _, _, ..], ..] && KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, title.TrimEnd('.', 's'))
                ? words.Skip(1)
                : words
        );
    }
}
