namespace Apparat.Files;

/// <summary>A rectangle of a sheet below one row of headings. Its columns have their places in the sheet.</summary>
internal sealed class TableBlock(RawSheet sheet, List<PeopleColumn> columns, List<int> rows)
{
    private const int RowsSampled = 200;

    public RawSheet Sheet => sheet;

    public List<PeopleColumn> Columns => columns;

    /// <summary>What stands above its headings, if the sheet has several blocks.</summary>
    public string Title { get; init; } = "";

    /// <summary>What tells its lines from the same lines of another sheet, or of a block beside it.</summary>
    public string Label { get; set; } = "";

    /// <summary>The lines with more cells than the headings, as a comma without quotes makes them.</summary>
    public HashSet<int> OverlongLines { get; init; } = [];

    /// <summary>For each column of the whole table, its place in the sheet.</summary>
    public Dictionary<int, int> Places { get; } = [];

    /// <summary>The places of the columns that together give a name.</summary>
    public List<int> Names => field ??= [.. FindNames().OfType<PeopleColumn>().Select(column => column.Index)];

    public IEnumerable<string> People => rows.Select(NameIn).Where(name => name.Length > 0);

    public static bool IsOfNames(string? role) => role is NameRoles.Name or NameRoles.FirstName or NameRoles.LastName;

    /// <summary>Whether cells are mostly words that differ from each other.</summary>
    public static bool AreLikeNames(IEnumerable<string> cells)
    {
        var filled = cells.Take(RowsSampled).Where(cell => cell.Length > 0).ToList();
        return 2 * filled.Distinct().Count(cell => IsWord(cell) && !cell.Contains('@')) > filled.Count;
    }

    /// <summary>Finds its columns among those of the whole table, by heading or else by role, and adds the others.</summary>
    public void AlignWith(List<PeopleColumn> all)
    {
        var (byKey, byRole) = (all.ToLookup(column => ColumnHeading.KeyOf(column.Heading)), all.ToLookup(column => column.Role));
        foreach (var own in columns.OrderByDescending(column => byKey.Contains(ColumnHeading.KeyOf(column.Heading))))
        {
            var alike = byKey[ColumnHeading.KeyOf(own.Heading)].Concat(own.Role is null ? [] : byRole[own.Role]);
            var index = alike.FirstOrDefault(column => !Places.ContainsKey(column.Index))?.Index ?? all.Count;
            if (index == all.Count)
                all.Add(own with { Index = index });
            Places[index] = own.Index;
        }
    }

    /// <summary>Its rows, with a cell for each column of the whole table.</summary>
    public List<PersonRow> Read(int width)
    {
        int[] places = [.. Enumerable.Range(0, width).Select(index => Places.GetValueOrDefault(index, int.MaxValue))];
        var isInOrder = places.SequenceEqual(Enumerable.Range(0, width));
        return rows.ConvertAll(row => new PersonRow(this, sheet.Rows[row].Line, CellsOf(row)) { Name = NameIn(row) });

        string[] CellsOf(int row) =>
            isInOrder && sheet.Rows[row].Cells.Length == width ? sheet.Rows[row].Cells : Array.ConvertAll(places, at => sheet[row, at]);
    }

    private static bool IsWord(string cell) => cell.Count(char.IsLetter) > 1 && CellValueParser.YesOrNo(cell) is null;

    private string NameIn(int row) =>
        (Names is [var only] ? sheet[row, only] : string.Join(' ', Names.Select(at => sheet[row, at])).Trim()).Replace('\n', ' ');

    private IEnumerable<string> Sample(PeopleColumn column) => rows.Take(RowsSampled).Select(row => sheet[row, column.Index]);

    // A title above the names may read like another heading.
    private bool IsFirstWithFullNames(PeopleColumn column) =>
        column == columns[0] && 2 * Sample(column).Count(NonPersonRowWords.IsLikeAFullName) > Sample(column).Count();

    // Under "Member" may stand a number or a yes. Beside one half of a name, "Name" is the other half unless it has both.
    private PeopleColumn?[] FindNames()
    {
        var (first, last) = (columns.Find(c => c.Role == NameRoles.FirstName), columns.Find(c => c.Role == NameRoles.LastName));
        var whole = columns.Where(c => c.Role == NameRoles.Name).MaxBy(c => (AreLikeNames(Sample(c)), Sample(c).Any(IsWord)));
        if (first is not null && last is not null)
            return [first, last];
        if ((first ?? last) is not { } half)
            return [whole ?? columns.Find(c => (c.Role is null || IsFirstWithFullNames(c)) && AreLikeNames(Sample(c)))];
        var hasBoth =
            whole is not null
            && Sample(whole).Zip(Sample(half)).All(pair => pair.First.Contains(pair.Second, StringComparison.OrdinalIgnoreCase));
        return hasBoth ? [whole] : [first, whole, last];
    }
}
