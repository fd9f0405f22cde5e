namespace Apparat.Seats;

/// <summary>Turns a grid into a list of ballots, with the votes in its rows or in its columns.</summary>
internal sealed class GridLayout
{
    private const int MostListed = 25;
    private const int MostDoubted = 3;

    private readonly BallotGrid _grid;
    private readonly RawSheet _sheet;
    private readonly List<int> _shifted;
    private readonly List<(int Row, int Column)> _cells;
    private readonly List<(string Heading, int At)> _beside;
    private readonly List<(string Heading, int At)> _across;

    public GridLayout(BallotGrid grid)
    {
        (_grid, _sheet, _shifted) = (grid, grid.Sheet, grid.FindShiftedRows());
        _cells =
        [
            .. grid
                .Rows.Except(_shifted)
                .SelectMany(_ => grid.Columns, (row, column) => (row, column))
                .Where(cell => _sheet[cell.row, cell.column].Length > 0),
        ];
        _beside =
        [
            .. Enumerable
                .Range(0, _sheet.Width)
                .Except(grid.Columns)
                .Where(column => grid.Rows.Exists(row => _sheet[row, column].Length > 0))
                .Select(column => (grid.HeadingOf(column), column)),
        ];
        _across =
        [
            .. from row in Enumerable.Range(0, _sheet.Rows.Count).Except(grid.Rows)
            where
                row != grid.HeadingRow
                && !grid.IsAmongBallots(row)
                && grid.Columns.Count(column => _sheet[row, column].Length > 0)
                    > (grid.LabelOf(row).Length > 0 && KnownColumnRoles.IsKnown(grid.LabelOf(row)) ? 0 : 1)
            select (grid.LabelOf(row) is { Length: > 0 } label ? label : Invariant($"row {_sheet.Rows[row].Line}"), row),
        ];
    }

    /// <summary>The headings that could tell which way round the grid is.</summary>
    public IEnumerable<string> Headings => _beside.Select(b => b.Heading);

    private IEnumerable<string> Names => _grid.Columns.Select(column => _sheet[_grid.HeadingRow, column]);

    /// <summary>Null if nothing shows whether its rows are votes or members.</summary>
    public BallotList? List(VoteReadingOptions choices)
    {
        if (HasVotesInRows(choices) is not { } inRows)
            return null;
        var count = _cells.Count;
        var beside = _beside.ConvertAll(b => new BallotColumnValues(
            b.Heading,
            count,
            i => _sheet[_cells[i].Row, b.At],
            inRows ? ColumnSubject.Votes : ColumnSubject.Members
        ));
        var across = _across.Select(a => new BallotColumnValues(
            a.Heading,
            count,
            i => _sheet[a.At, _cells[i].Column],
            inRows ? ColumnSubject.Members : ColumnSubject.Votes
        ));
        var below = Enumerable.Range(0, _sheet.Rows.Count).Skip(_grid.HeadingRow + 1);
        var empty = _sheet
            .Rows[_grid.HeadingRow]
            .Cells.Where((heading, at) => heading.Length > 0 && _grid.Rows.TrueForAll(row => _sheet[row, at].Length == 0));
        var layout = inRows ? "a row for each vote and a column for each member" : "a row for each member and a column for each vote";
        // A column of yes and no that is no member shows here.
        var listed =
            _grid.Columns.Count <= MostListed && inRows ? $": {Writing.List(Names)}" : $", from \"{Names.First()}\" to \"{Names.Last()}\"";
        var list = new BallotList(_sheet, $"{layout}{listed}", count, i => _sheet.Rows[_cells[i].Row].Line)
        {
            Columns = [.. beside, .. across, .. empty.Select(heading => new BallotColumnValues(heading, count, _ => ""))],
            Lines = below.Except(_shifted).Except(_across.Select(a => a.At)).Select(row => _sheet.Rows[row].Line),
            VoteOf = i => inRows ? _cells[i].Row : _cells[i].Column,
            Taken =
            {
                [inRows ? KnownColumnRoles.Name : KnownColumnRoles.Vote] = new("", count, i => _sheet[_grid.HeadingRow, _cells[i].Column]),
                [KnownColumnRoles.Side] = new("", count, i => _sheet[_cells[i].Row, _cells[i].Column]),
            },
        };
        if (!inRows && AreDated(Names) && !_across.Exists(a => IsDateRow(a.At)))
        {
            var days = Names.Distinct().ToDictionary(name => name, DateNormaliser.In);
            list.Taken[KnownColumnRoles.Date] = new("", count, i => days[_sheet[_grid.HeadingRow, _cells[i].Column]]);
        }
        list.Report("Left out", "row", "whose cells are shifted to the right", _shifted.Select(row => _sheet.Rows[row].Line));
        if (_grid.Decision is { } at)
            list.CompareWith(beside[_beside.FindIndex(b => b.At == at)]);
        if (below.Except(_grid.Rows).FirstOrDefault(HasOtherHeadings) is > 0 and var second)
            list.Question = (
                Invariant($"Line {_sheet.Rows[second].Line} has other headings than the first rows."),
                "Save each table as a file of its own."
            );
        foreach (var odd in WithRareWords().Union(inRows ? UnlikeMembers() : []).Take(MostDoubted))
            list.Notices.Add(
                $"\"{odd}\" counts as a {(inRows ? "member" : "vote")}, but its column is unlike the rest. If it is none, add --column \"note={odd}\"."
            );
        foreach (var row in _grid.Rows.Where(row => !inRows && IsOfTheWhole(_grid.LabelOf(row))).Take(MostDoubted))
            list.Notices.Add(
                Invariant($"\"{_grid.LabelOf(row)}\" in line {_sheet.Rows[row].Line} counts as a member. If it is none, delete that row.")
            );
        return list;
    }

    // Columns with a rare word for a side, such as Yes where the members say Yea.
    private IEnumerable<string> WithRareWords() =>
        from column in _grid.Columns
        from cell in Cells(column).Distinct(StringComparer.OrdinalIgnoreCase)
        group column by cell.ToLowerInvariant() into word
        group word by VoteWords.SideOf(word.Key) into side
        where side.Key is Side.For or Side.Against
        from word in side
        where 3 * word.Count() <= side.Max(other => other.Count())
        select _sheet[_grid.HeadingRow, word.First()];

    // Members stand side by side, and none is called "Council decision".
    private IEnumerable<string> UnlikeMembers()
    {
        var words = _grid.Columns.SelectMany(Cells).Where(cell => cell.Length > 0).ToHashSet();
        var borders = _beside.FindAll(b => !Cells(b.At).Any(words.Contains));
        var blocks = _grid.Columns.GroupBy(column => borders.Count(b => b.At < column)).ToList();
        return from block in blocks
            from column in block
            let heading = _sheet[_grid.HeadingRow, column]
            where
                3 * block.Count() <= blocks.Max(other => other.Count())
                || heading.Split(' ', '_').Any(word => KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Result, word))
            select heading;
    }

    private static bool IsOfTheWhole(string label) =>
        NonPersonRowWords.In(label) is var words
        && (
            NonPersonRowWords.OnlyCount(words)
            || words.Any(word => word is "position" or "recommendation" || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Result, word))
        );

    private bool HasOtherHeadings(int row) =>
        _grid.IsAmongBallots(row)
        && _grid.Columns.ConvertAll(column => _sheet[row, column]) is var cells
        && (cells.Intersect(Names).Any() || (_grid.LabelOf(row) is [_, ..] label && label == _grid.LabelOf(_grid.HeadingRow)))
        && !cells.SequenceEqual(Names);

    private static bool AreDated(IEnumerable<string> cells) => Most(cells, cell => DateNormaliser.In(cell).Length > 0);

    private static bool Most(IEnumerable<string> cells, Func<string, bool> passes) =>
        cells.Where(cell => cell.Length > 0).Take(200).Sum(cell => passes(cell) ? 1 : -1) > 0;

    private bool IsDateRow(int row) =>
        Most(
            _grid.Columns.Select(column => _sheet[row, column]),
            KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Date, _grid.LabelOf(row)) ? DateNormaliser.IsDate : DateNormaliser.IsDay
        );

    private IEnumerable<string> Cells(int column) => _grid.Rows.Select(row => _sheet[row, column]);

    // The user's word comes first, then dates, then the headings beside the ballots, and last the figures in the titles of votes.
    private bool? HasVotesInRows(VoteReadingOptions choices)
    {
        bool IsChosen(string role) =>
            _beside.Exists(b =>
                ColumnHeading.KeyOf(b.Heading) == ColumnHeading.KeyOf(choices.Columns.GetValueOrDefault(role, "?").Split('+')[0])
                && ColumnHeading.KeyOf(b.Heading).Length > 0
            );
        bool Has(params string[] roles) => _beside.Exists(b => Array.Exists(roles, role => KnownColumnRoles.IsHeadingOf(role, b.Heading)));
        bool HasFigures(IEnumerable<string> cells) => Most(cells, cell => cell.Any(char.IsAsciiDigit));

        if (IsChosen(KnownColumnRoles.Name) != IsChosen(KnownColumnRoles.Vote))
            return IsChosen(KnownColumnRoles.Vote);
        if (
            _grid.Decision is not null
            || _beside.Exists(b =>
                ColumnRoleAssigner.MayBeTheDate(b.Heading)
                && Most(
                    Cells(b.At),
                    KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Date, b.Heading) ? DateNormaliser.IsDate : DateNormaliser.IsDay
                )
            )
        )
            return true;
        if (
            AreDated(Names)
            || _across.Exists(a => ColumnRoleAssigner.MayBeTheDate(a.Heading) && IsDateRow(a.At))
            || Has(KnownColumnRoles.Name, KnownColumnRoles.LastName, KnownColumnRoles.Group, KnownColumnRoles.MemberId)
        )
            return false;
        if (
            _beside.Exists(b =>
                KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Vote, b.Heading)
                && ColumnHeading.KeyOf(b.Heading) is not ("id" or "title" or "titel" or "vote" or "division")
            )
        )
            return true;
        if (_beside.Count == 0)
            return choices.Columns.ContainsKey(KnownColumnRoles.Vote) ? true : null;
        if (HasFigures(Names))
            return HasFigures(Cells(_beside[0].At)) ? null : false;
        return Has(KnownColumnRoles.Vote, KnownColumnRoles.Result) || HasFigures(Cells(_beside[0].At)) ? true : null;
    }
}
