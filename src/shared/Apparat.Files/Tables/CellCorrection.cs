using System.Globalization;

namespace Apparat.Files;

/// <summary>A text that the user puts in place of a cell's. The file stays as it is.</summary>
internal sealed record CellCorrection(string Sheet, string Letters, int Line, string Text)
{
    public string Address => $"{(Sheet.Length > 0 ? $"{Sheet}:" : "")}{Letters}{Line}";

    /// <summary>The address is "B7", or "Altos:B7" in a workbook.</summary>
    public static CellCorrection At(string address, string text)
    {
        var colon = address.LastIndexOf(':');
        var letters = string.Concat(address.Skip(colon + 1).TakeWhile(char.IsAsciiLetter));
        return int.TryParse(address.AsSpan(colon + 1 + letters.Length), CultureInfo.InvariantCulture, out var line)
            ? new(address[..Math.Max(0, colon)], letters.ToUpperInvariant(), line, CellText.Of(text))
            : throw new TableException($"Name a cell by its column and line, such as B7, not \"{address}\".");
    }

    /// <summary>A list that stands aside in the text of a page is meant only if the address or the chosen tabs name it.</summary>
    public void ApplyTo(List<RawSheet> sheets, List<string> tabs)
    {
        if (sheets.FindAll(one => one.Rows.Count > 0 && (Sheet.Length > 0 ? one.Name == Sheet : MayCount(one))) is not [var sheet])
            throw new TableException($"Which sheet has the cell {Address}? Write its name in front, as in Members:{Letters}{Line}.");
        var row = sheet.Rows.FindLastIndex(one => one.Line == Line);
        var column = Enumerable.Range(0, sheet.Width).FirstOrDefault(at => ColumnHeading.Letters(at) == Letters, -1);
        if (row < 0 || column < 0)
            throw new TableException($"The cell {Address} lies outside the list in {sheet.Said}.");
        sheet.Look.Months.Remove((Line, column));
        sheet.Rows[row] = (Line, [.. Enumerable.Range(0, sheet.Width).Select(at => at == column ? Text : sheet[row, at])]);

        bool MayCount(RawSheet one) =>
            one.Origin?.IsAside != true || tabs.Exists(tab => tab.Trim().Equals(one.Name, StringComparison.OrdinalIgnoreCase));
    }
}
