using System.Globalization;

namespace Apparat.Files;

/// <summary>Collects the cells of a table in which one may span several rows or columns.</summary>
internal sealed class SheetBuilder
{
    private const int LongestSpan = 1 << 25;

    private readonly Dictionary<int, (string Text, int FirstLine, int LastLine)> _spans = [];
    private readonly List<string> _cells = [];

    public string Name { get; set; } = "";

    public List<(int Line, string[] Cells)> Rows { get; } = [];

    public SheetFormatting Look { get; } = new();

    public int Line { get; private set; } = 1;

    /// <summary>Where the next cell goes.</summary>
    public int Column { get; private set; }

    /// <summary>Whether a cell from a row above reaches into that place.</summary>
    public bool IsCovered => _spans.GetValueOrDefault(Column).LastLine >= Line;

    /// <summary>The number in an attribute that counts rows or columns; 1 if it has none.</summary>
    public static int Times(string? attribute) =>
        long.TryParse(attribute, CultureInfo.InvariantCulture, out var times) ? (int)Math.Clamp(times, 1, LongestSpan) : 1;

    public void Add(string text, int rows)
    {
        if (rows > 1)
            _spans[Column] = (text, Line, Line + rows - 1);
        Put(Column++, text);
    }

    /// <summary>Ends the cells that were given at least so many rows.</summary>
    public void EndSpansBeyond(int rows)
    {
        foreach (var (column, _) in _spans.Where(span => span.Value.LastLine - span.Value.FirstLine + 1 >= rows).ToList())
            _spans.Remove(column);
    }

    public void Skip(int columns) => Column = Math.Min(Column + columns, LongestSpan);

    /// <summary>A cell that is merged downwards holds for each of its rows. An empty row is only counted.</summary>
    public void EndRow(int times = 1)
    {
        if (_cells.Count > 0)
        {
            foreach (var (column, span) in _spans.Where(span => span.Value.FirstLine < Line && Line <= span.Value.LastLine))
            {
                Put(column, span.Text);
                Look.MergedFrom[(Line, column)] = span.FirstLine;
            }
            Rows.AddRange(Enumerable.Range(Line, times).Select(line => (line, _cells.ToArray())));
        }
        (Line, Column) = (Math.Min(Line + times, LongestSpan), 0);
        _cells.Clear();
    }

    public RawSheet ToSheet(TableInputFile file) => RawSheet.Of(file, Name, Rows) with { Look = Look };

    private void Put(int column, string text)
    {
        if (text.Length == 0)
            return;
        while (_cells.Count <= column)
            _cells.Add("");
        _cells[column] = text;
        Look.Width = Math.Max(Look.Width, _cells.Count);
    }
}
