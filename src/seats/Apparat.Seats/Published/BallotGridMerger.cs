namespace Apparat.Seats;

/// <summary>Reads the grids of several periods as one list. The members' names join them, wherever their columns stand.</summary>
internal sealed class BallotGridMerger
{
    private readonly List<BallotList> _parts;
    private readonly List<(int Part, int Row, int Vote)> _ballots = [];
    private readonly int _repeated;

    private BallotGridMerger(List<BallotList> parts)
    {
        _parts = parts;
        var (earlier, votes) = (new HashSet<string>(), 0);
        foreach (var (at, part) in parts.Index())
        {
            var own = Enumerable.Range(0, part.Count).GroupBy(part.VoteOf!).Select(rows => (Rows: rows, Key: KeyOf(part, rows))).ToList();
            // Each year has its "Budget". Undated votes are the same only where one grid is an extract of the others.
            var keys = own.Select(vote => vote.Key).Where(key => key.Length > 0).ToHashSet();
            var mayRepeat = IsDated(part) || keys.IsSubsetOf(earlier) || keys.IsSupersetOf(earlier);
            foreach (var (rows, key) in own)
            {
                votes++;
                if (mayRepeat && earlier.Contains(key))
                    _repeated++;
                else
                    _ballots.AddRange(rows.Select(row => (at, row, votes)));
            }
            earlier.UnionWith(keys);
        }
    }

    /// <summary>The first grid, and those that share members with it or with each other. Grids of figures each decide another thing.</summary>
    public static List<BallotList> OfOneBody(List<BallotList> found, VoteReadingOptions choices)
    {
        var grids = found.FindAll(list =>
            list.VoteOf is not null && list.IsGuess == found[0].IsGuess && !list.Taken.ContainsKey(KnownColumnRoles.Result)
        );
        if (grids.Count < 2 || grids[0] != found[0])
            return found[..1];
        grids.ForEach(grid => new ColumnRoleAssigner(grid, FittingChoices(grid, choices)).Assign());
        var others = grids.Skip(1).Where(grid => IsDated(grid) == IsDated(grids[0])).ToDictionary(grid => grid, MembersOf);
        var (joined, members) = (new HashSet<BallotList> { grids[0] }, MembersOf(grids[0]));
        while (others.Keys.FirstOrDefault(grid => members.Overlaps(others[grid])) is { } next)
        {
            joined.Add(next);
            members.UnionWith(others[next]);
            others.Remove(next);
        }
        return grids.FindAll(joined.Contains);
    }

    /// <param name="parts">From <see cref="OfOneBody"/>.</param>
    public static BallotList Of(List<BallotList> parts) => new BallotGridMerger(parts).Join();

    // Another grid may have the column, or only the joined list. That list is held to all choices.
    private static VoteReadingOptions FittingChoices(BallotList grid, VoteReadingOptions choices) =>
        choices
            .Columns.Where(chosen => chosen.Value.Length > 0 && grid.Find(chosen.Value) is null)
            .Aggregate(choices, (rest, chosen) => rest.WithoutColumn(chosen.Key));

    private static bool IsDated(BallotList grid) => grid.Taken.ContainsKey(KnownColumnRoles.Date);

    private static HashSet<string> MembersOf(BallotList grid) =>
        [.. grid.Taken.GetValueOrDefault(KnownColumnRoles.Name)?.Values().Keys.Select(PersonNameNormaliser.Key) ?? []];

    // A sheet of key votes repeats those of the years. Without dates, "Motion 1" may be another vote on each sheet, and has no key.
    private static string KeyOf(BallotList part, IEnumerable<int> rows)
    {
        var title = Cell(KnownColumnRoles.Vote, rows.First()) + Cell(KnownColumnRoles.Description, rows.First());
        if (!IsDated(part) && (title.Length == 0 || title.Any(char.IsAsciiDigit)))
            return "";
        var ballots = rows.Select(row => $"{Cell(KnownColumnRoles.Name, row)} {Cell(KnownColumnRoles.Side, row)}")
            .Order(StringComparer.Ordinal);
        return string.Join('\n', [title, Cell(KnownColumnRoles.Date, rows.First()), .. ballots]);

        string Cell(string role, int row) => part.Taken.GetValueOrDefault(role)?[row] ?? "";
    }

    private BallotList Join()
    {
        var (sheets, starts, rows) = (_parts.ConvertAll(part => part.Sheet), new List<int>(), new List<(int Line, string[] Cells)>());
        foreach (var sheet in sheets)
        {
            starts.Add(rows.Count == 0 ? 0 : rows[^1].Line);
            rows.AddRange(sheet.Rows.Select(row => (starts[^1] + row.Line, row.Cells)));
        }
        var labels = RawSheet.Labels(sheets);
        var file = new BallotColumnValues("file", _ballots.Count, i => labels[_ballots[i].Part], ColumnSubject.Votes);
        var keys = _parts.SelectMany(part => part.Columns).Select(column => column.Key).Distinct();
        var list = new BallotList(RawSheet.MadeOf(sheets, rows), "a grid for each period", _ballots.Count, i =>
            starts[_ballots[i].Part] + _parts[_ballots[i].Part].LineOf(_ballots[i].Row)
        )
        {
            Columns = [file, .. keys.Select(key => Across(part => part.Columns.Find(column => column.Key == key)))],
            VoteOf = i => _ballots[i].Vote,
            Question = _parts.Select(part => part.Question).FirstOrDefault(question => question is not null),
        };
        foreach (var role in _parts.SelectMany(part => part.Taken.Keys).Distinct())
            list.Taken[role] = Across(part => part.Taken.GetValueOrDefault(role));
        var unused = _parts.SelectMany(part => part.Unused).Select(column => column.Key).ToHashSet();
        list.Used.UnionWith(list.Columns.Where(column => !unused.Contains(column.Key)));
        foreach (var part in _parts)
        {
            part.Report("Left out", "row", "without a ballot", part.Lines.Except(Enumerable.Range(0, part.Count).Select(part.LineOf)));
            list.Notices.AddRange(part.Notices.Select(notice => $"{part.Sheet.Said}: {notice}"));
        }
        if (_repeated > 0)
            list.Notices.Add($"Counted once: {Writing.Count(_repeated, "vote")} that an earlier grid has too.");
        return list;
    }

    private BallotColumnValues Across(Func<BallotList, BallotColumnValues?> columnOf)
    {
        var columns = _parts.Select(columnOf).ToList();
        var first = columns.OfType<BallotColumnValues>().First();
        return new(first.Heading, _ballots.Count, i => columns[_ballots[i].Part]?[_ballots[i].Row] ?? "", first.Subject);
    }
}
