using System.Text.RegularExpressions;

namespace Apparat.Runs;

/// <summary>Finds every scenario below a folder.</summary>
internal static partial class ScenarioSearch
{
    private static readonly EnumerationOptions Plain = new()
    {
        IgnoreInaccessible = true,
        // Hidden folders belong to tools, and a link may lead back to where it lies.
        AttributesToSkip = FileAttributes.Hidden | FileAttributes.System | FileAttributes.ReparsePoint,
    };

    /// <summary>
    /// The files of all scenarios in a folder and those below, by path: <c>scenario.yaml</c>, and every other YAML file with a line <c>scenario:</c>
    /// and a title. Hidden folders, <c>node_modules</c> and result folders, which hold copies, are left out.
    /// </summary>
    /// <exception cref="DirectoryNotFoundException">There is no such folder.</exception>
    public static ImmutableArray<string> Below(string folder) => [.. FilesIn(folder).Where(IsScenario).Order(StringComparer.Ordinal)];

    internal static IEnumerable<string> FilesIn(string folder) => FilesIn(folder, Plain);

    /// <summary>The same with the links to files.</summary>
    internal static IEnumerable<string> FilesAndLinksIn(string folder) => FilesIn(folder, new() { IgnoreInaccessible = true });

    private static IEnumerable<string> FilesIn(string folder, EnumerationOptions files) =>
        ResultFolder.Is(folder)
            ? []
            : Directory
                .EnumerateFiles(folder, "*", files)
                .Concat(
                    Directory
                        .EnumerateDirectories(folder, "*", Plain)
                        .Where(f => Path.GetFileName(f) != "node_modules")
                        .SelectMany(below => FilesIn(below, files))
                );

    private static bool IsScenario(string file) =>
        Path.GetFileName(file) == ScenarioFile.MainFile
        || (Path.GetExtension(file).ToUpperInvariant() is ".YAML" or ".YML" && HasTitle(file));

    /// <summary>Whether a file is a document. Notepad saves a scenario as scenario.yaml.txt, and that stays a scenario.</summary>
    public static bool IsDocument(string file) =>
        DocumentReader.IsDocument(file)
        && File.Exists(file)
        && !(Path.GetExtension(file).ToUpperInvariant() is ".TXT" or ".MD" && HasTitle(file));

    /// <summary>A document, unless it is a .txt file with a scenario that only lacks its title. That one is told so.</summary>
    internal static bool IsProse(string file) =>
        IsDocument(file) && !(file.EndsWith(".txt", StringComparison.OrdinalIgnoreCase) && HasLine(file, Section()));

    /// <summary>A file such as charter.adoc, whose name is that of no scenario and of no usual document. It is read as plain text.</summary>
    internal static bool IsUnusualText(string file) =>
        File.Exists(file)
        && !DocumentReader.IsDocument(file)
        && Path.GetExtension(file).ToUpperInvariant() is not (".YAML" or ".YML" or ".JSON")
        && !HasTitle(file);

    private static bool HasTitle(string file) => HasLine(file, Title());

    private static bool HasLine(string file, Regex line) =>
        TextFile.ReadQuietly(file, InputFile.Read(file), new Diagnostics()) is { } text && line.IsMatch(text);

    // As YAML or as JSON. The scenarios of other programs are lists of settings and have no title on that line.
    [GeneratedRegex(
        @"(^|\A\s*\{\s*)[""']?scenario[""']?[ \t]*:[ \t]*[^\s#{\[]",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Title();

    [GeneratedRegex(
        @"(^|"")(clauses|organs|bodies|based on|from|until)""?[ \t]*:",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Section();
}
