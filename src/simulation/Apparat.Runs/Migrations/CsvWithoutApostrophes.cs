using System.Text;

namespace Apparat.Runs;

/// <summary>In the result folders of version 0.1.0, text that a spreadsheet may take for a formula has no apostrophe in front.</summary>
internal static class CsvWithoutApostrophes
{
    /// <summary>A row as such a folder has it.</summary>
    public static string LineOf(ResultRowBatch rows, int row)
    {
        var line = new StringBuilder();
        for (var column = 0; column < rows.Columns.Length; column++)
        {
            if (column > 0)
                line.Append(',');
            if (rows.Columns[column].Type == ColumnType.Text)
                line.Append(CsvText.Quoted(rows.Text(column, row) ?? ""));
            else
                rows.WriteCell(column, row, line);
        }
        return line.ToString();
    }
}
