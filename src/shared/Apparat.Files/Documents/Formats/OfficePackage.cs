using System.IO.Compression;
using System.Xml;

namespace Apparat.Files;

/// <summary>The ZIP file around a .docx or an .odt document.</summary>
internal static class OfficePackage
{
    public static void Read(byte[] bytes, ExtractedLineCollector into)
    {
        try
        {
            using var zip = new ZipArchive(new MemoryStream(bytes));
            if ((zip.GetEntry("content.xml") ?? zip.GetEntry("encrypted-package")) is null)
                WordFormat.Read(zip, into);
            else
                OdtFormat.Read(zip, into);
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or IOException or NotSupportedException or ArgumentException)
        {
            throw into.Broken(e);
        }
    }

    /// <summary>A file in the container of Word 97 to 2003, which also wraps a locked .docx.</summary>
    public static void ReadOld(byte[] bytes, ExtractedLineCollector into)
    {
        if (bytes.AsSpan().IndexOf(System.Text.Encoding.Unicode.GetBytes("EncryptedPackage")) >= 0)
            throw into.Locked();
        var converted = into.Programs?.ConvertToDocx(bytes, into.Cancel)
            ?? throw into.Refusal(
                DocumentProblem.OtherFormat,
                $"is in the old Word format (.doc): save it as .docx, or {into.HowToUse("LibreOffice (libreoffice.org)")}"
            );
        if (converted.Length == 0)
            throw into.Refusal(
                DocumentProblem.Broken,
                "could not be opened by LibreOffice Writer, and may be damaged or locked: open it and save it as .docx"
            );
        Read(converted, into);
    }
}
