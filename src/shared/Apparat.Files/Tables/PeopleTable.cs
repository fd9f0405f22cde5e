using System.Globalization;

namespace Apparat.Files;

/// <summary>
/// A list of people as somebody keeps it. Every row, sheet and deciding column is used, left out with a reason, or asked about
/// in a <see cref="TableException"/>. <see cref="Account"/> says which.
/// </summary>
internal sealed class PeopleTable
{
    private const int MostColumnsNamed = 8;
    private const int CellsSampled = 200;
    private const string UnreadStrikes =
        "The page crosses out words in a way that Apparat cannot follow. Check that no crossed-out name was counted.";

    private readonly List<TableBlock> _blocks;
    private readonly TableOmissions _account;
    private readonly HashSet<PeopleColumn> _used = [];
    private readonly List<DateNumberFormatDetector> _formats;
    private readonly Diagnostics _diagnostics = new();

    public PeopleTable(
        List<TableBlock> blocks,
        List<PeopleColumn> columns,
        List<PersonRow> rows,
        TableReadingOptions choices,
        TableOmissions account
    )
    {
        (_blocks, Columns, Rows, Choices, _account) = (blocks, columns, rows, choices, account);
        ImmutableArray<string> readings =
        [
            .. choices.Readings,
            .. ReadingChoices.SaidIn(blocks[0].Sheet.Rows.Select(row => string.Join(',', row.Cells))),
        ];
        _formats = columns.ConvertAll(column => new DateNumberFormatDetector(
            $"the column {column.Heading}",
            readings,
            () => rows.Select(row => (row[column], row.Line)),
            () => _formats!,
            blocks[0].Sheet.HasSemicolons
        ));
        foreach (var (role, heading) in choices.Columns.Where(chosen => chosen.Value.Length > 0 && Candidates(chosen.Key) is []))
            throw AskForColumn(role, $"There is no column \"{heading}\".", columns);
        foreach (var column in NameColumns)
            Use(column);
    }

    public List<PeopleColumn> Columns { get; }

    public List<PersonRow> Rows { get; }

    /// <summary>The lines above the headings, and the last of those below that are no people. They may explain marks.</summary>
    public List<string> Remarks { get; init; } = [];

    public TableReadingOptions Choices { get; }

    /// <summary>Those that are read.</summary>
    public IEnumerable<RawSheet> Sheets => _blocks.Select(block => block.Sheet).Distinct();

    public IEnumerable<PeopleColumn> NameColumns =>
        _blocks.SelectMany(block => block.Places.Where(place => block.Names.Contains(place.Value))).Select(place => Columns[place.Key]);

    public IEnumerable<PeopleColumn> Unused => Columns.Except(_used);

    /// <summary>The file, with the sheets that are read.</summary>
    public string Source =>
        _blocks.Select(block => block.Sheet.Name).Distinct().ToList() is [_, _, ..] sheets
            ? $"{_blocks[0].Sheet.File.Name}, sheets {TableOmissions.Some(sheets.Select(TableOmissions.Quote), MostColumnsNamed)}"
            : _blocks[0].Sheet.Said;

    /// <inheritdoc cref="TableOmissions.LeftOut"/>
    public string LeftOut => _account.LeftOut;

    /// <inheritdoc cref="TableOmissions.LessLikelySheets"/>
    public List<string> LessLikelySheets => _account.LessLikelySheets;

    /// <summary>The line that stands beside a verdict.</summary>
    public string Account => TableOmissions.Join(WhatWasRead, OnOddRows, OnUnusedColumns);

    public string WhatWasRead =>
        $"Read {Writing.Count(Rows.Count, "row")} of {Source}, by {Writing.List(Columns.Where(_used.Contains).Select(Describe))}.";

    /// <summary>Whether <see cref="OnOddRows"/> tells of more than titles and sums beside the list.</summary>
    public bool HasOddRows =>
        _account.HasRowsOrSheets
        || Choices.Corrections.Count > 0
        || Rows.Exists(row => row.IsHidden)
        || Sheets.Any(sheet => sheet.HasUnreadStrikes);

    /// <summary>The rows and sheets that were left out, and the hidden rows that were not.</summary>
    public string OnOddRows =>
        TableOmissions.Join(
            TableOmissions.Sentence("Corrected by you", TableOmissions.Some(Choices.Corrections.Select(cell => cell.Address).Distinct())),
            Sheets.Any(sheet => sheet.HasUnreadStrikes) ? UnreadStrikes : "",
            TableOmissions.Sentence("Counted although hidden", TableOmissions.Name(Rows.Where(row => row.IsHidden))),
            LeftOut
        );

    public string OnUnusedColumns =>
        TableOmissions.Sentence(
            "Not used",
            TableOmissions.Some(Unused.OrderBy(column => column.Role is null).Select(Describe), MostColumnsNamed)
        );

    /// <param name="file">A workbook, or text with any separator.</param>
    /// <param name="roleOf">What the column under a heading is for; null if it is not known. Names have their <see cref="NameRoles"/>.</param>
    /// <param name="choices">The answers to earlier questions.</param>
    /// <param name="sheetsOfAPage">Finds the lists in a page of text, and gives null for any other file.</param>
    public static PeopleTable Read(
        TableInputFile file,
        Func<string, string?> roleOf,
        TableReadingOptions choices,
        CancellationToken cancel,
        Func<TableLoader, List<RawSheet>?>? sheetsOfAPage = null
    ) => new PeopleTableReader(roleOf, choices, cancel).Read(file, sheetsOfAPage);

    /// <summary>Whether the user means this heading. "Online + In person" means two.</summary>
    public static bool IsChosen(string heading, string chosen) =>
        heading == chosen
        || (ColumnHeading.KeyOf(heading) is [_, ..] key && chosen.Split(" + ").Any(part => ColumnHeading.KeyOf(part) == key));

    public static void ThrowFirstError(Diagnostics diagnostics)
    {
        if (diagnostics.All.FirstOrDefault(one => one.Severity == Severity.Error) is { } error)
            throw new TableException($"{error.Span.File}, line {error.Span.Line}: {error.Message} {error.Repair}".TrimEnd());
    }

    /// <summary>The user's choice for a role, or else all whose headings fit. A hidden column gives way to a visible one.</summary>
    public List<PeopleColumn> Candidates(string role)
    {
        var all = Choices.Columns.TryGetValue(role, out var chosen)
            ? Columns.FindAll(column => IsChosen(column.Heading, chosen) || IsChosen(ByLetter(column), chosen))
            : Columns.FindAll(column => column.Role == role);
        return all.FindAll(column => !column.IsHidden) is [_, ..] visible ? visible : all;
    }

    /// <summary>What a column says, each text once.</summary>
    public IEnumerable<string> Values(PeopleColumn column) => Filled(column).Distinct();

    public bool IsFilled(PeopleColumn column) => Filled(column).Any();

    /// <summary>Whether most of the first cells that say anything pass a test.</summary>
    public bool IsMostly(PeopleColumn column, Func<string, bool> passes) =>
        Filled(column).Take(CellsSampled).CountBy(cell => cell).Sum(cell => passes(cell.Key) ? cell.Value : -cell.Value) > 0;

    /// <summary>Uses the column for a role, and asks if several differ. The purpose goes on from "Which column".</summary>
    public PeopleColumn? Take(string role, string purpose)
    {
        var all = Candidates(role);
        var filled = all.FindAll(IsFilled);
        if (filled.Skip(1).Any(other => Rows.Exists(row => row[other] != row[filled[0]])))
            throw AskForColumn(role, $"Which column {purpose}?", filled);
        return Use(filled.Concat(all).FirstOrDefault());
    }

    /// <summary>Enters a column in the account, and refuses one in which a formula has failed.</summary>
    public PeopleColumn? Use(PeopleColumn? column)
    {
        if (column is null || !_used.Add(column))
            return column;
        if (Rows.Find(row => CellError.Is(row[column]) && Choices.MeaningOf(row[column]) is null) is { } broken)
            throw new TableException(
                $"{DescribeError(broken, column)} {CellError.Repair} Or do without such rows.",
                new TableQuestionChoice(
                    TableReadingOptions.LeaveOut,
                    TableReadingOptions.Spell(Rows.Where(row => CellError.Is(row[column]))),
                    "Leave out these rows"
                )
            );
        return column;
    }

    public static string DescribeError(PersonRow row, PeopleColumn column) =>
        $"{row.Place}: the cell {row.AddressOf(column)} under \"{column.Heading}\" has {CellError.Describe(row[column])}.";

    public TableException AskForColumn(
        string role,
        string question,
        IEnumerable<PeopleColumn> columns,
        params TableQuestionChoice[] others
    ) =>
        new(
            $"{Source}: {question}",
            [
                .. columns.Select(NameOf).Select(name => new TableQuestionChoice(TableReadingOptions.Column, $"{role}={name}", name)),
                .. others,
            ]
        );

    /// <summary>Its heading, or its letter if another column has the same heading.</summary>
    public string NameOf(PeopleColumn column) =>
        Columns.Count(other => IsChosen(other.Heading, column.Heading)) > 1 ? ByLetter(column) : column.Heading;

    public void LeaveOut(IEnumerable<PersonRow> rows, string reason)
    {
        var gone = rows.ToHashSet();
        foreach (var row in Rows.Where(gone.Contains))
            _account.LeaveOut(row, reason);
        Rows.RemoveAll(gone.Contains);
    }

    /// <summary>Null if the cell has none. A sign of percent makes no difference.</summary>
    public decimal? Number(PersonRow row, PeopleColumn column, bool isWhole = false)
    {
        var text = _formats[column.Index].Number(row[column], SpanOf(row), _diagnostics, isWhole)
            ?? throw AskForReading(
                row,
                row[column],
                (ReadingChoices.DecimalPoint, "A point comes before the decimals"),
                (ReadingChoices.DecimalComma, "A comma comes before the decimals")
            );
        return decimal.TryParse(text.TrimEnd('%', ' '), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    /// <summary>The day in a text from a cell. The whole column shows whether the day or the month comes first.</summary>
    public DateOnly Day(PersonRow row, PeopleColumn column, string text)
    {
        if (DateText.Read(text) is null)
            throw new TableException($"{row.Place}: \"{text}\" under \"{column.Heading}\" is not a date. Write it like 2027-06-30.");
        return _formats[column.Index].Day(text, SpanOf(row), _diagnostics)
            ?? throw AskForReading(
                row,
                text,
                (ReadingChoices.DayFirst, "The day comes first"),
                (ReadingChoices.MonthFirst, "The month comes first")
            );
    }

    private static TableException AskForReading(PersonRow row, string text, params (string Name, string Label)[] readings) =>
        new(
            $"{row.Place}: \"{text}\" can be read in two ways, and nothing in the list shows which.",
            [.. readings.Select(one => new TableQuestionChoice(TableReadingOptions.ReadAs, one.Name, one.Label))]
        )
        {
            Row = row,
        };

    public static SourceSpan SpanOf(PersonRow row) => new(row.Block.Sheet.File.Name, row.Line, 1, 1);

    private static string Describe(PeopleColumn column) => $"{TableOmissions.Quote(column.Heading)}{(column.IsHidden ? " (hidden)" : "")}";

    private IEnumerable<string> Filled(PeopleColumn column) => Rows.Select(row => row[column]).Where(cell => cell.Length > 0);

    private string ByLetter(PeopleColumn column) =>
        ColumnHeading.Named("", _blocks.First(block => block.Places.ContainsKey(column.Index)).Places[column.Index]);
}
