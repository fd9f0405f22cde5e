namespace Apparat.Seats;

/// <summary>Recognises a table with a row for each ballot, and its column of sides.</summary>
internal sealed class ListLayout(RawSheet sheet, VoteReadingOptions choices, SideWords words)
{
    private const int MostCodes = 12;
    private const int LongestCode = 3;

    /// <summary>The table below the likeliest row of headings, whatever it holds.</summary>
    public BallotList Table => field ??= Read();

    /// <summary>Whether each member has several rows. Its figures and codes are then no grid, unless the user names the votes.</summary>
    public bool RepeatsMembers =>
        Who is { Sample: var names } && 2 * names.Distinct().Count() < names.Count && Chosen(KnownColumnRoles.Vote) is null;

    private BallotColumnValues? Who =>
        Chosen(KnownColumnRoles.Name)
        ?? new[] { KnownColumnRoles.Name, KnownColumnRoles.LastName, KnownColumnRoles.MemberId }
            .SelectMany(role => KnownColumnRoles.Candidates(role, Table.Columns))
            .FirstOrDefault();

    /// <summary>Null unless a column names members, and one has sides.</summary>
    public BallotList? Find()
    {
        var who = Who;
        var withSides = Table.Columns.FindAll(c => c.IsMostly(words.IsSide));
        var usual = KnownColumnRoles.Candidates(KnownColumnRoles.Side, Table.Columns).ToList();
        var others = withSides.FindAll(c =>
            !KnownColumnRoles.IsKnown(c.Heading)
            || words.IsSide(c.Heading)
            || (withSides.Count == 1 && c.Sample.Exists(cell => VoteWords.IsCarried(cell) is null))
        );
        // A yes or no under "Decision" is more often the result than a side.
        var side = Chosen(KnownColumnRoles.Side)
            ?? usual.Find(c => withSides.Contains(c) && !KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Result, c.Heading))
            ?? usual.Find(c => withSides.Contains(c) || (who is not null && HasCodes(c)));
        // A grid has several columns of sides, and names each member or mover only now and then.
        var isGrid = others.Count > 1 && (side is null || others.Count > MostCodes || who?.Sample.Distinct().Count() == who?.Sample.Count);
        if (Chosen(KnownColumnRoles.Side) is null && isGrid)
            return null;
        if ((side ?? (others is [var only] ? only : null)) is { } found)
            Table.Taken[KnownColumnRoles.Side] = found;
        else if (who is null || !HasMarks(who))
            return null;
        // Codes under "position" or "value" may be anything.
        Table.IsGuess =
            who is null
            || who.Sample.Distinct().Count() == who.Sample.Count
            || (side is { Key: "position" or "value" } && !withSides.Contains(side));
        return Table;
    }

    private static bool HasCodes(BallotColumnValues column) =>
        column.Sample.Distinct().Count() <= MostCodes && column.IsMostly(cell => BallotColumnValues.IsCode(cell, LongestCode));

    private BallotColumnValues? Chosen(string role) =>
        choices.Columns.GetValueOrDefault(role) is { Length: > 0 } heading ? Table.Find(heading) : null;

    private BallotList Read()
    {
        var headings = sheet.HeadingRow(h => KnownColumnRoles.IsKnown(h) || choices.Columns.ContainsValue(h));
        var (columns, cells, isHeaded) = (sheet.ColumnsBelow(headings), sheet.Rows[headings].Cells, true);
        // That row is a ballot if it has a side above a column of sides, or a code that comes again below it.
        var ballot = columns.Exists(c => KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, c.Heading) && !c.Sample.Contains(c.Heading))
            ? null
            : columns.Find(c =>
                words.IsSide(c.Heading)
                    ? c.IsMostly(words.IsSide)
                    : !cells.Any(KnownColumnRoles.IsKnown) && HasCodes(c) && c.Sample.Contains(c.Heading)
            );
        if (ballot is not null && Array.IndexOf(cells, ballot.Heading) is >= 0 and var at)
        {
            while (
                headings >= 0
                && sheet[headings, at] is var cell
                && (words.IsSide(cell) || cell == ballot.Heading || ballot.Sample.Contains(cell))
            )
                headings--;
            isHeaded = headings >= 0 && sheet[headings, at].Length > 0 && sheet.Rows[headings].Cells.Count(c => c.Length > 0) > 1;
            columns = sheet.ColumnsBelow(headings, isHeaded);
        }
        var layout = $"a row for each ballot{(isHeaded ? "" : ", and no headings")}";
        return new(sheet, layout, sheet.Rows.Count - headings - 1, row => sheet.Rows[headings + 1 + row].Line)
        {
            Columns = columns,
            HasHeadings = isHeaded,
        };
    }

    // A column for each side, with a 1 or an x in one of them.
    private bool HasMarks(BallotColumnValues who)
    {
        var marked = Table.Columns.FindAll(c =>
            words.IsSide(c.Heading) && (c.Sample.Count == 0 || c.IsMostly(cell => IsMark(cell) is not null))
        );
        if (!marked.Exists(c => words.Of(c.Heading).Side == Side.For) || !marked.Exists(c => words.Of(c.Heading).Side == Side.Against))
            return false;
        // A row without a name has totals. Any other odd cell is asked about, as an unknown side.
        Table.Derive(
            KnownColumnRoles.Side,
            row =>
                who[row].Length == 0
                    ? ""
                    : string.Join(
                        " and ",
                        marked.Where(c => IsMark(c[row]) != false).Select(c => IsMark(c[row]) is null ? c[row] : c.Heading)
                    ),
            [.. marked]
        );
        return true;

        static bool? IsMark(string cell) =>
            cell is "x" or "X" ? true
            : CellValueParser.YesOrNo(CellValueParser.Code(cell)) is { } said ? said == 1
            : CellValueParser.IsMissing(cell) ? false
            : null;
    }
}
