namespace Apparat.Seats;

/// <summary>A file of any layout, seen as a list with a row for each ballot.</summary>
/// <param name="sheet">Where the ballots stand.</param>
/// <param name="layout">How they stand there, in words.</param>
/// <param name="count">The number of rows.</param>
/// <param name="lineOf">The line of each.</param>
internal sealed class BallotList(RawSheet sheet, string layout, int count, Func<int, int> lineOf)
{
    public RawSheet Sheet => sheet;

    public int Count => count;

    /// <summary>All that the user can choose from.</summary>
    public List<BallotColumnValues> Columns { get; init; } = [];

    /// <summary>By <see cref="KnownColumnRoles"/>.</summary>
    public Dictionary<string, BallotColumnValues> Taken { get; } = [];

    /// <summary>Columns that have no role of their own, but went into one.</summary>
    public HashSet<BallotColumnValues> Used { get; } = [];

    /// <summary>How it was understood, a sentence or two at a time.</summary>
    public List<string> Reading { get; } = [$"{sheet.Said} has {layout}."];

    /// <summary>What may surprise, such as rows that are left out.</summary>
    public List<string> Notices { get; } = [];

    /// <summary>The vote of each row, where the layout shows it.</summary>
    public Func<int, int>? VoteOf { get; init; }

    /// <summary>Whether its sides are codes that could be anything.</summary>
    public bool IsGuess { get; set; }

    /// <summary>The lines that ought to have a ballot. Any that has none is reported.</summary>
    public IEnumerable<int> Lines
    {
        get => field ?? Enumerable.Range(0, count).Select(lineOf);
        set;
    }

    public bool HasHeadings { get; init; } = true;

    /// <summary>What the user must settle before anything is counted.</summary>
    public (string Message, string Repair)? Question { get; set; }

    public IEnumerable<BallotColumnValues> Unused => Columns.Except(Taken.Values.SelectMany(c => c.Parts.Append(c))).Except(Used);

    public string[] Headings => VoteOf is null && HasHeadings ? sheet.Rows[^(count + 1)].Cells : [];

    public int LineOf(int row) => lineOf(row);

    /// <summary>Adds a notice on some lines, if there are any: "Left out: 2 rows without a ballot, the first in line 7."</summary>
    public void Report(string fate, string noun, string which, IEnumerable<int> lines)
    {
        if (lines.ToList() is [var first, ..] all)
            Notices.Add(
                Invariant($"{fate}: {Writing.Count(all.Count, noun)} {which}, {(all.Count > 1 ? "the first " : "")}in line {first}.")
            );
    }

    /// <summary>By its heading. "Name + State" makes one column of two.</summary>
    public BallotColumnValues? Find(string heading) =>
        Columns.Find(c => c.Heading == heading)
        ?? Columns.Find(c => c.Key == ColumnHeading.KeyOf(heading))
        ?? (
            heading.Split('+', 2, StringSplitOptions.TrimEntries) is [var a, var b] && (Find(a), Find(b)) is ({ } first, { } rest)
                ? Join(" ", [first, .. rest.Parts.DefaultIfEmpty(rest)])
                : null
        );

    /// <summary>One column with the filled cells of several.</summary>
    public BallotColumnValues Join(string between, params BallotColumnValues[] parts)
    {
        // A long list repeats its cells, and keeps one copy of each.
        var known = new HashSet<string>();
        return Derived(
            row =>
                string.Join(between, parts.Select(c => c[row]).Where(cell => cell.Length > 0)) is var text
                && !known.Add(text)
                && known.TryGetValue(text, out var same)
                    ? same
                    : text,
            parts
        );
    }

    /// <summary>Takes each side for a figure that the member wanted, such as an interest rate.</summary>
    public void CompareWith(BallotColumnValues decision)
    {
        var wanted = Taken[KnownColumnRoles.Note] = Taken[KnownColumnRoles.Side];
        Taken[KnownColumnRoles.Side] = new("", count, i => BallotGrid.AreSame(wanted[i], decision[i]) ? "for"
            : CellValueParser.Figure(wanted[i]) is null && wanted[i].Any(char.IsDigit) ? wanted[i]
            : CellValueParser.IsMissing(wanted[i]) || VoteWords.SideOf(wanted[i]) is Side.Absent or Side.Abstain ? wanted[i]
            : "against");
        Taken.TryAdd(KnownColumnRoles.Vote, new("", count, i => $"{decision.Heading} {decision[i]}"));
        Taken[KnownColumnRoles.Result] = new("", count, _ => "carried");
        Used.Add(decision);
        Reading.Add($"Each cell is what a member wanted. It counts as for if it equals \"{decision.Heading}\", and else as against.");
    }

    /// <summary>Gives a role to what is worked out from some columns.</summary>
    public void Derive(string role, Func<int, string> cell, params BallotColumnValues[] from) => Taken[role] = Derived(cell, from);

    private BallotColumnValues Derived(Func<int, string> cell, BallotColumnValues[] from) =>
        new(string.Join(" + ", from.Select(c => c.Heading)), count, cell) { Parts = from };
}
