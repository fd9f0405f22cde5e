namespace Apparat.Seats;

/// <summary>Reads the votes in some files, in a recount's own form or as they were published. Where it is unsure, it reports an error that asks.</summary>
internal sealed class VoteFilesImporter(RecountFileLoader folder, VoteReadingOptions choices)
{
    private const int MostListed = 12;
    private const int LongestNotice = 160;
    private const int ManyBallots = 200_000;

    private static readonly string[] OwnTables =
    [
        RecountFileLoader.Members,
        RecountFileLoader.Votes,
        RecountFileLoader.Unable,
        RecountFileLoader.Renewals,
    ];

    private readonly SideWords _words = new(choices);
    private VoteReadingOptions _choices = choices;

    /// <summary>The sheets of the workbook that has the ballots.</summary>
    public List<string> Sheets { get; } = [];

    /// <summary>The headings that can be given a role. Like the rest of the reading, they are known even if an error ends it.</summary>
    public List<string> Headings { get; } = [];

    /// <summary>Null for a recount's own tables, and where no ballots were found.</summary>
    public BallotList? List { get; private set; }

    public List<SideWord> Words { get; } = [];

    /// <summary>The files of a folder that belong to one of them, which has the ballots.</summary>
    public static IEnumerable<TableInputFile> Around(string name, IEnumerable<TableInputFile> folder) =>
        from file in folder
        where file.Name == name || OwnTables.Append(RecountFileLoader.Works).Concat(VoteDatabaseDecoder.Companions(name)).Any(file.Is)
        select file with
        {
            IsChosen = file.Name == name,
        };

    public static bool IsOwnTable(TableInputFile file) => file.Is(RecountFileLoader.Ballots) || Array.Exists(OwnTables, file.Is);

    /// <summary>Null if the folder's diagnostics have an error.</summary>
    /// <exception cref="VoteChoiceException">A choice does not fit the files.</exception>
    public VotingRecord? Read(Scenario? scenario)
    {
        folder.WeightHeading = _choices.Columns.GetValueOrDefault(KnownColumnRoles.Weight);
        var isOfMembers =
            folder.WeightHeading is [_, ..] weights
            && folder.Files.Any(file => file.Is(RecountFileLoader.Members) && HasOwnForm(file))
            && folder.HasColumns(RecountFileLoader.Members, weights);
        _choices = isOfMembers ? _choices.WithoutColumn(KnownColumnRoles.Weight) : _choices;
        if (_choices.Columns.IsEmpty && folder.HasColumns(RecountFileLoader.Ballots, "vote", "name", "side"))
            return VoteReader.Read(folder, scenario, _choices) is { } own
                ? own with
                {
                    Account = TableOmissions.Join(folder.Notices.Select(Brief)),
                }
                : null;
        var files = folder.Files.Where(file => file.IsChosen || (file.IsTable && !HasOwnForm(file))).ToList();
        var main =
            files.FindAll(file => file.IsChosen) is [_, ..] chosen ? chosen
            : files.FindAll(file => file.Is(RecountFileLoader.Ballots)) is [_, ..] named ? named
            : files;
        var sheets = files
            .SelectMany(file => RawSheet.In(file, folder, KnownColumnRoles.IsKnown))
            .Where(sheet => sheet.Rows.Count > 1)
            .ToList();
        if (
            folder.Diagnostics.HasErrors
            || HasTooManyBallots(sheets)
            || Ballots([.. sheets.Where(sheet => main.Contains(sheet.File))], main) is not { } list
        )
            return null;
        List = list;
        // Of several tables with the same headings, each tells of a part only.
        var passedOver = sheets
            .Except([list.Sheet, .. list.Sheet.Parts])
            .GroupBy(sheet => string.Join('\n', sheet.Rows[sheet.HeadingRow(KnownColumnRoles.IsKnown)].Cells))
            .Where(same => same.Count() > 1 || !LookupFileJoiner.Add(list, same.First()))
            .SelectMany(same => same)
            .ToList();
        Headings.AddRange(list.Columns.Select(c => c.Heading));
        VoteDatabaseDecoder.Decode(list);
        new ColumnRoleAssigner(list, _choices).Assign();
        new UnusedColumnChecker(list, _choices).Settle();
        ReportHidden(list);
        var record = Read(list, files, scenario);
        if (record is null)
            Quote(list.Sheet);
        return record is null
            ? null
            : record with
            {
                Reading = [.. Reading(list, record, passedOver)],
                Account = Account(list, record, passedOver),
            };
    }

    private static string NameBeside(BallotList list, RawSheet sheet) =>
        sheet.File == list.Sheet.File ? $"sheet \"{sheet.Name}\"" : sheet.Said;

    private static string Brief(string notice) =>
        RecountOptionHints.Omit(notice) is var said && said.Length > LongestNotice
            ? $"{Writing.Lines(said, LongestNotice).First()} …"
            : said;

    // Finding the layout of so many would take minutes.
    private bool HasTooManyBallots(List<RawSheet> sheets)
    {
        var (rows, ballots) = (sheets.Where(sheet => sheet.Width > MostListed).SelectMany(sheet => sheet.Rows, (_, row) => row.Cells), 0L);
        if (
            rows.Sum(cells => (long)cells.Length) <= VoteReader.MostStances
            || !rows.Any(cells => (ballots += BallotsIn(cells)) > VoteReader.MostStances)
        )
            return false;
        folder.RefuseAsTooLarge(sheets[0].File, $"has more than {Writing.Count(VoteReader.MostStances, "ballot")}");
        return true;

        // A row of a grid is nearly all ballots, and a row of a list is one.
        int BallotsIn(string[] cells) =>
            cells.Count(cell => cell.Length == 1 || _words.IsSide(cell)) is var sides
            && 4 * sides > 3 * cells.Count(cell => cell.Length > 0)
                ? sides
                : 1;
    }

    private void ReportHidden(BallotList list)
    {
        foreach (var sheet in list.Sheet.Parts.DefaultIfEmpty(list.Sheet))
        {
            list.Report("Read although hidden", "row", $"of {sheet.Said}", sheet.Look.HiddenLines.Order());
            list.Report("Read although crossed out", "cell", $"of {sheet.Said}", sheet.Look.CrossedOut.Select(cell => cell.Line).Order());
            if (sheet.Look.HiddenColumns.Where(at => at < sheet.Width).Select(at => ColumnHeading.Named("", at)).ToList() is [_, ..] hidden)
                list.Notices.Add($"Read although hidden: {TableOmissions.Some(hidden)} of {sheet.Said}.");
        }
        if (folder.HiddenSheets.Count > 0)
            list.Notices.Add($"Hidden sheets are left out: {Quoted(folder.HiddenSheets)}.");
    }

    private string Account(BallotList list, VotingRecord record, List<RawSheet> passedOver) =>
        TableOmissions.Join([
            $"Read {Writing.Count(record.Votes.Length, "vote")} from {TableOmissions.Some(list.Sheet.Parts.DefaultIfEmpty(list.Sheet).Select(sheet => sheet.Said))}.",
            TableOmissions.Sentence("Not read", TableOmissions.Some(passedOver.Select(sheet => NameBeside(list, sheet)))),
            .. folder.Notices.Take(MostListed).Select(Brief),
        ]);

    private VotingRecord? Read(BallotList list, List<TableInputFile> files, Scenario? scenario)
    {
        if (!IsSettled(list) || new BallotTableWriter(list, _words).Write(folder.Diagnostics) is not { } table)
            return null;
        folder.Convert(files, table);
        folder.Notices.AddRange(list.Notices);
        if (list.Unused.ToList() is [_, ..] unused)
            folder.Notices.Add($"Columns that are not used: {string.Join(", ", unused.Select(c => c.Heading))}.");
        // The cells of a large file would fill the memory, and its text can be read again.
        if (list.Count > ManyBallots && !list.Sheet.IsOfWorkbook)
        {
            list.Sheet.Rows.Clear();
            GC.Collect();
        }
        return VoteReader.Read(folder, scenario, _choices);
    }

    private static string Quoted(IEnumerable<string> texts, string conjunction = "and") =>
        texts.Select(text => $"\"{text}\"").ToList() is var all && all.Count > MostListed
            ? $"{string.Join(", ", all.Take(MostListed))} {conjunction} {Writing.Count(all.Count - MostListed, "other")}"
            : Writing.List(all, conjunction);

    // Names are many and have letters, while sides are few.
    private static string Choose(string role, IEnumerable<BallotColumnValues> columns) =>
        "Add the right one, such as:"
        + string.Concat(
            columns
                .Where(c => c.Sample.Count > 0)
                .OrderByDescending(c => (KnownColumnRoles.IsHeadingOf(role, c.Heading), KnownColumnRoles.Fits(role, c)))
                .ThenBy(c =>
                    role == KnownColumnRoles.Name
                        ? -c.Sample.Distinct().Count(cell => cell.Any(char.IsLetter))
                        : c.Sample.Distinct().Skip(2).Count()
                )
                .Take(4)
                .Select(c => ShellOption.Typed("column", $"{role}={c.Heading}"))
        );

    // Publishers have files called members.csv and votes.csv too.
    private bool HasOwnForm(TableInputFile file) =>
        file.Is(RecountFileLoader.Members)
            ? file.Name != file.Table
                || Array.Exists(["from", .. Membership.Details], h => folder.HasColumns(RecountFileLoader.Members, "name", h))
                || SeatListDetector.NamesAppointers(folder.MembersAsCsv, folder.Cancel)
        : file.Is(RecountFileLoader.Votes)
            ? folder.HasColumns(RecountFileLoader.Votes, "vote", "date")
                && folder.Files.Any(other => other.IsTable && !Array.Exists(OwnTables, other.Is))
        : Array.Exists(OwnTables, file.Is);

    private BallotList? Ballots(List<RawSheet> sheets, List<TableInputFile> files)
    {
        Sheets.AddRange(sheets.Select(sheet => sheet.Name).Where(name => name.Length > 0));
        sheets.RemoveAll(sheet => _choices.Sheet?.Equals(sheet.Name, StringComparison.OrdinalIgnoreCase) == false);
        if (_choices.Sheet is { } wanted && sheets.Count == 0)
            throw new VoteChoiceException(
                Sheets.Count == 0
                    ? "Only a workbook has sheets. Leave out --sheet."
                    : $"There is no sheet \"{wanted}\". The sheets are {Quoted(Sheets)}."
            );
        if (sheets.Count == 0)
        {
            folder.Diagnostics.Error(
                "APP886",
                new(files.FirstOrDefault()?.Name ?? RecountFileLoader.Ballots, 1, 1, 1),
                "There is no vote to count.",
                repair: "Add a row for each member in each vote."
            );
            return null;
        }
        var longest = sheets.MaxBy(s => s.Rows.Count)!;
        if (sheets.FindAll(other => LookupFileJoiner.MayExplain(other, longest)) is [_, ..] shorter && Layout(longest) is { } ballots)
            sheets.RemoveAll(other => shorter.Contains(other) && LookupFileJoiner.Add(ballots, other));
        var found = sheets.Select(Layout).OfType<BallotList>().OrderBy(list => list.IsGuess).ToList();
        // Attendance and totals are often published beside the ballots, and look like them.
        if (found.Count > 1 && found.FindAll(TakesSides) is [_, ..] sided)
        {
            var kinds = sided.Select(KindOf).ToHashSet();
            found.RemoveAll(list => !kinds.Contains(KindOf(list)));
        }
        if (found is [var best, ..])
        {
            var same = best.VoteOf is not null
                ? BallotGridMerger.OfOneBody(found, _choices)
                : found.FindAll(list => list == best || (list.Headings is [_, ..] && KindOf(list) == KindOf(best)));
            var names = found
                .Where(list => list.IsGuess == best.IsGuess)
                .Union(same)
                .Select(list => list.Sheet.File.Name)
                .Distinct()
                .ToList();
            var all =
                names.Count == 1 && same.Count == 1 ? best
                : names.TrueForAll(same.Select(list => list.Sheet.File.Name).ToHashSet().Contains) ? Together(same)
                : null;
            if (all != best)
                all?.Reading.Add(
                    $"It stands for {(names.Count > 1 ? $"these files: {Quoted(names)}" : $"these sheets: {Quoted(same.Select(list => list.Sheet.Name))}")}. If each is another body, add --column body=file."
                );
            if (
                found.Except(same).Where(list => list.Sheet.File == best.Sheet.File).Select(list => list.Sheet.Name).ToList()
                is [_, ..] others
            )
                all?.Notices.Add(
                    $"There seem to be more ballots in {Quoted(others)}, which are not counted. --sheet chooses another sheet."
                );
            return all
                ?? throw new VoteChoiceException(
                    $"Several files have ballots, and are not lists with the same headings or grids of the same members: {Quoted(names)}. Choose one of them."
                );
        }

        AskForLayout(longest);
        return null;

        BallotList? Together(List<BallotList> lists) =>
            lists[0].VoteOf is null ? Layout(BallotSheets.Stacked(lists)) : BallotGridMerger.Of(lists);
        bool TakesSides(BallotList list) =>
            list.Taken.GetValueOrDefault(KnownColumnRoles.Side)?.Sample.Exists(cell => _words.Of(cell).Side is Side.For) ?? true;
        // Files that were typed one by one differ in capitals, plurals and empty columns.
        static string KindOf(BallotList list) =>
            string.Join('\n', list.Headings.Select(heading => ColumnHeading.KeyOf(heading).TrimEnd('s'))).TrimEnd();
    }

    private void AskForLayout(RawSheet sheet)
    {
        var rows = new ListLayout(sheet, _choices, _words);
        Quote(sheet);
        Headings.AddRange(rows.Table.Columns.Select(c => c.Heading));
        if (NamesOnlyDissenters(rows.Table))
            return;
        var grid = BallotGrid.OfWords(sheet, _words, _choices)
            ?? (rows.RepeatsMembers ? null : BallotGrid.OfCodes(sheet, _words, _choices));
        var (message, repair) =
            grid is null
                ? (
                    "Apparat finds no ballots here. It needs a row for each ballot, or a grid of votes and members.",
                    $"Explain unusual words for sides, as in --side \"affirm=for,reverse=against\", or name their column. If they are figures, such as rates, also name the decided one with --column result=HEADING. {Choose(KnownColumnRoles.Side, rows.Table.Columns)}"
                )
            : new GridLayout(grid).Headings.FirstOrDefault() is { } first
                ? (
                    "Apparat cannot tell whether the rows of this grid are votes or members.",
                    $"Add the right one:{ShellOption.Typed("column", $"vote={first}")}{ShellOption.Typed("column", $"name={first}")}"
                )
            : (
                "The rows of this grid have no names. If they are votes, say that no column names them.",
                "If they are members, add a column with their names. For votes, add this as it is:\n--column vote="
            );
        Ask(sheet, sheet.Rows[grid?.HeadingRow ?? 0].Line, message, repair);
    }

    private bool NamesOnlyDissenters(BallotList table)
    {
        if (NamesPerSideLayout.FindDissenters(table) is not { } dissenters)
            return false;
        Ask(
            table.Sheet,
            table.Sheet.Rows[0].Line,
            $"This file names only those who voted against, under \"{dissenters.Heading}\". It lacks the other ballots, which a recount needs.",
            "List the names on both sides, under the headings For and Against."
        );
        return true;
    }

    private BallotList? Layout(RawSheet sheet)
    {
        var rows = new ListLayout(sheet, _choices, _words);
        if ((VoteDatabaseDecoder.Knows(rows.Table) ? rows.Table : JudgePanelLayout.In(rows.Table) ?? rows.Find()) is { } list)
            return list;
        if (
            (BallotGrid.OfWords(sheet, _words, _choices) ?? (rows.RepeatsMembers ? null : BallotGrid.OfFigures(sheet, _choices))) is
            { } grid
        )
            return new GridLayout(grid).List(_choices);
        if (NamesPerSideLayout.In(rows.Table, _words) is { } minutes)
            return minutes;
        var coded =
            !rows.RepeatsMembers && BallotGrid.OfCodes(sheet, _words, _choices) is { } codes ? new GridLayout(codes).List(_choices) : null;
        coded?.IsGuess = true;
        return coded;
    }

    private bool IsSettled(BallotList list)
    {
        var (sheet, headings) = (list.Sheet, list.Sheet.Rows[0].Line);
        var hasNoMembers = list.IsGuess && (list.VoteOf is not null || !list.Taken.ContainsKey(KnownColumnRoles.Name));
        if (hasNoMembers && NamesOnlyDissenters(list))
            return false;
        if (
            list.Taken.Any(t =>
                t is { Key: KnownColumnRoles.Name or KnownColumnRoles.Vote, Value.Heading: "" } && t.Value.IsMostly(_words.IsSide)
            )
        )
            return Ask(sheet, headings, "This grid has no row of headings.", "Add a first row that names the members or the votes.");
        foreach (var (role, what) in new[] { (KnownColumnRoles.Name, "names the members"), (KnownColumnRoles.Side, "has the sides") })
        {
            if (!list.Taken.ContainsKey(role))
                return Ask(
                    sheet,
                    headings,
                    $"Apparat cannot tell which column {what}.",
                    $"If each member has a column of codes, explain them, as in --side \"1=for,0=against\". Or name the column. {Choose(role, list.Unused)}"
                );
        }
        if (list.Question is var (message, repair))
            return Ask(sheet, headings, message, repair);
        // A comma that is not in quotes moves all later cells of its row.
        if (
            list is { VoteOf: null, Sheet.IsOfWorkbook: false }
            && sheet.Rows[^(list.Count + (list.HasHeadings ? 1 : 0))].Cells.Length is var width
            && sheet.Rows.TakeLast(list.Count).FirstOrDefault(r => r.Cells.Skip(width).Any(c => c.Length > 0)) is (> 0 and var line, _)
        )
            return Ask(sheet, line, "This row has more cells than the table has columns.", "Put text that contains a comma in quotes.");
        var sides = list.Taken[KnownColumnRoles.Side];
        if (sides.IsMostly(cell => CellValueParser.Code(cell) is "0" or "1") && _words.TakeOnesAndZeros(sides))
            list.Notices.Add("Apparat takes 1 as for, and 0 as against. If that is wrong, add --side \"1=against,0=for\".");
        Words.AddRange(_words.In(sides));
        if (Words.FindAll(word => !word.IsKnown).ConvertAll(word => word.Text) is not [var open, ..] unknown)
            return true;
        var first = Enumerable.Range(0, list.Count).First(row => sides[row] == open);
        if (CellError.Is(open))
            return Ask(
                sheet,
                list.LineOf(first),
                $"The cell with the side of {list.Taken[KnownColumnRoles.Name][first]} has {CellError.Describe(open)}.",
                $"{CellError.Repair} To count such sides as unknown, add:{ShellOption.Typed("side", $"{open}=unknown")}"
            );
        return Ask(
            sheet,
            list.LineOf(first),
            $"Apparat does not know which side is meant by {Quoted(unknown)}{(sides.Heading.Length > 0 ? $" under \"{sides.Heading}\"" : "")}."
                + (
                    list.VoteOf is null
                        ? ""
                        : $" As it reads the file, {list.Reading[0]} To take a column out, add --column note=HEADING. If a column lists the names on one side, add --side \"HEADING=for\"."
                ),
            "Add this, with for, against, abstain, absent or none in place of unknown:"
                + string.Concat(unknown.Take(MostListed).Select(word => ShellOption.Typed("side", $"{CellValueParser.Code(word)}=unknown")))
        );
    }

    // For the errors in it.
    private void Quote(RawSheet sheet) => folder.Lines[sheet.File.Name] = [.. sheet.Text().Split('\n')];

    private bool Ask(RawSheet sheet, int line, string message, string repair)
    {
        folder.Diagnostics.Error(
            "APP887",
            new(sheet.File.Name, line, 1, 1),
            sheet.Name.Length > 0 ? $"Sheet \"{sheet.Name}\": {message}" : message,
            repair: repair
        );
        return false;
    }

    private IEnumerable<string> Reading(BallotList list, VotingRecord record, List<RawSheet> passedOver)
    {
        foreach (var line in list.Reading)
            yield return line;
        yield return $"That gives {Writing.Count(record.Votes.Length, "vote")} of {Writing.Count(record.Memberships.DistinctBy(m => m.Member).Count(), "member")}.";
        var roles = KnownColumnRoles.Chosen.Where(role => list.Taken.GetValueOrDefault(role) is { Heading.Length: > 0 }).ToList();
        if (roles.Count > 0)
            yield return $"Columns: {string.Join(", ", roles.Select(role => $"{role} is \"{list.Taken[role].Heading}\""))}.";
        var sides = Words
            .Where(word => word.Side is not { } side || !word.Text.Equals(RecountWording.Word(side), StringComparison.Ordinal))
            .GroupBy(word => word.Side, word => word.Text)
            .ToList();
        if (sides.Count > 0)
            yield return $"Sides: {string.Join("; ", sides.Select(words => $"{Quoted(words, "or")} is {(words.Key is { } side ? RecountWording.Word(side) : "no ballot")}"))}.";
        if (OwnTables.Where(folder.Has).Select(folder.NameOf).ToList() is [_, ..] own)
            yield return $"Also read: {Writing.List(own)}.";
        if (passedOver.Count > 0)
            yield return $"Not read: {string.Join("; ", passedOver.Take(MostListed).Select(sheet => NameBeside(list, sheet)))}{(passedOver.Count > MostListed ? $"; and {Writing.Count(passedOver.Count - MostListed, "other")}" : "")}.";
    }
}
