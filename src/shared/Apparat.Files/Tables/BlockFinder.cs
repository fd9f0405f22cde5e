namespace Apparat.Files;

/// <summary>Finds the rows of headings in a sheet, and so its lists: one, or several side by side or below each other.</summary>
internal sealed class BlockFinder(RawSheet sheet, Func<string, string?> roleOf)
{
    private const int LongestHeading = 120;
    private const int NoHeadings = -1;

    public RawSheet Sheet => sheet;

    /// <summary>The lines above the first headings.</summary>
    public int LinesAbove { get; private set; }

    /// <summary>Those of a box of sums beside a list.</summary>
    public SortedSet<int> ColumnsOfSums { get; } = [];

    /// <summary>None if the sheet has no list.</summary>
    public List<TableBlock> Blocks => field ??= Find();

    private List<TableBlock> Find()
    {
        if (sheet.Rows.Count < 2)
            return [];
        var first = FirstHeadings();
        LinesAbove = Math.Max(0, first);
        var names = first == NoHeadings ? 0 : Math.Max(0, Array.FindIndex(sheet.Rows[first].Cells, IsOfNames));
        List<int> starts = [first, .. Between(first + 2, sheet.Rows.Count).Where(row => StartsAnotherList(row, names, first))];
        return
        [
            .. starts.Zip(starts.Skip(1).Append(sheet.Rows.Count)).SelectMany(part => Below(part.First, part.Second, starts.Count > 1)),
        ];
    }

    private static IEnumerable<int> Between(int from, int end) => Enumerable.Range(from, Math.Max(0, end - from));

    private string? RoleOf(string cell) => cell.Length is > 0 and <= LongestHeading ? roleOf(cell) : null;

    private bool IsOfNames(string cell) => TableBlock.IsOfNames(RoleOf(cell));

    private IEnumerable<string> Filled(int row) => sheet.Rows[row].Cells.Where(cell => cell.Length > 0);

    // "Member" and "Present" are headings, but also what many rows say.
    private int FirstHeadings()
    {
        var top = Between(0, Math.Min(sheet.Rows.Count, RawSheet.RowsAboveHeadings))
            .DistinctBy(row => string.Join('\n', Filled(row)))
            .ToList();
        if (top.FindAll(row => !NonPersonRowWords.AreASentence(sheet.Rows[row].Cells)) is [_, _, ..] withoutProse)
            top = withoutProse;
        var times = top.SelectMany(row => sheet.Rows[row].Cells.Index()).CountBy(cell => cell).ToDictionary();
        var known = top.ToDictionary(row => row, row => Filled(row).Count(cell => RoleOf(cell) is not null));
        var usualWidth = top.Select(row => Filled(row).Count()).Order().ElementAt(top.Count / 2);
        var isOneColumn = top.TrueForAll(row => Filled(row).Count() == 1);
        var headed = top.FindAll(row => known[row] > 0 && row < sheet.Rows.Count - 1 && !HasValues(row));
        headed.RemoveAll(row => isOneColumn && !Filled(row).Any(IsOfNames));

        if (headed.Count > 0)
        {
            var most = headed.Max(row => known[row]);
            return headed.MaxBy(row =>
                (Filled(row).Any(IsOfNames), 2 * known[row] > most || IsAllKnown(row), Filled(row).Count() >= usualWidth)
            );
        }
        var widest = top.Find(row => Filled(row).Count() >= usualWidth);
        return HasValues(widest) || usualWidth == 1 ? NoHeadings : widest;

        bool IsAllKnown(int row) => known[row] > 1 && known[row] == Filled(row).Count();

        bool HasValues(int row)
        {
            var cells = sheet.Rows[row].Cells.Index().Where(cell => cell.Item.Length > 0).ToList();
            if (cells.Exists(cell => IsOfNames(cell.Item) && (times[cell] == 1 || cell.Index == cells[0].Index)))
                return false;
            var recurs = cells.Exists(cell => times[cell] > 1);
            if (row + 1 == sheet.Rows.Count || !NonPersonRowWords.IsLikeAFullName(sheet[row + 1, 0]))
                return recurs;
            // Above full names, a single word is their heading, and another full name is one of them.
            if (NonPersonRowWords.IsLikeAFullName(sheet[row, 0]))
                return recurs || (known[row] < 2 && cells.Count == 2) || (row > 0 && Filled(row - 1).Count() == cells.Count);
            return recurs && row > 0 && Filled(row - 1).Count() >= cells.Count;
        }
    }

    // Every row is tested, and to find the role of a cell is slow, so that comes last.
    private bool StartsAnotherList(int row, int names, int first)
    {
        var name = sheet[row, names];
        if (first != NoHeadings && RepeatsMostOf(first, row))
            return name == sheet[first, names] || MayBeNoPerson();
        if (!Filled(row).All(cell => cell.Any(char.IsLetter)) || !MayBeNoPerson())
            return false;
        var cells = Filled(row).ToList();
        var areAllKnown = cells.TrueForAll(cell => RoleOf(cell) is not null);
        var isHeadingOfNames = IsOfNames(name) || (areAllKnown && cells.Exists(IsOfNames));
        var isSetOff = FollowsAGap(row) || Filled(row - 1).Count() == 1 || areAllKnown;
        return isHeadingOfNames && isSetOff && cells.Count > 1;

        bool MayBeNoPerson() => name.Length == 0 || FollowsAGap(row) || RoleOf(name) is not null;
    }

    private bool RepeatsMostOf(int headings, int row) =>
        3
            * sheet
                .Rows[headings]
                .Cells.Where((cell, at) => cell.Length > 0 && cell.Equals(sheet[row, at], StringComparison.OrdinalIgnoreCase))
                .Count()
        > 2 * Filled(headings).Count();

    private bool FollowsAGap(int row) => row == 0 || sheet.Rows[row].Line > sheet.Rows[row - 1].Line + 1;

    private bool IsTitle(int row) =>
        row >= 0 && Filled(row).ToList() is [var text] && (FollowsAGap(row) || NonPersonRowWords.IsGroup(text));

    private IEnumerable<TableBlock> Below(int headingRow, int end, bool isOneOfSeveral)
    {
        var hasTwoRows = headingRow != NoHeadings && headingRow + 1 < end && ContinuesHeadings(headingRow);
        var headings = Between(0, sheet.Width).Select(at => HeadingAt(headingRow, at, hasTwoRows)).ToList();
        var endsInTitle = end < sheet.Rows.Count && IsTitle(end - 1);
        var rows = Between(headingRow + (hasTwoRows ? 2 : 1), endsInTitle ? end - 1 : end).ToList();
        if (rows.Count == 0)
            yield break;
        if (ColumnsOfNames(headings, rows) is [_, _, ..] groups)
        {
            foreach (var at in groups)
                yield return new(
                    sheet,
                    [ColumnAt(at, "Name") with { Role = NameRoles.Name }],
                    rows.FindAll(row => sheet[row, at].Length > 0)
                )
                {
                    Title = headings[at],
                    Label = ColumnHeading.Letters(at),
                };
            yield break;
        }
        var starts = StartsSideBySide(headings, rows);
        foreach (var (from, to) in starts.Zip(starts.Skip(1).Append(sheet.Width)))
        {
            var places = Between(from, to).Where(at => headings[at].Length > 0 || rows.Exists(row => sheet[row, at].Length > 0)).ToList();
            var aside = SumsAside(places, headings, rows);
            places.RemoveAll(aside.Contains);
            ColumnsOfSums.UnionWith(aside);
            var columns = places.ConvertAll(at => ColumnAt(at, headings[at]));
            var title = isOneOfSeveral && IsTitle(headingRow - 1) ? Filled(headingRow - 1).First() : "";
            yield return new(sheet, columns, rows.FindAll(row => places.Exists(at => sheet[row, at].Length > 0)))
            {
                Title = starts.Count > 1 ? TitleBeside(headingRow, places) : title,
                Label = starts.Count > 1 ? ColumnHeading.Letters(from) : "",
                OverlongLines = headingRow == NoHeadings ? [] : Overlong(rows, sheet.Rows[headingRow].Cells.Length),
            };
        }
    }

    // Under "Present", "Apologies" and "Guests" stand only names, from the top down, and nobody twice. Else there are none.
    private List<int> ColumnsOfNames(List<string> headings, List<int> rows)
    {
        var filled = Between(0, sheet.Width).Where(at => sheet[rows[0], at].Length > 0).ToList();
        if (!headings.Exists(NonPersonRowWords.IsGroup) || headings.Exists(IsOfNames) || !filled.TrueForAll(at => IsOfAGroup(headings[at])))
            return [];
        var names = filled.SelectMany(at => rows.Select(row => sheet[row, at]).TakeWhile(cell => cell.Length > 0)).Distinct().ToList();
        var areAllCells = names.Count == rows.Sum(row => Filled(row).Count());
        return areAllCells && 4 * names.Count(NonPersonRowWords.IsLikeAFullName) > 3 * names.Count ? filled : [];
    }

    private bool IsOfAGroup(string heading) =>
        NonPersonRowWords.IsGroup(heading) || RoleOf(heading) is not null || NonPersonRowWords.In(heading) is ["in" or "on", ..];

    // Past an empty column, labels such as "Absent" stand once each before their figures.
    private List<int> SumsAside(List<int> places, List<string> headings, List<int> rows)
    {
        if (places is not [.., var before, var labels, var figures] || labels == before + 1)
            return [];
        var said = rows.Select(row => sheet[row, labels])
            .Prepend(headings[labels])
            .Where(cell => cell.Length > 0)
            .Take(RawSheet.RowsAboveHeadings)
            .ToList();
        var countsThings = 2 * said.Distinct().Count(cell => NonPersonRowWords.OnlyCount(NonPersonRowWords.In(cell))) > said.Count;
        var isShortBox =
            2 * said.Count < rows.Count
            && headings[figures].Length == 0
            && said.Distinct().Count() == said.Count
            && !said.Skip(1).Any(NonPersonRowWords.IsLikeAFullName);
        return (countsThings || isShortBox) && RoleOf(headings[figures]) is null ? [labels, figures] : [];
    }

    private PeopleColumn ColumnAt(int at, string heading) =>
        new(at, ColumnHeading.Named(heading, at), RoleOf(ColumnHeading.Named(heading, at)), sheet.Look.HiddenColumns.Contains(at));

    private HashSet<int> Overlong(List<int> rows, int width) =>
        [
            .. rows.Select(row => sheet.Rows[row])
                .Where(row => row.Cells.Length > width && row.Cells.Skip(width).Any(cell => cell.Length > 0))
                .Select(row => row.Line),
        ];

    private string TitleBeside(int headingRow, List<int> places)
    {
        var above = headingRow > 0 && Filled(headingRow - 1).Count() > 1 ? places.Select(at => sheet[headingRow - 1, at]) : [];
        var own = sheet[headingRow, places[0]];
        return above.FirstOrDefault(cell => cell.Length > 0) ?? (NonPersonRowWords.IsGroup(own) ? own : "");
    }

    // "Attendance" may span "In person" and "By proxy". The second row then names nobody.
    private bool ContinuesHeadings(int row)
    {
        var names = Array.FindIndex(sheet.Rows[row].Cells, IsOfNames);
        var isNameless = names >= 0 && (sheet[row + 1, names].Length == 0 || IsOfNames(sheet[row + 1, names]));
        var fillsAGap = Between(0, sheet.Width).Any(at => sheet[row, at].Length == 0 && sheet[row + 1, at].Length > 0);
        return isNameless && Filled(row + 1).Count() > 1 && (fillsAGap || sheet[row + 1, names] == sheet[row, names]);
    }

    private string HeadingAt(int row, int at, bool hasTwoRows)
    {
        if (row == NoHeadings)
            return "";
        if (hasTwoRows && sheet[row + 1, at] is [_, ..] lower)
            return lower;
        return sheet[row, at].Length == 0 && row > 0 && RoleOf(sheet[row - 1, at]) is not null ? sheet[row - 1, at] : sheet[row, at];
    }

    // Lists side by side repeat the heading of the names, or the one that follows the names.
    private List<int> StartsSideBySide(List<string> headings, List<int> rows)
    {
        var keys = headings.ConvertAll(heading =>
            ColumnHeading.KeyOf(heading is [.. var stem, '.' or '_' or ' ', >= '1' and <= '9'] ? stem : heading)
        );
        foreach (var same in keys.Index().GroupBy(key => key.Item, key => key.Index).Where(same => same.Count() > 1))
        {
            if (RoleOf(headings[same.First()]) is not { } role)
                continue;
            var names = same.Select(at => TableBlock.IsOfNames(role) ? at : at - 1).ToList();
            if (names[0] < 0 || !names.TrueForAll(HasNames))
                continue;
            if (
                names.TrueForAll(at => KeyAt(at + 1) == KeyAt(names[0] + 1) || SameBefore(names[0], at) > 0)
                || keys.Distinct().Count() == 1
            )
                return [0, .. names.Zip(names.Skip(1), (before, at) => at - SameBefore(before, at))];
        }
        // Or they have other words for the same two things.
        var named = Between(0, headings.Count - 1).Where(at => RoleOf(headings[at]) == NameRoles.Name).ToList();
        var areAlike = named.Select(at => RoleOf(headings[at + 1])).Distinct().ToList() is [{ } next] && !TableBlock.IsOfNames(next);
        return areAlike && named.TrueForAll(HasNames) ? [0, .. named.Skip(1)] : [0];

        bool HasNames(int at) => TableBlock.AreLikeNames(rows.Select(row => sheet[row, at]));

        string KeyAt(int at) => keys.ElementAtOrDefault(at) ?? "";

        int SameBefore(int before, int at) =>
            Between(1, at - before)
                .TakeWhile(back => KeyAt(at - back).Length > 0 && KeyAt(at - back) == KeyAt(keys.IndexOf(keys[before]) - back))
                .Count();
    }
}
