namespace Apparat.Tests;

/// <summary>A <see cref="TypedRulebook"/> where words before a colon say what cannot be typed: "guessed: board size=9".</summary>
internal static class MarkedRulebook
{
    public static Rulebook Of(string rows)
    {
        var typed = rows.Split('|').Select(row => row.Split(": ")).ToList();
        var marks = typed.Index().ToDictionary(row => $"{row.Index + 1}", row => row.Item is [var words, _] ? words.Split(' ') : []);
        var book = ControlRows.Change(TypedRulebook.Of(string.Join('|', typed.Select(row => row[^1]))), row =>
            row.Sources is [var own, ..] ? marks[own.Id].Aggregate(AsBody(row), Marked) : row
        );
        return book with { IsReadByModel = book.Rows.Any(row => row.Certainty == Certainty.ReadByModel), IsComplete = true };
    }

    /// <summary>" [1 3]" for the first and the third clause, or nothing.</summary>
    public static string Cite(IEnumerable<Excerpt> clauses) =>
        string.Join(' ', clauses.Select(clause => clause.Id)) is [_, ..] ids ? $" [{ids}]" : "";

    private static Row AsBody(Row row) =>
        row is NameRow name ? new BodyRow(name.Body, name.Name) { Sources = row.Sources, Certainty = row.Certainty } : row;

    private static Row Marked(Row row, string mark) =>
        (mark, row) switch
        {
            (_, GapRow) => row,
            ("guessed", _) => row with { Certainty = Certainty.PleaseCheck, IsDraft = true },
            ("read", _) => row with { Certainty = Certainty.Sure, IsDraft = true },
            ("model", _) => row with { Certainty = Certainty.ReadByModel },
            ("uncited", _) => row with { Sources = [] },
            ("alone", _) => row with { StandsAlone = true },
            ("unweighed", _) => row with { Unweighed = row.Sources },
            ("routine", _) => row with { LeewayAsRead = Leeway.Routine },
            ("cause", _) => row with { LeewayAsRead = Leeway.ForCause },
            ("grounds", _) => With(row, RowCondition.Grounds(row.Sources)),
            ("note", _) => With(row, new("Only after a hearing", row.Sources)),
            ("approval", _) => With(row, RowCondition.PossibleConsent(row.Sources)),
            ("unless", _) => row with { Exceptions = [new("Is the club in debt?", row.Sources)] },
            ("shared", PowerRow power) => power with { IsShared = true },
            ("first", SeatRow seats) => new FirstPeriodRow(seats, "until the last plot is sold") { Sources = row.Sources },
            ("person", BodyRow body) => body with { Role = BodyIds.Officer, IsProperName = true },
            ("absent", BodyRow body) => body with { Exists = false },
            (BodyIds.Outside or BodyIds.Committee, BodyRow body) => body with { Role = mark },
            _ => throw new FormatException($"{mark}: {row.Key}"),
        };

    private static Row With(Row row, RowCondition condition) => row with { Conditions = row.Conditions.Add(condition) };
}
