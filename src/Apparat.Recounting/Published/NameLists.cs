using System.Text.RegularExpressions;
using Apparat.English;
using Apparat.Language.Files;
using Apparat.Recounting.Evidence;

namespace Apparat.Recounting.Published;

/// <summary>Recognises a table as minutes have it: a row for each vote, and a cell with the names on each side.</summary>
internal static partial class NameLists
{
    [GeneratedRegex(@",(?!\s*(Jr|Sr|II|III)\b)|\s(and|&)\s", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex BetweenNames { get; }

    public static BallotList? In(BallotList table, SideWords words)
    {
        var sides = table.Columns.FindAll(c =>
            words.IsSide(c.Heading) && c.Sample.TrueForAll(cell => CellValue.Number(cell) is null or 0 && !words.IsSide(cell))
        );
        if (
            !sides.Exists(c => words.Of(c.Heading).Side == Side.For && c.Sample.Count > 0)
            || !sides.Exists(c => words.Of(c.Heading).Side == Side.Against)
        )
            return null;
        // "Present" lists those who voted too.
        sides.RemoveAll(c => c.Key == "present");
        // Where semicolons part the names, a comma belongs to one.
        var hasOwnSign = sides.Exists(c => c.Sample.Exists(cell => cell.AsSpan().ContainsAny(';', '|', '\n')));
        var ballots = (
            from row in Enumerable.Range(0, table.Count)
            from side in sides
            from part in hasOwnSign ? side[row].Split(';', '|', '\n') : BetweenNames.Split(side[row])
            let name = part.Trim(' ', '[', ']', '\'', '"')
            where !CellValue.IsMissing(name) && PlainText.Keyword(name) is not ("none" or "nobody" or "0")
            select (Row: row, Side: side.Heading, Name: name)
        ).ToList();
        var unnamed = ballots
            .Where(b => PlainText.Keyword(b.Name).Split(' ')[0] is "all" or "unanimous" or "unanimously" or "others")
            .Select(b => b.Row)
            .ToHashSet();
        ballots.RemoveAll(b => unnamed.Contains(b.Row));
        var list = new BallotList(
            table.Sheet,
            "a row for each vote, with the names on each side",
            ballots.Count,
            i => table.LineOf(ballots[i].Row)
        )
        {
            Columns =
            [
                .. table.Columns.Except(sides).Select(c => new Column(c.Heading, ballots.Count, i => c[ballots[i].Row], Subject.Votes)),
            ],
            VoteOf = i => ballots[i].Row,
            Taken =
            {
                [Roles.Name] = new("", ballots.Count, i => ballots[i].Name),
                [Roles.Side] = new("", ballots.Count, i => ballots[i].Side),
            },
        };
        if (unnamed.Count > 0)
            list.Notices.Add(
                Invariant(
                    $"Left out: {Writing.Count(unnamed.Count, "vote")} with \"all\" or \"unanimous\" in place of names, the first in line {table.LineOf(unnamed.Min())}."
                )
            );
        return list;
    }
}
