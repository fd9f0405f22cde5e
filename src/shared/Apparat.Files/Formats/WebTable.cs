using System.Text;

namespace Apparat.Files.Tables;

/// <summary>A table of a web page while it is read.</summary>
internal sealed class WebTable
{
    private readonly List<(StringBuilder Text, bool IsHeading, int Rows, int Columns)> _row = [];
    private readonly HashSet<StringBuilder> _crossedOut = [];
    private long _rowWidth;
    private long _width;
    private bool _isRowOpen;
    private bool _followsHeadings;

    public SheetBuilder Sheet { get; } = new();

    /// <summary>How many places it has so far, filled or not.</summary>
    public long Cells => Sheet.Line * Math.Max(_width, _rowWidth);

    public void StartRow() => _isRowOpen = true;

    /// <summary>Marks the present cell, if the crossing out begins with its text.</summary>
    public void CrossOut()
    {
        if (_row is [.., var cell] && cell.Text.Length == 0)
            _crossedOut.Add(cell.Text);
    }

    public void StartCell(bool isHeading, int rows, int columns)
    {
        _row.Add((new(), isHeading, rows, columns));
        _rowWidth += columns;
    }

    public void Write(string text)
    {
        if (_row.Count > 0)
            _row[^1].Text.Append(text);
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
            if (_crossedOut.Remove(written))
                Sheet.Look.CrossedOut.Add((Sheet.Line, Sheet.Column));
            // One heading may stand over a portrait and a name.
            var text = CellText.Of(written.ToString());
            // "Appointed" may stand over "by" and "on", which say nothing alone.
            if (areHeadings && _followsHeadings && text.ToLowerInvariant() is "by" or "on" or "date")
                text = $"{Sheet.Rows[^1].Cells.ElementAtOrDefault(Sheet.Column)} {text}";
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
