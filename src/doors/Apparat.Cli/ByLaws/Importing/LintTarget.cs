using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>One thing for <c>lint</c> to check: a scenario, or the documents that are read together.</summary>
/// <param name="Files">The scenario as it was named, or the documents.</param>
/// <param name="Draft">The folder that the documents were imported into, or that the scenario was imported into; null if there is none.</param>
internal sealed record LintTarget(string[] Files, ImportFolder? Draft)
{
    /// <summary>Whether Apparat found it in a folder, and the user did not name it.</summary>
    public bool IsFound { get; private init; }

    /// <summary>The rules themselves, if they were given in place of a file. Like standard input, they have no answers beside them.</summary>
    public string? Words { get; private init; }

    /// <summary>The same for two targets that would be checked alike, as when a folder is named twice.</summary>
    public (string Files, bool IsFound) Key => (Words ?? string.Join('\n', Files), IsFound);

    public bool IsDocument => Words is not null || ScenarioSearch.IsDocument(Files[0]);

    /// <summary>The folder into which this or another version of a document was imported; null if there is none.</summary>
    public ImportFolder? EarlierImportOf(ImportedDocument document) => Draft?.IsVersionOf(document) == true ? Draft : null;

    /// <summary>What a name on the command line stands for.</summary>
    /// <exception cref="UsageException">It is a folder with nothing to check.</exception>
    public static List<LintTarget> AllOf(Terminal terminal, string name, ByLawFileFinder search)
    {
        if (JottedRules.Are(name))
            return [OfDocuments([name])];
        if (!Directory.Exists(name))
            return
            [
                ScenarioSearch.IsDocument(name)
                    ? OfDocuments([name])
                    : new([name], name == ScenarioFile.StandardInput ? null : DraftOf(terminal, ScenarioFile.Find(name))),
            ];
        var main = Path.Combine(name, ScenarioFile.MainFile);
        var documents = search.Below(name);
        var sets = (File.Exists(main) ? [main] : ScenarioSearch.Below(name).Where(file => !search.IsSkipped(file)))
            .SelectMany(scenario => OfScenario(terminal, scenario, documents, file => IsBelow(name, file) && !search.IsSkipped(file)))
            .ToList();
        sets.AddRange([
            .. documents.Except(sets.SelectMany(set => set.Files)).Select(file => new LintTarget([file], Draft: null) { IsFound = true }),
        ]);
        return sets.Count + search.PassedOver.Count > 0 ? sets : throw NothingIn(name);
    }

    public static List<LintTarget> Together(List<LintTarget> sets) =>
        sets.TrueForAll(set => set is { IsDocument: true, Words: null })
            ? [OfDocuments([.. sets.SelectMany(set => set.Files).DistinctBy(Path.GetFullPath)])]
            : throw new UsageException(
                "--together joins documents, not scenarios. Name the documents, such as constitution.pdf by-laws.docx."
            );

    public static UsageException NothingIn(string folder) =>
        new(
            $"There is no scenario in \"{folder}\" or the folders below it, and no document with rules and a name such as BYLAWS.md. Name your document if it is called otherwise. A scenario is a .yaml file with a line \"scenario: TITLE\". To start one: apparat new my-organisation"
        );

    // A draft that nobody has edited says nothing that its documents do not.
    private static IEnumerable<LintTarget> OfScenario(Terminal terminal, string scenario, List<string> found, Func<string, bool> isWanted)
    {
        var draft = DraftOf(terminal, scenario);
        var files = draft?.DocumentPaths ?? [];
        if (
            draft is not null
            && !files.Any(File.Exists)
            && found.FindAll(f => Path.GetFileName(f) == draft.DocumentName) is [var moved]
            && files.Length < 2
        )
            files = [moved];
        var hasDocuments = files.Length > 0 && files.All(file => isWanted(file) && ScenarioSearch.IsDocument(file));
        if (hasDocuments)
            yield return new(files, draft) { IsFound = true };
        if (!hasDocuments || draft!.IsEdited())
            yield return new([scenario], hasDocuments ? null : draft);
    }

    // Import names the folder after the first document.
    public static LintTarget OfDocuments(string[] files) =>
        files is [var words] && JottedRules.Are(words)
            ? new([ScenarioFile.StandardInput], Draft: null) { Words = words }
            : new(files, ImportFolder.FindFor(files[0]));

    private static ImportFolder? DraftOf(Terminal terminal, string scenario)
    {
        try
        {
            return
                Path.GetFileName(scenario) == ScenarioFile.MainFile
                && new ImportFolder(Path.GetDirectoryName(Path.GetFullPath(scenario))!) is { DocumentName: not null } draft
                ? draft
                : null;
        }
        catch (IOException e)
        {
            terminal.Say($"apparat: {e.Message}");
            return null;
        }
    }

    private static bool IsBelow(string folder, string file) =>
        Path.GetRelativePath(folder, file) is var way && !Path.IsPathRooted(way) && way.Split(Path.DirectorySeparatorChar)[0] != "..";
}
