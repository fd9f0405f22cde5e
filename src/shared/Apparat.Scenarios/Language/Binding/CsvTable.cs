namespace Apparat.Scenarios;

/// <summary>A table beside the scenario, its cells as nodes with their places.</summary>
internal sealed class CsvTable
{
    private readonly TableText _table;
    private readonly YamlText _file;

    private CsvTable(TableText table) => (_table, _file) = (table, YamlText.Plain(table.File));

    public string File => _table.File;

    public ImmutableArray<string> Headings => _table.Headings;

    public ImmutableArray<(int Line, string[] Cells)> Rows => _table.Rows;

    /// <summary>Reads a file named in the scenario; null, with a diagnostic, if it cannot be read or lacks a heading.</summary>
    public static CsvTable? Read(BindingContext context, Node? name, params string[] needed)
    {
        if (context.Text(name, "A file name") is not { } file)
            return null;
        if (context.Open(file) is not { } bytes)
        {
            context.Diagnostics.Error("APP130", name!.Span, $"There is no file \"{file}\" in the folder of {name.Span.File}.");
            return null;
        }
        if (TextFile.Read(file, bytes, context.Diagnostics) is not { } text)
            return null;
        context.Lines[file] = [.. text.Split('\n')];
        return TableText.Read(file, text, context.Diagnostics, needed) is { } table ? new(table) : null;
    }

    /// <summary>The headings that are none of those given.</summary>
    public IEnumerable<string> Except(IEnumerable<string> known)
    {
        var keys = known.Select(TableText.KeyOf).ToHashSet();
        return Headings.Where(h => h.Length > 0 && !keys.Contains(TableText.KeyOf(h)));
    }

    /// <summary>The place of a heading.</summary>
    public SourceSpan Heading(string heading) =>
        new(
            File,
            _table.HeadingLine,
            Math.Max(1, _table.Lines[_table.HeadingLine - 1].IndexOf(heading, StringComparison.Ordinal) + 1),
            heading.Length
        );

    /// <summary>The text of a cell; null if it is empty or there is no such column.</summary>
    public string? Text(string[] cells, string heading) =>
        _table.Column(heading) is var i and >= 0 && cells[i].Length > 0 ? cells[i] : null;

    /// <summary>The first rows of the table; a diagnostic if it has more than can be held apart.</summary>
    public ImmutableArray<(int Line, string[] Cells)> First(BindingContext context, int most, string what) =>
        context.AtMost(Rows, most, what, r => new SourceSpan(File, r.Line, 1, 1));

    /// <summary>The citation of a row: its columns <c>source</c>, <c>known</c>, <c>coder</c> and <c>basis</c>, those it has.</summary>
    public Citation Citation((int Line, string[] Cells) row, BindingContext context)
    {
        var basis = Cell(row, "basis", context);
        if (basis is not null && PlainText.Keyword(basis.Text) is not ("record" or "interpretation"))
            context.Diagnostics.Error(
                "APP123",
                basis.Span,
                $"The basis cannot be \"{basis.Text}\".",
                "record (read off a document) or interpretation (a later judgement)"
            );
        return new(
            Cell(row, "source", context) is { } keys ? context.Keys(keys, keys.Text, 0) : [],
            context.Date(Cell(row, "known", context), "The day from which it was known"),
            Cell(row, "coder", context)?.Text,
            basis is not null && PlainText.Keyword(basis.Text) == "interpretation"
        );
    }

    /// <summary>A cell as a node, so that everything that reads scalars reads tables too; null if it is empty.</summary>
    public Node? Cell((int Line, string[] Cells) row, string heading, BindingContext context)
    {
        var i = _table.Column(heading);
        if (i < 0 || row.Cells[i].Length == 0)
            return null;
        var line = context.Lines[File][Math.Min(row.Line, context.Lines[File].Length) - 1];
        return new Node
        {
            Kind = NodeKind.Text,
            File = _file,
            Line = row.Line,
            Column = TableText.StartOf(line, row.Cells, i),
            Text = row.Cells[i],
            Format = _table.Format(i),
        };
    }
}
