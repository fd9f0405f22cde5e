using System.Globalization;

namespace Apparat;

/// <summary>
/// An experimental design, one setting (point) per row: each heading names a parameter or a provision, each row gives values as
/// <c>--set</c> takes them; an empty cell leaves the scenario as it stands.
/// </summary>
/// <param name="Text">The table as it was given.</param>
/// <param name="Headings">What is set.</param>
/// <param name="Points">The values, a row a point.</param>
public sealed record Design(string Text, ImmutableArray<string> Headings, ImmutableArray<ImmutableArray<string>> Points)
{
    /// <summary>Its name in a result folder.</summary>
    public const string FileName = "design.csv";

    /// <summary>Reads a design.</summary>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    /// <exception cref="ResultException">It is no table, or an empty one.</exception>
    public static Design Read(string file) => Read(file, null);

    /// <summary>Reads a stored design whose number of points is known. In older folders an empty row counts as a point.</summary>
    internal static Design Read(string file, int? known)
    {
        if (!File.Exists(file))
            throw new FileNotFoundException($"There is no design at {file}.", file);
        var diagnostics = new Diagnostics();
        var name = Path.GetFileName(file);
        var text = TextFile.Read(name, InputFile.Read(file), diagnostics);
        if (text is not null && string.IsNullOrWhiteSpace(text))
            throw Empty(file);
        var table = text is null ? null : TableText.Read(name, text, diagnostics);
        if (table is not null && table.Headings.Any(h => h.Length == 0))
            throw new ResultException(
                $"{file}: each column needs a different heading that names a parameter or a clause, such as kappa or C6.",
                damaged: true
            );
        ImmutableArray<(int Line, string[] Cells)> rows = table?.Rows ?? [];
        if (table is not null && known is { } count && count != rows.Length)
            rows = [.. rows.Concat(table.EmptyRows).OrderBy(r => r.Line)];
        else if (table is { EmptyRows: [var empty, ..] } && rows is [.., var last] && empty.Line < last.Line)
            ReadingChoices.Current.Tell(
                new(name, empty.Line, 1, 1),
                $"Line {empty.Line.ToString(CultureInfo.InvariantCulture)} has no values. To simulate the scenario unchanged, write \"on\" under a clause."
            );
        ImmutableArray<ImmutableArray<string>> points =
        [
            .. rows.Select(r => Enumerable.Range(0, r.Cells.Length).Select(c => table!.Number(r, c, diagnostics) ?? "").ToImmutableArray()),
        ];
        if (diagnostics.HasErrors)
            throw ScenarioException.Of(diagnostics.All, name, table?.Lines);
        if (known is null && table is not null)
            TellOfEmptyCells(name, table);
        return points.IsEmpty ? throw Empty(file) : new(text!, table!.Headings, points) { Lines = [.. rows.Select(r => r.Line)] };
    }

    /// <summary>The lines of the points in the table, for messages.</summary>
    internal ImmutableArray<int> Lines { get; init; } = [];

    // An empty cell may be meant as "the same as above", or as 0. It is neither.
    private static void TellOfEmptyCells(string name, TableText table)
    {
        foreach (var (column, heading) in table.Headings.Index())
        {
            var lines = table.Rows.Where(r => string.IsNullOrWhiteSpace(r.Cells[column])).Select(r => r.Line).ToList();
            if (lines.Count == 0)
                continue;
            var where = lines.Count == 1 ? Invariant($"line {lines[0]}") : Invariant($"{lines.Count} lines, first in line {lines[0]}");
            ReadingChoices.Current.Tell(
                new(name, lines[0], 1, 1),
                $"\"{heading}\" is empty in {where}. An empty cell keeps what the scenario says."
            );
        }
    }

    private static ResultException Empty(string file) =>
        new($"{file} has no rows. Write a line of headings, then one line for each setting to try.", damaged: true);

    /// <summary>The change that makes the version of a point.</summary>
    /// <exception cref="ScenarioException">A value cannot be read; its diagnostics name the row.</exception>
    internal Amendment? Change(RunOrder order, int point)
    {
        var settings = Enumerable
            .Range(0, Headings.Length)
            .Where(c => Points[point][c] is { Length: > 0 } and not "on" && !IsRemark(order.Source.Scenario, c))
            .Select(c => $"{Headings[c]}={Points[point][c]}");
        try
        {
            return ScenarioFile.Change(order.Source.Scenario, order.With, order.Set.Concat(settings));
        }
        catch (ScenarioException e)
        {
            var where = new SourceSpan(FileName, Lines.IsEmpty ? point + 2 : Lines[point], 1, 1);
            throw ScenarioException.Of(e.Result.Diagnostics.Select(d => d with { Span = where }), FileName, Text.Split('\n'));
        }
    }

    // A column of words under a heading that the scenario does not know sets nothing.
    private bool IsRemark(Scenario scenario, int column) =>
        !scenario
            .Parameters.Select(p => p.Name)
            .Concat(scenario.Charter.Provisions.Select(p => p.Name))
            .Contains(Headings[column], StringComparer.OrdinalIgnoreCase)
        && Points.All(p => p[column] is not ("on" or "off") && !DistributionText.TryParse(p[column], out _, out _));
}
