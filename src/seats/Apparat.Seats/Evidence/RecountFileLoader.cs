using System.Collections.Frozen;

namespace Apparat.Seats;

/// <summary>Opens the files of a recount, and collects what is wrong with them.</summary>
internal sealed class RecountFileLoader(IEnumerable<TableInputFile> files, IEnumerable<Source> otherWorks, CancellationToken cancel)
    : TableLoader(cancel)
{
    public const string Members = "members.csv";
    public const string Ballots = "ballots.csv";
    public const string Votes = "votes.csv";
    public const string Unable = "unable.csv";
    public const string Renewals = "renewals.csv";
    public const string Before = "before";
    public const string Works = "sources.bib";

    private readonly List<TableInputFile> _files = [.. files];
    private readonly Dictionary<string, TableRowContext?> _open = [];
    private ILookup<string, Source>? _works;
    private TableText? _converted;

    public RecountFileLoader(string folder, IEnumerable<Source> otherWorks, CancellationToken cancel)
        : this(TableInputFile.In(folder), otherWorks, cancel) { }

    /// <summary>The heading of the members' weights, once the user has named it or was asked about it; empty for none.</summary>
    public string? WeightHeading { get; set; }

    public Dictionary<string, ImmutableArray<string>> Lines { get; } = new();

    public List<string> Notices { get; } = [];

    /// <summary>Whether a date that was read is only a month or a year.</summary>
    public bool HasPeriods
    {
        get => field || _open.Values.Any(table => table is { HasPeriods: true });
        set;
    }

    /// <inheritdoc cref="VoteReadingOptions.MembersReading"/>
    public IReadOnlyList<string> MembersReading { get; init; } = [];

    /// <summary>The list of members, with its letters decoded; null if there is none.</summary>
    public TableInputFile? MemberList => Find(Members) is var file && (file is null || !IsCsv(file)) ? file : MembersAsCsv;

    public TableInputFile MembersAsCsv =>
        TableInputFile.Of(
            IsCsv(Find(Members)!) ? NameOf(Members) : Members,
            System.Text.Encoding.UTF8.GetBytes(Text(Find(Members)!) ?? "")
        );

    public IReadOnlyList<TableInputFile> Files => _files;

    /// <summary>Whether the ballots come from a file in another layout.</summary>
    public bool HasConvertedBallots => _converted is not null;

    public bool IsInOwnForm => NameOf(Ballots).Equals(Ballots, StringComparison.OrdinalIgnoreCase);

    /// <summary>The files of a folder with the tables of its subfolders, since a publisher may keep one for each year or vote.</summary>
    public static IEnumerable<TableInputFile> FilesBelow(string folder) =>
        from path in Directory
            .EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 3 })
            .Order(StringComparer.Ordinal)
        let name = Path.GetRelativePath(folder, path).Replace('\\', '/')
        where !name.Contains('/') || (TableInputFile.At(path).IsTable && !name.StartsWith($"{Before}/", StringComparison.Ordinal))
        select new TableInputFile(name, TableInputFile.At(path).Open);

    public bool Has(string table) => Find(table) is not null;

    public bool HasColumns(string table, params string[] headings) =>
        table == Ballots && _converted is not null
            ? headings.All(heading => _converted.Column(heading) >= 0)
            : Find(table) is { } file && Text(file) is { } text && TableText.HasColumns(text, headings);

    /// <summary>Takes a table as the ballots, instead of the files that it was made from.</summary>
    public void Convert(IEnumerable<TableInputFile> from, TableText ballots)
    {
        _files.RemoveAll(from.Contains);
        _converted = ballots;
    }

    /// <summary>A table as messages name it.</summary>
    public string NameOf(string table) => (table == Ballots ? _converted?.File : null) ?? Find(table)?.Name ?? table;

    /// <summary>The rows of a table; none if there is no such file or it cannot be read.</summary>
    public IEnumerable<TableRow> Rows(string table, string[] needed, params string[] optional)
    {
        var open = _open.GetOrAdd(table, _ =>
            Read(table, needed) is { } text ? Open(text, needed.Union([.. optional, "source", "note"])) : null
        );
        foreach (var row in (open?.Text.Rows ?? []).TakeWhile(_ => !Diagnostics.AreClosed))
        {
            Cancel.ThrowIfCancellationRequested();
            yield return new(open!, row);
        }
    }

    /// <summary>The works that a row names, from this folder's bibliography or another. What is no key stays as it is written.</summary>
    public string SourceIn(TableRow row)
    {
        if (row["source"].Length == 0)
            return "";
        _works ??= (Find(Works) is { } file && Text(file) is { } text ? BibTexReader.Read(Works, text, Diagnostics) : [])
            .Concat(otherWorks)
            .ToLookup(s => s.Key);
        return string.Join("; ", row.List("source").Select(key => _works[key].Select(s => s.Citation()).FirstOrDefault(key)));
    }

    /// <summary>Null if there is no such file or it cannot be read.</summary>
    public Node? Yaml(string name)
    {
        if (Find(name) is not { } file)
            return null;
        using var stream = file.Open();
        var yaml = YamlText.Read(name, InputFile.Read(stream), Diagnostics);
        Lines[name] = yaml.Lines;
        return yaml.Root;
    }

    /// <summary>The rows of a publisher's list, with only the columns that a recount adds to a seat.</summary>
    public Dictionary<PersonRow, TableRow> GroupsAndWeights(PeopleTable list, List<PersonRow> rows)
    {
        var table = TableText.Of(
            NameOf(Members),
            rows[0].Block.Sheet.Text(),
            [.. list.Columns.Select(column => column.Heading)],
            [.. rows.Select(row => (row.Line, row.Cells))]
        );
        var columns = new Dictionary<string, int>
        {
            [KnownColumnRoles.Group] = list.Columns.FindIndex(column =>
                KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Group, column.Heading)
            ),
            [KnownColumnRoles.Weight] = FindWeights(table),
        };
        Lines[table.File] = table.Lines;
        var context = new TableRowContext(table, columns.ToFrozenDictionary(), Diagnostics);
        return rows.ToDictionary(row => row, row => new TableRow(context, (row.Line, row.Cells)));
    }

    protected override string? Decode(TableInputFile file) => !IsCsv(file) && file.Is(Members) ? MembersAsText(file) : base.Decode(file);

    private bool IsCsv(TableInputFile file) =>
        !file.IsNamedAsWorkbook && !IsWorkbook(file) && !file.HasEnding(".json", ".jsonl", ".html", ".htm");

    // The people of another format as CSV, each in their own line.
    private string? MembersAsText(TableInputFile file)
    {
        try
        {
            var list = PeopleTable.Read(
                file,
                heading => KnownColumnRoles.All.FirstOrDefault(role => KnownColumnRoles.IsHeadingOf(role, heading)),
                new(MembersReading.Select(SeatOptions.ReadingOf).Select(said => new TableQuestionChoice(said.Option, said.Value))),
                Cancel
            );
            if (list.LeftOut.Length > 0)
                Notices.Add($"{list.Source}: {list.LeftOut}");
            List<string> lines = [Quoted(list.Columns.Select(column => column.Heading))];
            foreach (var row in list.Rows)
                lines.AddRange([.. Enumerable.Repeat("", Math.Max(0, row.Line - lines.Count - 1)), Quoted(row.Cells)]);
            return string.Join('\n', lines);
        }
        catch (TableException e)
        {
            Diagnostics.Error("APP887", new(file.Name, 1, 1, 1), e.Message, repair: "Save only the members' rows as a file of their own.");
            return null;
        }

        static string Quoted(IEnumerable<string> cells) =>
            string.Join(',', cells.Select(cell => $"\"{cell.Replace("\"", "\"\"").Replace('\n', ' ')}\""));
    }

    private TableInputFile? Find(string table) => _files.FindLast(file => file.Is(table));

    private TableText? Read(string table, string[] needed)
    {
        if (table == Ballots && _converted is not null)
            return _converted;
        if (Find(table) is not { } file || Text(file) is not { } text)
            return null;
        var read =
            table == Members && HasConvertedBallots && needed is [KnownColumnRoles.Name]
                ? ReadMembers(file, text)
                : TableText.Read(file.Name, text, Diagnostics, needed);
        Lines[file.Name] = read?.Lines ?? [.. text.Split('\n')];
        Forget(file);
        return read;
    }

    // A publisher's list has its own headings. Without one for the names, they stand first.
    private TableText? ReadMembers(TableInputFile file, string text)
    {
        if (
            TableText.Read(file.Name, text, Diagnostics, HasColumns(Members, KnownColumnRoles.Name) ? [KnownColumnRoles.Name] : [])
            is not { } list
        )
            return null;
        var headings = list.Headings.ToArray();
        foreach (
            var role in new[] { KnownColumnRoles.Name, KnownColumnRoles.Group, KnownColumnRoles.AppointedBy }.Where(role =>
                list.Column(role) < 0
            )
        )
        {
            var usual = KnownColumnRoles
                .Candidates(role, headings.Select(heading => new BallotColumnValues(heading, 0, _ => "")))
                .FirstOrDefault();
            var at =
                usual is not null ? Array.IndexOf(headings, usual.Heading)
                : role == KnownColumnRoles.Name ? 0
                : -1;
            if (at < 0)
                continue;
            Notices.Add($"In {file.Name}, {role} is \"{headings[at]}\".");
            headings[at] = role;
        }
        return list.Headings.SequenceEqual(headings) ? list : TableText.Of(file.Name, text, [.. headings], list.Rows);
    }

    // In a list that was typed for a recount, "votes" are weights. A publisher may mean those that elected a member.
    private int FindWeights(TableText table)
    {
        var heading = WeightHeading ?? table.Headings.Where(MayHaveWeights).FirstOrDefault("");
        if (heading.Length == 0 || table.Column(heading) < 0)
            return -1;
        var isUnsure = HasConvertedBallots || table.File == NameOf(Ballots);
        if (WeightHeading is null && isUnsure && !KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Weight, heading))
        {
            WeightHeading = heading;
            Diagnostics.Error(
                "APP887",
                new(table.File, table.HeadingLine, 1, 1),
                $"Does \"{heading}\" say how many votes each member has?",
                repair: VoteReadingOptions.ColumnOrNone(KnownColumnRoles.Weight, heading)
            );
        }
        Notices.Add($"In {table.File}, weight is \"{heading}\".");
        return table.Column(heading);

        bool MayHaveWeights(string heading, int at) =>
            (KnownColumnRoles.MayBeOfWeights(heading) || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Weight, heading))
            && table.Rows.Any(row => CellValueParser.Figure(row.Cells[at]) is not null);
    }

    private TableRowContext Open(TableText table, IEnumerable<string> headings)
    {
        var columns = headings.ToDictionary(h => h, table.Column);
        if (columns.GetValueOrDefault(KnownColumnRoles.Weight) < 0 && table != _converted)
            columns[KnownColumnRoles.Weight] = FindWeights(table);
        // A column of this name without any figure is the user's own, such as how much a vote mattered.
        if (
            columns.GetValueOrDefault("weight", -1) is >= 0 and var weight
            && table.Rows.Select(row => row.Cells.ElementAtOrDefault(weight) ?? "") is var cells
            && !cells.Any(cell => cell.Any(char.IsAsciiDigit))
            && cells.Any(cell => cell.Length > 0)
        )
            columns["weight"] = -1;
        if (table.Headings.Where((h, i) => h.Length > 0 && !columns.ContainsValue(i)).ToList() is [_, ..] unused)
            Notices.Add(
                $"Not used in {table.File}: {string.Join(", ", unused)}. The columns that count are {string.Join(", ", columns.Keys)}."
            );
        return new(table, columns.ToFrozenDictionary(), Diagnostics);
    }
}
