namespace Apparat.Cli;

/// <summary>LibreOffice, Tesseract and Poppler, where this computer has them.</summary>
internal sealed class ExternalConverters : IDocumentPrograms
{
    // An A4 page at 300 dots an inch. A fixed size also bounds the memory for a page that claims to be huge.
    private const string LongerSideInPixels = "3500";

    // A new profile in which no macro runs and no linked file or address is opened.
    private const string OfficeSettings = """
        <oor:items xmlns:oor="http://openoffice.org/2001/registry">
          <item oor:path="/org.openoffice.Office.Common/Security/Scripting">
            <prop oor:name="DisableMacrosExecution"><value>true</value></prop>
            <prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
          </item>
        </oor:items>
        """;

    /// <summary>Looks for a program under its other names too, and where its installer puts it.</summary>
    public static ExternalProgramRun? Find(string program) =>
        program switch
        {
            "soffice" => ExternalProgramRun.Of(program, "LibreOffice/program", "LibreOffice.app/Contents/MacOS")
                ?? ExternalProgramRun.Of("libreoffice"),
            "tesseract" => ExternalProgramRun.Of(program, "Tesseract-OCR"),
            _ => ExternalProgramRun.Of(program),
        };

    public byte[]? ConvertToDocx(byte[] doc, CancellationToken cancel)
    {
        using var run = Find("soffice");
        if (run is null)
            return null;
        run.Put("in.doc", doc);
        run.Put("profile/user/registrymodifications.xcu", System.Text.Encoding.UTF8.GetBytes(OfficeSettings));
        var profile = $"-env:UserInstallation={new Uri(run.PathOf("profile")).AbsoluteUri}";
        return run.Make("in.docx", [profile, "--headless", "--infilter=MS Word 97", "--convert-to", "docx", "in.doc"], cancel);
    }

    public byte[]? Recognise(byte[] picture, bool mayBeTurned, CancellationToken cancel)
    {
        using var run = Find("tesseract");
        run?.Put("in", picture);
        // Mode 1 also finds out which way is up.
        var words = run?.Make(
            "out.pdf",
            ["in", "out", "-l", "eng", "--psm", mayBeTurned ? "1" : "3", "-c", "textonly_pdf=1", "pdf"],
            cancel
        );
        return words is [] && run!.Complaints.Any(line => line.Contains("eng.traineddata", StringComparison.Ordinal))
            ? throw new IOException(
                "install the English data that Tesseract lacks (\"apt install tesseract-ocr-eng\"), or correct TESSDATA_PREFIX"
            )
            : words;
    }

    public byte[]? Draw(byte[] pdf, int page, CancellationToken cancel)
    {
        using var run = Find("pdftoppm");
        run?.Put("in.pdf", pdf);
        return run?.Make("out.pgm", ["-f", $"{page}", "-singlefile", "-gray", "-scale-to", LongerSideInPixels, "in.pdf", "out"], cancel);
    }
}
