using System.Text.RegularExpressions;

namespace Apparat.Cli;

/// <summary>Finds the documents below a folder that are named or titled like the rules of an organisation.</summary>
internal sealed partial class ByLawFileFinder(Terminal terminal, Func<string, bool> isSkipped, CancellationToken cancel)
{
    private const RegexOptions Loosely = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const int LettersOfOpening = 2000;
    private const int LettersOfText = 200_000;
    private const int LongestTitle = 120;

    // A larger file is mostly pictures or a whole book, and would make the search slow.
    private const int MostBytesForATitle = 4 << 20;

    private static readonly string[] Texts = [".md", ".markdown", ".mdx", ".txt", ".rst", ".tex", ".html", ".htm", ".xhtml"];
    private static readonly string[] Printed = [".docx", ".docm", ".doc", ".odt", ".rtf", ".pdf", ".pages"];
    private static readonly string[] TitleUnseen = [".doc", ".pages", ".fodt", ".wpd", ".mht", ".mhtml", ".gdoc"];
    private static readonly string[] OtherTexts = ["", ".adoc", ".asciidoc", ".org", ".wiki", ".typ"];

    /// <summary>The files that may hold rules and are left to the user, by their full paths, each with the reason.</summary>
    public SortedDictionary<string, string> PassedOver { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether a file held rules under an earlier name. It is checked, whatever it is called now.</summary>
    public Func<string, bool> WereRules { get; init; } = _ => false;

    [GeneratedRegex(
        @"bye?[\W_]?laws?|constitution(?!al)|statutes|articles[\W_]?of[\W_]?(association|incorporation)|standing[\W_]?orders",
        Loosely,
        1000
    )]
    private static partial Regex ByLaws { get; }

    [GeneratedRegex("(?<![a-z])(charter|governance|rules|rulebook|articles)(?![a-z])", Loosely, 1000)]
    private static partial Regex MaybeByLaws { get; }

    [GeneratedRegex("(?<![a-z])(minutes|agenda|changelog|template|review|proposal)(?![a-z])", Loosely, 1000)]
    private static partial Regex AboutByLaws { get; }

    // How rules speak of themselves.
    [GeneratedRegex(@"\b(these\s+(bye?[- ]?laws|statutes|standing\s+orders)|this\s+constitution)\b", Loosely, 1000)]
    private static partial Regex OwnName { get; }

    // The title of a web page, of LaTeX or of front matter.
    [GeneratedRegex(@"(<title>|<h1[^<>]*>|\\title\{|^title:)\s*(?<title>[^<}\n]+)", Loosely | RegexOptions.Multiline, 1000)]
    private static partial Regex MarkedTitle { get; }

    public bool IsSkipped(string file) => isSkipped(file);

    /// <summary>The full paths of the documents to check.</summary>
    public List<string> Below(string folder)
    {
        var found = new[] { folder, Path.Combine(folder, ".github") }
            .Where(Directory.Exists)
            .SelectMany(ScenarioSearch.FilesAndLinksIn)
            // Word's lock files begin with ~$.
            .Where(file => !Path.GetFileName(file).StartsWith("~$", StringComparison.Ordinal) && !isSkipped(file))
            .Order(StringComparer.Ordinal)
            .Select(file => (File: Path.GetFullPath(file), Doubt: LeadsOut(file, folder) ? DoubtAboutLink(file) : DoubtAbout(file, folder)))
            .ToList();
        // A document is checked once, however many links lead to it.
        var sure = found.Where(one => one.Doubt is "").Select(one => one.File).OrderBy(file => new FileInfo(file).LinkTarget is not null);
        List<string> rules = [.. sure.DistinctBy(RealPath).Order(StringComparer.Ordinal)];
        // The source or the scan of a document that is checked needs no word.
        var checkedStems = rules.Select(WithoutEnding).ToHashSet();
        foreach (var (file, doubt) in found.Where(one => one.Doubt is [_, ..] && !checkedStems.Contains(WithoutEnding(one.File))))
            PassedOver[file] = doubt!;
        return rules;

        static string WithoutEnding(string file) => Path.ChangeExtension(file, null);
    }

    /// <summary>Whether the name of a file leaves no doubt. A GOVERNANCE.md, or a README about by-laws, may hold no rules at all.</summary>
    public static bool IsSure(string file) => ByLaws.IsMatch(Path.GetFileName(file));

    /// <summary>Whether the name of a file lets it be found at all.</summary>
    public static bool MayHoldRules(string file) => IsUsual(file) || TitleUnseen.Contains(EndingOf(file)) || IsSure(file);

    private static string RealPath(string file) => LinkedPath.WayTo(file)[^1];

    private static bool LeadsOut(string file, string folder) =>
        new FileInfo(file).LinkTarget is not null
        && !(
            File.Exists(RealPath(file))
            && RealPath(file).StartsWith(RealPath(folder) + Path.DirectorySeparatorChar, StringComparison.Ordinal)
        );

    private static string? DoubtAboutLink(string file) =>
        IsSure(file) ? "is a link that leads to no file in this folder. Name it to check it anyway." : null;

    private static string EndingOf(string file) => Path.GetExtension(file).ToLowerInvariant();

    private static bool IsUsual(string file) => Texts.Contains(EndingOf(file)) || Printed.Contains(EndingOf(file));

    /// <summary>Why a file that may hold rules is not checked. Empty if it is checked, and null if it holds none.</summary>
    private string? DoubtAbout(string file, string top)
    {
        var (name, isTitleUnseen) = (Path.GetFileName(file), TitleUnseen.Contains(EndingOf(file)));
        if (!IsUsual(file))
            return isTitleUnseen || (IsSure(file) && (DocumentReader.IsDocument(file) || OtherTexts.Contains(EndingOf(file))))
                ? $"is a picture or in an unusual format. To have it checked, save it as one of {DocumentLoader.Formats}."
                : null;
        if (WereRules(file))
            return "";
        try
        {
            var (title, text) = isTitleUnseen ? ("", "") : Read(file);
            var called = $"{name} {title}";
            var isCalledSo = ByLaws.IsMatch(called) || MaybeByLaws.IsMatch(called);
            var fromTop = Path.Combine(Path.GetFileName(Path.TrimEndingDirectorySeparator(top)), Path.GetRelativePath(top, file));
            var sign = isTitleUnseen ? "has a title that Apparat cannot see" : OtherSign(fromTop, text);
            if (!isCalledSo && (sign is null || AboutByLaws.IsMatch(called)))
                return null;
            if (
                !ScenarioSearch.IsDocument(file)
                || title == NoticeOfMotions.Title
                || OwnOutputDetector.IsPage(file)
                || OwnOutputDetector.IsReport(file)
            )
                return null;
            if (!isCalledSo)
                return $"{sign}. Name it to check it anyway.";
            return AboutByLaws.Match(IsSure(file) ? name : called) is { Success: true } word
                ? $"has \"{word}\" in its name or title. Name it to check it anyway."
                : "";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // If its name says that it holds rules, reading them will tell why that fails.
            return IsSure(file) ? "" : null;
        }
    }

    // Such a file may be one chapter or a cover, and a review of it alone would miss what the others say.
    private static string? OtherSign(string path, string text) =>
        ByLaws.IsMatch(Path.GetDirectoryName(path)!) ? "lies in a folder that is named like by-laws"
        : OwnName.Match(text) is { Success: true } words ? $"speaks of \"{words.Value.ReplaceLineEndings(" ")}\""
        : null;

    private (string Title, string Text) Read(string file) =>
        new FileInfo(file).Length switch
        {
            0 => ("", ""),
            _ when Texts.Contains(EndingOf(file)) => ReadTyped(file),
            <= MostBytesForATitle => ReadPrinted(file),
            _ => ("", ""),
        };

    private (string Title, string Text) ReadPrinted(string file)
    {
        try
        {
            var document = new DocumentLoader(terminal).Read(
                [file],
                file,
                (sources, progress, stop) => DocumentReader.ReadAll(sources, null, progress, cancel: stop),
                cancel
            );
            // A notice of motions has the title of the by-laws under its own.
            if (document.Clauses is [var first, ..] && first.Headings.Append(first.Text).Contains(NoticeOfMotions.Title))
                return (NoticeOfMotions.Title, "");
            // A document without a title gives its file name.
            var title = document.Title == Path.GetFileNameWithoutExtension(file) ? "" : document.Title;
            return (title, string.Join(' ', document.Clauses.Select(clause => clause.Text)));
        }
        catch (DocumentException)
        {
            return ("", "");
        }
    }

    private static (string Title, string Text) ReadTyped(string file)
    {
        var letters = new char[Math.Min(SafeFileSaver.Target(file).Length, LettersOfText)];
        using var reader = new StreamReader(file);
        var text = new string(letters, 0, reader.ReadBlock(letters));
        var opening = text[..Math.Min(text.Length, LettersOfOpening)];
        var lines = opening.Split(['\r', '\n']).Where(line => line.Any(char.IsLetter)).ToList();
        var title = MarkedTitle.Match(opening) is { Success: true } marked
            ? marked.Groups["title"].Value
            : lines.Find(line => line.StartsWith("# ", StringComparison.Ordinal)) ?? lines.FirstOrDefault("");
        return (title.Length <= LongestTitle ? title : "", text);
    }
}
