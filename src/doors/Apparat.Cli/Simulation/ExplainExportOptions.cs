namespace Apparat.Cli;

/// <summary>The export options of <c>apparat explain</c>, and the files that they write.</summary>
internal sealed class ExplainExportOptions(Terminal terminal)
{
    private const string Together = "figures.pdf";
    private readonly Option<string?> _markdown = File("--markdown", "Also save the full report in Markdown.");
    private readonly Option<string?> _latex = File("--latex", "Also save every table for LaTeX (booktabs).");
    private readonly Option<string?> _bibtex = File("--bibtex", "Also save the scenario's sources as BibTeX.");
    private readonly Option<string?> _perRun = File("--shares", "Also save each factor's contribution in every single run as CSV.");
    private readonly Option<string?> _pdf = File("--pdf", "Also save the page as a PDF; needs Chromium.");

    private readonly Option<string?> _figures = new("--figures")
    {
        Description = "Also save every chart as an SVG file in this folder. If Chromium is installed, figures.pdf has them all.",
        HelpName = "DIR",
    };

    public IEnumerable<Option> Options => [_markdown, _latex, _bibtex, _perRun, _figures, _pdf];

    /// <summary>Whether an export has the tables of the whole study.</summary>
    public bool NeedsTheStudy(ParseResult parse) =>
        new[] { _markdown, _latex, _perRun, _figures }.Any(option => parse.GetValue(option) is not null);

    public bool NeedsEveryRun(ParseResult parse) => parse.GetValue(_perRun) is not null;

    /// <summary>Refuses, before anything is simulated, what could not be written afterwards.</summary>
    /// <exception cref="UsageException">A file is there already, or there is no browser to print with.</exception>
    public void Check(ParseResult parse, bool force)
    {
        foreach (var option in new[] { _markdown, _latex, _bibtex, _perRun, _pdf })
        {
            if (parse.GetValue(option) is { } file)
                terminal.Files.EnsureWritable(file, force);
        }
        if (parse.GetValue(_figures) is { } folder && !force && Directory.Exists(folder) && Directory.EnumerateFiles(folder).Any(IsFigure))
            throw new UsageException($"{folder} already has figures. Add --force to replace them, or choose another folder.");
        if (parse.GetValue(_pdf) is not null)
            Browser();
    }

    /// <summary>Writes what was asked for; what needs a browser is left out once the command is cancelled.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="scenario">What it is about.</param>
    /// <param name="contributions">Those of the factors, run by run.</param>
    /// <param name="files">Writes them.</param>
    /// <param name="force">Whether files may be replaced.</param>
    /// <param name="now">Told what is being written, where it takes long.</param>
    public async Task Write(
        ParseResult parse,
        Report report,
        Scenario scenario,
        ImmutableArray<Shares> contributions,
        Lazy<string> page,
        OutputFiles files,
        bool force,
        Action<string> now,
        CancellationToken cancel
    )
    {
        if (parse.GetValue(_markdown) is { } text)
            files.Write(text, () => MarkdownRenderer.Render(report), force);
        if (parse.GetValue(_latex) is { } tables)
            files.Write(tables, () => LatexTables.Of(report), force);
        if (parse.GetValue(_bibtex) is { } sources)
            files.Write(sources, () => BibTex.Of(scenario), force);
        if (parse.GetValue(_perRun) is { } shares)
            files.Write(shares, () => SharesCsv.Of(contributions), force);
        if (parse.GetValue(_figures) is { } folder)
        {
            now("drawing the figures");
            var figures = FigureFiles.Of(report).ToList();
            foreach (var (name, svg) in figures)
                files.Write(Path.Combine(folder, name), () => svg, force);
            if (figures.Count > 0 && Chromium.Find() is { } browser)
                await Print(browser, FigureFiles.Sheet(figures), Path.Combine(folder, Together), "printing the figures");
        }
        if (parse.GetValue(_pdf) is { } pdf)
            await Print(Browser(), page.Value, pdf, "printing the page");

        async Task Print(string browser, string html, string pdf, string what)
        {
            if (cancel.IsCancellationRequested)
                return;
            now(what);
            await files.Write(pdf, () => Chromium.PrintText(browser, html, terminal.Files.EnsureWritable(pdf, force), cancel));
        }
    }

    private static bool IsFigure(string file) => file.EndsWith(".svg", StringComparison.Ordinal) || Path.GetFileName(file) == Together;

    private static string Browser() => Chromium.Find() ?? throw new UsageException($"--pdf needs Chromium. {Chromium.HowToInstall}");

    private static Option<string?> File(string name, string description) => new(name) { Description = description, HelpName = "FILE" };
}
