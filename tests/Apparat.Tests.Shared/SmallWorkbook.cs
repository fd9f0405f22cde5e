using System.Globalization;
using System.IO.Compression;
using System.Security;

namespace Apparat.Tests;

/// <summary>
/// Writes an .xlsx file from "[Sheet] a,b / c,d". A sheet's name ends in * if it is active. A sheet, row or heading that starts
/// with _ is hidden. A cell starts with ~ if crossed out, ! if bold, # for an error, and = for a formula without a value.
/// The cell ^ is merged with the one above, and &lt; with the one before.
/// </summary>
internal static class SmallWorkbook
{
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string Main = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";

    public static string Write(string path, string text)
    {
        var sheets = text.Split('[')[1..]
            .Select(sheet => sheet.Split("] "))
            .Select((parts, at) => (Id: at + 1, Name: parts[0], Rows: parts[1].TrimEnd()))
            .ToList();
        using var zip = new ZipArchive(File.Create(path), ZipArchiveMode.Create);
        var active = Math.Max(0, sheets.FindIndex(sheet => sheet.Name.EndsWith('*')));
        var listed = sheets.Select(s =>
            $"<sheet name='{s.Name.Trim('_', '*')}' sheetId='{s.Id}' r:id='r{s.Id}' state='{(s.Name[0] == '_' ? "hidden" : "visible")}'/>"
        );
        var related = sheets.Select(s => $"<Relationship Id='r{s.Id}' Type='{Relations}/worksheet' Target='worksheets/sheet{s.Id}.xml'/>");
        Add(
            "workbook.xml",
            $"<workbook {Main} xmlns:r='{Relations}'><bookViews><workbookView activeTab='{active}'/></bookViews><sheets>{string.Concat(listed)}</sheets></workbook>"
        );
        Add(
            "_rels/workbook.xml.rels",
            $"<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>{string.Concat(related)}</Relationships>"
        );
        var styles = string.Concat("012".Select(font => $"<xf numFmtId='0' xfId='0' fontId='{font}'/>"));
        Add(
            "styles.xml",
            $"<styleSheet {Main}><fonts><font/><font><strike/></font><font><b/></font></fonts><cellXfs>{styles}</cellXfs></styleSheet>"
        );
        sheets.ForEach(sheet => Add($"worksheets/sheet{sheet.Id}.xml", Sheet([.. sheet.Rows.Split(" / ").Select(row => row.Split(','))])));
        return path;

        void Add(string part, string xml)
        {
            using var writer = new StreamWriter(zip.CreateEntry($"xl/{part}").Open());
            writer.Write(xml);
        }
    }

    private static string Sheet(string[][] rows)
    {
        var hidden = rows[0]
            .Index()
            .Where(cell => cell.Item.StartsWith('_'))
            .Select(cell => $"<col min='{cell.Index + 1}' max='{cell.Index + 1}' width='9' customWidth='1' hidden='1'/>");
        var data = rows.Select(
            (cells, row) =>
                $"<row r='{row + 1}' hidden='{(cells[0].StartsWith('_') ? 1 : 0)}'>{string.Concat(cells.Select((cell, at) => Cell(cell.TrimStart('_'), Address(row, at))))}</row>"
        );
        var merged =
            from row in rows.Index()
            from cell in row.Item.Index()
            where cell.Item is "^" or "<"
            let start = cell.Item == "^" ? Address(row.Index - 1, cell.Index) : Address(row.Index, cell.Index - 1)
            select $"<mergeCell ref='{start}:{Address(row.Index, cell.Index)}'/>";
        return $"<worksheet {Main}>{Within("cols", hidden)}{Within("sheetData", data)}{Within("mergeCells", merged)}</worksheet>";
    }

    private static string Within(string tag, IEnumerable<string> parts) =>
        string.Concat(parts) is [_, ..] xml ? $"<{tag}>{xml}</{tag}>" : "";

    private static string Address(int row, int column) => $"{(char)('A' + column)}{row + 1}";

    private static string Cell(string text, string address) =>
        text switch
        {
            "" or "^" or "<" => "",
            ['#', ..] => $"<c r='{address}' t='e'><v>{text}</v></c>",
            ['=', .. var formula] => $"<c r='{address}'><f>{formula}</f></c>",
            _ when double.TryParse(text, CultureInfo.InvariantCulture, out _) => $"<c r='{address}'><v>{text}</v></c>",
            _ =>
                $"<c r='{address}' s='{"~!".IndexOf(text[0]) + 1}' t='inlineStr'><is><t>{SecurityElement.Escape(text.TrimStart('~', '!'))}</t></is></c>",
        };
}
