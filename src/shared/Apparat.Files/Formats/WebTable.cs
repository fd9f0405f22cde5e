namespace Apparat.Files;

/// <summary>A table of a web page while it is read.</summary>
/// <param name="heading">The last one above it, if there is one.</param>
/// <param name="linesAbove">How many lines of text the page has before it.</param>
internal sealed class WebTable(string? heading, int linesAbove)
{
    /// <summary>The rows of a cell that reaches to the end of its group of rows.</summary>
    public const int ToTheEnd = 1 << 24;

    private const int MostLinesOfACell = 2;

    private readonly List<(CellWords Words, bool IsHeading, int Rows, int Columns)> _row = [];
    private readonly HashSet<CellWords> _ticked = [];
    private long _rowWidth;
    private long _width;
    private bool _isRowOpen;
    private bool _followsHeadings;

    public string? Heading => heading;

    public int LinesAbove => linesAbove;

    public SheetBuilder Sheet { get; } = new();

    /// <summary>How many places it has so far, filled or not.</summary>
    public long Cells => Sheet.Line * Math.Max(_width, _rowWidth);

    /// <summary>Whether it is too small to be a list.</summary>
    public bool IsLayout => Sheet.Rows.Count <= 1 || (Sheet.Rows.Count <= MostLinesOfACell && _width == 1);

    /// <param name="line">Its line in the file, if that is known.</param>
    public void StartRow(int? line)
    {
        _isRowOpen = true;
        if (line > Sheet.Line)
            Sheet.EndRow(line.Value - Sheet.Line);
    }

    /// <summary>A ticked box is the present cell's text if it has no other.</summary>
    public void Tick()
    {
        if (_row is [.., var cell])
            _ticked.Add(cell.Words);
    }

    public void EndGroup()
    {
        EndRow();
        Sheet.EndSpansBeyond(ToTheEnd);
    }

    /// <summary>Moves the words of a table that only lays out the present cell into that cell.</summary>
    public void TakeWordsOf(WebTable inner)
    {
        foreach (var (line, cells) in inner.Sheet.Rows)
        {
            foreach (var (column, text) in cells.Index())
                Write($"{text} ", inner.Sheet.Look.CrossedOut.Contains((line, column)));
            Write("\n", isStruck: false);
        }
        inner.Sheet.Rows.Clear();
    }

    public void StartCell(bool isHeading, int rows, int columns)
    {
        _row.Add((new(), isHeading, rows, columns));
        _rowWidth += columns;
    }

    public void Write(string text, bool isStruck)
    {
        if (_row.Count > 0)
            _row[^1].Words.Write(text, isStruck);
    }

    public void EndRow()
    {
        if (!_isRowOpen && _row.Count == 0)
            return;
        _isRowOpen = false;
        var (areHeadings, before) = (_row.Count > 1 && _row.TrueForAll(cell => cell.IsHeading), Sheet.Rows.Count);
        var continuesHeadings = false;
        foreach (var (written, _, rows, columns) in _row)
        {
            for (; Sheet.IsCovered; Sheet.Skip(1))
                continuesHeadings = areHeadings && _followsHeadings;
            if (columns > 1)
                Sheet.Look.MergedAcross.Add((Sheet.Line, Sheet.Column));
            var (text, isCrossedOut) = written.Read();
            if (isCrossedOut)
                Sheet.Look.CrossedOut.Add((Sheet.Line, Sheet.Column));
            if (_ticked.Remove(written) && text.Length == 0)
                text = "✓";
            // "Appointed" may stand over "by" and "on", which say nothing alone.
            if (areHeadings && _followsHeadings && text.ToLowerInvariant() is "by" or "on" or "date")
                text = $"{Sheet.Rows[^1].Cells.ElementAtOrDefault(Sheet.Column)} {text}";
            // One heading may stand over a portrait and a name.
            for (var i = 0; i < columns; i++)
                Sheet.Add(i == 0 || areHeadings ? text : "", rows);
        }
        (_width, _rowWidth) = (Math.Max(_width, Sheet.Column), 0);
        _row.Clear();
        Sheet.EndRow();
        _followsHeadings = areHeadings && Sheet.Rows.Count > before;
        // The lower of two rows of headings has those that span both, so it is enough.
        if (continuesHeadings && _followsHeadings)
            Sheet.Rows.RemoveAt(before - 1);
    }
}
