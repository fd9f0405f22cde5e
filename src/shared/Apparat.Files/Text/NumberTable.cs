using System.Globalization;
using System.Text;

namespace Apparat.Files;

/// <summary>A large table that is read as columns of numbers. Yes and no count as 1 and 0, and 30% as 0.3.</summary>
internal sealed class NumberTable
{
    /// <summary>The largest file that is read.</summary>
    public const int MostBytes = 128 << 20;

    private readonly double[][]? _plain;
    private readonly TableText? _text;

    private NumberTable(string[] headings, double[][] columns) => (Headings, _plain) = (headings, columns);

    private NumberTable(TableText text) => (Headings, _text) = (text.Headings, text);

    /// <summary>The names of the columns.</summary>
    public IReadOnlyList<string> Headings { get; }

    /// <summary>Reads a table; null, with a diagnostic, if it is none.</summary>
    public static NumberTable? Read(string file, ReadOnlySpan<byte> bytes, Diagnostics diagnostics)
    {
        if (bytes.Length > MostBytes)
        {
            diagnostics.Error(
                "APP101",
                new(file, 1, 1, 1),
                $"This table is larger than {MostBytes >> 20} MB, the most that Apparat reads.",
                repair: "Keep fewer rows or columns."
            );
            return null;
        }
        if (Plain(bytes) is { } plain)
            return plain;
        if (
            TextFile.OfAnySize(file, bytes.ToArray(), diagnostics) is not { } text
            || TableText.Read(file, text, diagnostics) is not { } table
        )
            return null;
        if (table.Rows is [.., var last] && PlainText.Keyword(last.Cells[0]) is "total" or "sum" or "mean" or "average")
        {
            diagnostics.Error("APP662", table.Place(last, 0), "This row sums up the others.", repair: "Delete it.");
            return null;
        }
        if (table.Headings.Length > 1 && !table.Headings.All(NumberText.IsNumber))
            return new(table);
        diagnostics.Error(
            "APP131",
            new(file, table.HeadingLine, 1, 1),
            "This table needs a row of headings and at least two columns.",
            "commas, semicolons or tabs between the cells"
        );
        return null;
    }

    /// <summary>The line of the file in which a row stands.</summary>
    public int LineOf(int row) => _text?.Rows[row].Line ?? row + 2;

    /// <summary>Whether a column has any number at all, and is not one of names or remarks.</summary>
    public bool HasNumbers(int column) =>
        _text?.Rows.Any(r => NumberText.IsNumber(r.Cells[column]) || CellValueParser.YesOrNo(r.Cells[column]) is not null) ?? true;

    /// <summary>The numbers of a column; null, with a diagnostic about the first cell that is none.</summary>
    public double[]? Numbers(int column, Diagnostics diagnostics)
    {
        if (_text is null)
            return _plain![column];
        var numbers = new double[_text.Rows.Length];
        foreach (var (i, row) in _text.Rows.Index())
        {
            if (_text.Number(row, column, diagnostics) is not { } cell)
                return null;
            if ((CellValueParser.Number(cell) ?? CellValueParser.YesOrNo(cell)) is not { } number)
            {
                var found = cell.Length == 0 ? "an empty cell" : $"\"{cell}\"";
                diagnostics.Error(
                    "APP660",
                    new(_text.File, row.Line, 1, 1),
                    $"The column {Headings[column]} has {found} in this row.",
                    "a number, or yes or no",
                    "Correct the cell, or delete the row."
                );
                return null;
            }
            numbers[i] = number;
        }
        return numbers;
    }

    // What programs write (headings, then only numbers and commas) is read straight from the bytes, many times faster. Null for all else.
    private static NumberTable? Plain(ReadOnlySpan<byte> bytes)
    {
        bytes = bytes.TrimEnd("\r\n"u8);
        var first = bytes[..Math.Max(0, bytes.IndexOf((byte)'\n'))];
        var headings = Encoding.ASCII.GetString(first).Replace("\"", "").Split(',', StringSplitOptions.TrimEntries);
        var rows = bytes.Count((byte)'\n');
        if (
            !Ascii.IsValid(first)
            || headings.Length < 2
            || (long)rows * headings.Length > bytes.Length
            || !Array.TrueForAll(headings, h => h.Length == 0 || char.IsLetter(h[0]))
            || new HashSet<string>(headings, StringComparer.OrdinalIgnoreCase).Count < headings.Length
        )
            return null;
        var columns = Array.ConvertAll(headings, _ => new double[rows]);
        var rest = bytes[first.Length..];
        for (var row = 0; row < rows; row++)
        {
            for (var c = 0; c < columns.Length; c++)
            {
                if (rest.IsEmpty || rest[0] != (c == 0 ? '\n' : ','))
                    return null;
                var end = rest[1..].IndexOfAny((byte)',', (byte)'\n') is >= 0 and var next ? next + 1 : rest.Length;
                if (
                    !double.TryParse(rest[1..end], NumberStyles.Float, NumberFormatInfo.InvariantInfo, out columns[c][row])
                    || !double.IsFinite(columns[c][row])
                )
                    return null;
                rest = rest[end..];
            }
        }
        return rest.IsEmpty ? new(headings, columns) : null;
    }
}
