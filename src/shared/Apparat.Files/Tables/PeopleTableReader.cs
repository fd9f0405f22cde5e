namespace Apparat.Files;

/// <summary>Goes from a file to its sheets, from these to their blocks, and from these to the rows that are people.</summary>
internal sealed class PeopleTableReader(Func<string, string?> roleOf, TableReadingOptions choices, CancellationToken cancel)
{
    private static readonly char[] FootnoteMarks = ['*', '†', '‡'];

    private readonly Dictionary<string, string> _footnotes = [];
    private readonly List<string[]> _remarks = [];
    private readonly TableOmissions _account = new();
    private readonly List<PersonRow> _people = [];
    private readonly List<(string Question, PersonRow Row)> _doubts = [];

    /// <exception cref="TableException">The file cannot be read, or a question needs an answer.</exception>
    public PeopleTable Read(TableInputFile file, Func<TableLoader, List<RawSheet>?>? sheetsOfAPage)
    {
        var loader = new TableLoader(cancel) { Limits = TableLimits.OfPeople };
        var ofPage = sheetsOfAPage?.Invoke(loader);
        if (ofPage is null && file.HasEnding(".yaml", ".yml", ".js", ".ts", ".xml", ".pdf", ".docx"))
            throw new TableException($"Apparat cannot read {file.Name} as a table. Save its list as CSV, JSON or a spreadsheet.");
        var all = (ofPage ?? RawSheet.In(file, loader, heading => RoleOf(heading) is not null)).ConvertAll(sheet => new BlockFinder(
            SheetLayoutNormaliser.Straighten(sheet, RoleOf),
            RoleOf
        ));
        PeopleTable.ThrowFirstError(loader.Diagnostics);
        choices.Corrections.ForEach(correction => correction.ApplyTo(all.ConvertAll(sheet => sheet.Sheet), choices.Tabs));
        var sheets = SheetSelector.Among(all, choices, _account);
        loader.HiddenSheets.ForEach(name => _account.LeaveOutSheet(name, "hidden"));
        if (sheets.Sum(sheet => sheet.LinesAbove) is > 0 and var above)
            _account.LeaveOut($"{Writing.Count(above, "line")} above the headings");
        foreach (var sheet in sheets.Where(sheet => sheet.ColumnsOfSums.Count > 0))
            _account.LeaveOut($"columns {Writing.List(sheet.ColumnsOfSums.Select(ColumnHeading.Letters))} (sums)");
        var (blocks, columns) = (sheets.SelectMany(sheet => sheet.Blocks).ToList(), new List<PeopleColumn>());
        blocks.ForEach(block => block.AlignWith(columns));
        loader.Admits(file, 0, (long)columns.Count * sheets.Sum(sheet => sheet.Sheet.Rows.Count));
        PeopleTable.ThrowFirstError(loader.Diagnostics);
        Sort(blocks, columns.Count, hasSeveralSheets: sheets.Count > 1);
        if (_doubts.GroupBy(doubt => doubt.Question, doubt => doubt.Row).FirstOrDefault() is { } doubted)
            throw TableException.AboutRows([.. doubted], doubted.Key);
        if (_people.Count == 0)
            throw new TableException(
                $"{file.Name} has no list of members. Give it a row of headings, such as \"name\", and a row for each person."
            );
        if (
            _people.TrueForAll(person =>
                person.Name.Any(c => !char.IsDigit(c)) && DateText.Read(DateNormaliser.Plain(person.Name)) is not null
            )
        )
            throw new TableException(
                $"{_people[0].Place}: there are dates in place of names. If the names run across the top, turn the table so that each person has a row (in Excel: Paste Special, Transpose)."
            );
        foreach (var person in _people)
            person.Footnote = _footnotes.GetValueOrDefault(person.Name[person.Name.TrimEnd(FootnoteMarks).Length..], "");
        var titles = sheets.SelectMany(sheet => sheet.Sheet.Rows.Take(sheet.LinesAbove), (_, row) => row.Cells);
        var remarks = titles.Concat(_remarks.TakeLast(RawSheet.RowsAboveHeadings)).Concat(all.Except(sheets).SelectMany(LinesOfAKey));
        return new(blocks, columns, _people, choices, _account)
        {
            Remarks = [.. remarks.Select(cells => string.Join(", ", cells.Where(cell => cell.Length > 0)))],
        };
    }

    // A short sheet of at most two columns, and without people, may explain the marks.
    private static IEnumerable<string[]> LinesOfAKey(BlockFinder other) =>
        other.Sheet is { Width: <= 2, Rows.Count: <= RawSheet.RowsAboveHeadings } sheet
        && !sheet.Rows.Exists(row => NonPersonRowWords.IsLikeAFullName(row.Cells[0]))
            ? sheet.Rows.Select(row => new[] { string.Join(" = ", row.Cells.Where(cell => cell.Length > 0)) })
            : [];

    private string? RoleOf(string heading)
    {
        foreach (var (role, chosen) in choices.Columns)
        {
            if (PeopleTable.IsChosen(heading, chosen))
                return role;
        }
        var usual = roleOf(heading);
        var isReplaced = usual is not null && choices.Columns.ContainsKey(TableBlock.IsOfNames(usual) ? NameRoles.Name : usual);
        return isReplaced ? null : usual;
    }

    private void Sort(List<TableBlock> blocks, int width, bool hasSeveralSheets)
    {
        foreach (var ofSheet in blocks.GroupBy(block => block.Sheet.Name))
        {
            var name = hasSeveralSheets ? ofSheet.Key : "";
            var section = name;
            foreach (var block in ofSheet)
            {
                // A section runs on below headings that a new page repeats, but not into a block beside it.
                var inherited = block.Label.Length > 0 ? name : section;
                block.Label = $"{name} {block.Label}".Trim();
                section = Sort(block, block.Read(width), block.Title.Length > 0 ? block.Title : inherited);
            }
        }
    }

    // Gives the section in which the block ends.
    private string Sort(TableBlock block, List<PersonRow> rows, string section)
    {
        foreach (var (row, kind) in rows.Zip(new RowClassifier(block, rows).Kinds()))
        {
            cancel.ThrowIfCancellationRequested();
            var isKept = choices.Keeps(row);
            row.Section = section.TrimEnd(':', ' ');
            if (isKept is null && QuestionOn(row, kind) is { } question)
                _doubts.Add((question, row));
            else if (isKept is null && row.IsCrossedOut)
                _account.LeaveOut(row, "crossed out");
            else if (isKept ?? kind == ListRowKind.Person)
                _people.Add(row);
            else
            {
                _account.LeaveOut(row, isKept is null ? kind.ToString().ToLowerInvariant() : "as you said");
                if (row.Label.TrimStart(FootnoteMarks) is var note && note != row.Label)
                    _footnotes[row.Label[..^note.Length]] = note.TrimStart(' ', '=');
                _remarks.Add(row.Cells);
                section = kind is ListRowKind.Heading or ListRowKind.Doubtful ? row.Label : section;
            }
        }
        return section;
    }

    private static string? QuestionOn(PersonRow row, ListRowKind kind) =>
        kind switch
        {
            ListRowKind.Doubtful => "may be no person, but a heading, a remark or a sum",
            ListRowKind.Person when row.Block.OverlongLines.Contains(row.Line) =>
                "may be misread, because there are more cells than headings. If a text has a comma, put it in quotes",
            _ => null,
        };
}
