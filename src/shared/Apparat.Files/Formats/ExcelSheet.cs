using System.Globalization;

namespace Apparat.Files;

/// <summary>Collects the cells of a sheet of either format of Excel. Lines count from 1, and columns from 0.</summary>
internal sealed class ExcelSheet(string name, SheetFormatting look)
{
    private readonly SortedDictionary<int, List<string>> _rows = [];
    private readonly List<(int Line, int Column, int LastLine)> _merged = [];
    private readonly Dictionary<(object, bool), string> _texts = [];

    public SheetFormatting Look => look;

    /// <summary>Takes a text, a number, a date or the like, with the code of its format.</summary>
    public void Put(int line, int column, object value, string format)
    {
        if (value is DateTime { Day: 1 } && format.Length > 0 && !format.Contains('d', StringComparison.OrdinalIgnoreCase))
            look.Months.Add((line, column));
        var cell = (Value: value, IsPercent: format.Contains('%'));
        var text = _texts.GetValueOrDefault(cell) ?? (_texts[cell] = Shown(value, cell.IsPercent));
        if (text.Length == 0)
            return;
        var cells = _rows.GetValueOrDefault(line) ?? (_rows[line] = []);
        cells.AddRange(Enumerable.Repeat("", Math.Max(0, column + 1 - cells.Count)));
        cells[column] = text;
    }

    public void Merge(int line, int column, int lastLine, int lastColumn)
    {
        _merged.Add((line, column, lastLine));
        if (lastColumn > column)
            look.MergedAcross.Add((line, column));
    }

    public RawSheet ToSheet(TableInputFile file)
    {
        var rows = new List<(int Line, string[] Cells)>();
        var (starts, open) = (_merged.ToLookup(range => range.Line), new List<(int Line, int Column, int LastLine)>());
        foreach (var (line, filled) in _rows)
        {
            string[] cells = [.. filled, .. Enumerable.Repeat("", look.Width - filled.Count)];
            // A cell that is merged downwards, such as the date of several ballots, holds for each of its rows.
            open.RemoveAll(range => range.LastLine < line || range.Column >= cells.Length);
            foreach (var range in open)
            {
                cells[range.Column] = rows[^1].Cells[range.Column];
                look.MergedFrom[(line, range.Column)] = range.Line;
            }
            open.AddRange(starts[line]);
            rows.Add((line, cells));
        }
        look.HiddenLines.IntersectWith(_rows.Keys);
        return RawSheet.Of(file, name, rows) with { Look = look };
    }

    private static string Shown(object value, bool isPercent) =>
        value switch
        {
            DateTime time => time.ToString(
                time.TimeOfDay == TimeSpan.Zero ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss",
                CultureInfo.InvariantCulture
            ),
            double number => isPercent ? Invariant($"{100 * number:G14}%") : Invariant($"{number:G15}"),
            _ => CellText.Of(Invariant($"{value}")),
        };
}
