using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Reads the files of word processors, PDF, HTML, Markdown, LaTeX, reStructuredText and text. It opens no other file and no address.</summary>
internal static partial class DocumentReader
{
    /// <summary>The largest Word or PDF file, in bytes. Text files have the limit of <see cref="TextFile"/>.</summary>
    public const int MostBytes = 64 << 20;

    /// <summary>The most sentences that a document may have.</summary>
    public const int MostSentences = 60_000;

    private static readonly HashSet<string> Endings = ProseHeuristics.Set(
        ".docx .docm .doc .odt .rtf .pdf .html .htm .xhtml .md .markdown .mdx .txt .tex .rst .png .jpg .jpeg .tif .tiff "
            + ".pages .mht .mhtml .webarchive .eml .fodt .epub .wpd .gdoc"
    );

    /// <summary>Whether a file is named like a document. That includes formats such as .pages, which are refused with advice.</summary>
    public static bool IsDocument(string fileName) => Endings.Contains(EndingOf(fileName));

    // Formats that are text inside: a web archive or an e-mail, XML other than a web page or DocBook, JSON and PostScript.
    [GeneratedRegex(
        @"\A\s*(([\w-]+:.*\n([ \t].*\n)*){0,100}(?i:MIME-Version: |Content-Type: (multipart/|text/html))|(<[?!][^>]*>\s*)*<(\w+:)?(wordDocument|package|document)\b|<\?xml(?![\s\S]*<(?i:html|body|p|para)\b)|\{\s*""|%!PS)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex OtherText { get; }

    // Hugo keeps a page's settings above it, in JSON or TOML. Markdig knows only YAML there.
    [GeneratedRegex(
        @"\A(\{\n.*?\n\}|\+\+\+\n.*?\n\+\+\+)(?=\n\s*\S)",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex FrontMatter { get; }

    /// <summary>Reads a file. Its content decides the format, and its name only where the content leaves that open.</summary>
    /// <remarks>Progress is the share of the pages of a PDF that have been read; the other formats are quick.</remarks>
    /// <exception cref="DocumentException">It cannot be read, or is not in English.</exception>
    public static Document Read(byte[] bytes, string fileName, IProgress<double>? progress = null, CancellationToken cancel = default) =>
        ReadAll([new(fileName, bytes)], programs: null, progress, cancel: cancel);

    /// <summary>Reads one or more files as one set of rules. With several, each number and id begins with a short name for its file.</summary>
    /// <remarks>Scans and .doc files are read only with the help of other programs.</remarks>
    /// <exception cref="DocumentException">One cannot be read, or is not in English.</exception>
    public static Document ReadAll(
        IReadOnlyList<DocumentSource> files,
        IDocumentPrograms? programs = null,
        IProgress<double>? progress = null,
        bool inAnyLanguage = false,
        CancellationToken cancel = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfZero(files.Count);
        var parts = new List<Document>();
        foreach (var file in files)
        {
            var extraction = ReadLines(
                file,
                MarkedVersion.Accepted,
                programs,
                share => progress?.Report((parts.Count + share) / files.Count),
                cancel
            );
            var foreign = EnglishDetector.FindProblem(extraction);
            if (foreign is not null && !inAnyLanguage)
                throw foreign;
            parts.Add(DocumentAssembler.Of(DocumentOutline.Of(extraction)) with { LanguageProblem = foreign?.Message });
            if (parts.Sum(part => part.Sentences.Count()) > MostSentences)
                throw extraction.TooLong();
        }
        return DocumentJoiner.Of(parts);
    }

    /// <summary>Reads running text, such as an essay, without looking for numbered clauses. Headings count as paragraphs.</summary>
    internal static (List<string> Paragraphs, IReadOnlyList<string> Notices) ReadProse(
        DocumentSource file,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    )
    {
        var extraction = ReadLines(file, MarkedVersion.Accepted, programs, share => progress?.Report(share), cancel);
        EnglishDetector.RefuseOthers(extraction);
        // In a time line, a year stands apart even where the line before it is full.
        var lines = FootnoteMarkRemover
            .Without(extraction.Lines)
            .ConvertAll(line => LoneYear.IsMatch(line.Text) ? line with { HeadingLevel = 1 } : line);
        return ([.. ParagraphJoiner.Of(ParagraphJoiner.KeepNotesApart(lines)).Select(p => p.Text)], extraction.Notices);
    }

    [GeneratedRegex("^([0-9]{1,2}[.)]? )?(1[0-9]|20)[0-9]{2}:?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex LoneYear { get; }

    /// <summary>The lines of one version of a file.</summary>
    internal static ExtractedLineCollector ReadLines(
        DocumentSource file,
        MarkedVersion view,
        IDocumentPrograms? programs,
        Action<double> report,
        CancellationToken cancel
    )
    {
        var (fileName, bytes) = file;
        var extraction = new ExtractedLineCollector(fileName, cancel)
        {
            Programs = programs,
            Report = report,
            View = view,
        };
        try
        {
            Extract(bytes, EndingOf(fileName), extraction);
        }
        catch (TimeoutException e)
        {
            throw extraction.Refusal(DocumentProblem.TooLarge, "takes too long to convert: save it as .docx or as plain text", e);
        }
        catch (IOException e)
        {
            throw extraction.Refusal(DocumentProblem.OtherFormat, $"cannot be read on this computer yet: {e.Message}", e);
        }
        if (extraction.WhiteWords is [_, ..] white)
            extraction.Tell($"White text on a white ground was left out: {ProseHeuristics.Beginnings(white)}.");
        if (extraction is { Lines: [], HasPictures: false, Unread: [_, ..] })
            throw extraction.Refusal(
                DocumentProblem.Empty,
                "has its text in parts that Apparat cannot read: make a new PDF of the whole document"
            );
        // A redline may be new from its first word to its last.
        if (extraction.Lines.Count == 0 && view == MarkedVersion.Accepted)
            throw extraction.HasPictures
                ? extraction.Refusal(DocumentProblem.Scan, "has pictures and no text: save it as a PDF, which Apparat can read as a scan")
                : extraction.Refusal(DocumentProblem.Empty, "has no text: choose another file");
        return extraction;
    }

    /// <summary>The names by which a LaTeX or reStructuredText file includes others.</summary>
    /// <exception cref="DocumentException">It cannot be read.</exception>
    internal static List<string> IncludedBy(DocumentSource file, string ending, CancellationToken cancel)
    {
        var extraction = new ExtractedLineCollector(file.FileName, cancel) { Programs = null, Report = _ => { } };
        Extract(file.Bytes, ending, extraction);
        return extraction.Included;
    }

    /// <summary>Reads pasted text, which may be plain, Markdown or HTML.</summary>
    /// <exception cref="DocumentException">It is empty, too long, or not in English.</exception>
    public static Document ReadText(string text, string fileName, CancellationToken cancel = default) =>
        Read(Encoding.UTF8.GetBytes(text), fileName, progress: null, cancel);

    internal static DocumentException OtherFormat(ExtractedLineCollector extraction) =>
        extraction.Refusal(
            DocumentProblem.OtherFormat,
            "is in a format that Apparat does not read: save it as .docx, .pdf, .html, .md or .txt"
        );

    private static string EndingOf(string fileName) => Path.GetExtension(fileName).ToLowerInvariant();

    private static void Extract(byte[] bytes, string ending, ExtractedLineCollector into)
    {
        var start = bytes.AsSpan(0, Math.Min(bytes.Length, 1024));
        if (bytes.Length > MostBytes)
            throw into.Refusal(
                DocumentProblem.TooLarge,
                $"is larger than {MostBytes >> 20} MB, the most that Apparat reads: save it without its pictures"
            );
        if (start.StartsWith("version https://git-lfs."u8))
            throw into.Refusal(DocumentProblem.Broken, "is only a placeholder of Git LFS: fetch the file with \"git lfs pull\"");
        if (start is [0xD0, 0xCF, 0x11, 0xE0, ..])
            OfficePackage.ReadOld(bytes, into);
        else if (start is [0xFF, 0xD8, 0xFF, ..] or [0x89, 0x50, 0x4E, 0x47, ..] or [0x49, 0x49, 0x2A, 0, ..] or [0x4D, 0x4D, 0, 0x2A, ..])
            PdfFormat.ReadPicture(bytes, into);
        else if (start.TrimStart("\uFEFF \r\n"u8).StartsWith(@"{\rtf"u8))
            RtfFormat.Read(bytes, into);
        else if (start is [0x50, 0x4B, 3, 4, ..])
            OfficePackage.Read(bytes, into);
        else if (start.StartsWith("%PDF-"u8) || (ending is ".pdf" && start.IndexOf("%PDF-"u8) >= 0))
            PdfFormat.Read(bytes, into);
        else
            ExtractText(Decode(bytes, ending, into), ending, into);
    }

    private static string Decode(byte[] bytes, string ending, ExtractedLineCollector into)
    {
        if (bytes.Length > TextFile.MostBytes)
            throw into.Refusal(
                DocumentProblem.TooLarge,
                $"is larger than {TextFile.MostBytes >> 20} MB, the most text that Apparat reads: save the part that you need as a file of its own"
            );
        var diagnostics = new Diagnostics();
        var text = TextFile.ReadQuietly(into.FileName, bytes, diagnostics);
        // A stray zero byte is left by some exports; many of them mean that this is no text.
        if (text is null || 100 * text.AsSpan().Count('\0') > text.Length)
        {
            throw ending is ".pdf" or ".docx" or ".odt" or ".doc" or ".rtf" ? into.Broken()
            : bytes.Contains((byte)0) && !TextFile.IsUtf16WithoutMark(bytes) ? OtherFormat(into)
            : into.Refusal(DocumentProblem.Broken, "has letters that Apparat cannot read: save it as UTF-8");
        }
        foreach (var warning in diagnostics.All)
            into.Tell(ExtractedLineCollector.Folded(warning.Message));
        return text;
    }

    private static void ExtractText(string text, string ending, ExtractedLineCollector into)
    {
        if (ending is ".md" or ".markdown" or ".mdx")
            text = FrontMatter.Replace(text, settings => new('\n', settings.ValueSpan.Count('\n')));
        if (OtherText.IsMatch(text))
            throw OtherFormat(into);
        if (ending is ".md" or ".markdown" or ".mdx")
            MarkdownFormat.Read(TypedChangeResolver.Resolve(text.Replace('\f', ' '), into), into);
        else if (text.StartsWith(@"{\rtf", StringComparison.Ordinal))
            RtfFormat.Read(Encoding.UTF8.GetBytes(text), into);
        else if (ending is ".tex" || (ending is not ".rst" && text.Contains("\n\\begin{document}")))
            TexFormat.Read(text, into);
        else if (ending is ".rst" && RstFormat.IsUsedIn(text))
            RstFormat.Read(text, into);
        else if (
            ending is ".html" or ".htm" or ".xhtml"
            || (text.AsSpan().TrimStart() is ['<', ..] && text.Contains("</"))
            || text.AsSpan().Count("</p>") > 2
        )
            HtmlFormat.Read(text, into);
        else if (TypedChangeResolver.Resolve(text, into) is var accepted && MarkdownFormat.IsUsedIn(accepted))
            MarkdownFormat.Read(accepted.Replace('\f', ' '), into);
        else
            PlainTextFormat.Read(accepted, into);
    }
}
