using System.IO.Compression;
using ExcelDataReader.Exceptions;

namespace Apparat.Files;

/// <summary>Reads the visible sheets of a workbook, with each cell as text. Its content decides the format.</summary>
internal static class WorkbookReader
{
    private const string SaveAgain = "Open it in a spreadsheet program, and save it as .xlsx or CSV.";

    /// <summary>None, with an error, if the file is no workbook or too large.</summary>
    public static List<RawSheet> Sheets(TableInputFile file, TableLoader loader)
    {
        if (loader.Bytes(file) is not { } bytes)
            return [];
        try
        {
            if (!bytes.AsSpan().StartsWith("PK"u8))
                return XlsReader.Sheets(bytes, file, loader);
            using var zip = new ZipArchive(new MemoryStream(bytes));
            if (zip.GetEntry("content.xml") is { } content)
                return OpenDocumentReader.Sheets(content, file, loader);
            if (zip.GetEntry("xl/workbook.bin") is not null)
                return Refuse(file, loader, "This is a binary workbook (.xlsb), which Apparat cannot read.");
            return XlsxReader.Sheets(zip, file, loader) ?? Refuse(file, loader, "This file holds no workbook.");
        }
        catch (InvalidPasswordException)
        {
            return Refuse(file, loader, "This workbook has a password.", "Open it, and save a copy without one.");
        }
        // ExcelDataReader has no single exception for a damaged file.
        catch (Exception e) when (e is not (OutOfMemoryException or OperationCanceledException))
        {
            return Refuse(
                file,
                loader,
                "Apparat cannot open this as a workbook. It may be damaged, have a password, or be another kind of file."
            );
        }
    }

    public static List<RawSheet> Refuse(TableInputFile file, TableLoader loader, string cause, string repair = SaveAgain)
    {
        loader.Diagnostics.Error("APP887", new(file.Name, 1, 1, 1), cause, repair: repair);
        return [];
    }
}
