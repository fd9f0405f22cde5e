namespace Apparat;

/// <summary>The records to which a question on a case goes. A question on one shipped case may be answered by the record of another.</summary>
internal sealed class RecordLibrary(RecordSearch own, string? shippedAs)
{
    private readonly RecordSearch[] _records =
    [
        own,
        .. ShippedCases().ToList() is var cases && cases.Remove(shippedAs ?? "") ? cases.Select(SearchOf) : [],
    ];

    /// <summary>For a case as the command line names it.</summary>
    public static RecordLibrary Of(string scenario)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!.Replace('\\', '/');
        return new(
            Claims.Load(scenario).Search,
            ShippedCases().FirstOrDefault(name => folder.EndsWith($"/{name}", StringComparison.Ordinal))
        );
    }

    public static RecordLibrary OfShipped(string name) => new(SearchOf(name), name);

    public FoundRows Ask(string question) => FoundRows.Of(PlainText.Of(question), _records);

    /// <summary>Writes a <see cref="PreparedCase"/> beside each shipped record. Only the build of the site does this, in its own copy.</summary>
    public static void PrepareShipped()
    {
        foreach (var folder in ShippedCases().Select(LoadedScenario.FolderOf))
            File.WriteAllBytes(Path.Combine(folder, PreparedCase.FileName), PreparedCase.Pack(Claims.Load(folder).Essays));
    }

    private static RecordSearch SearchOf(string shipped) =>
        new(PreparedCase.Open(InputFile.Beside(LoadedScenario.FolderOf(shipped)))?.Finder ?? Read(shipped));

    // Reading a scenario's rules takes longer than reading its record, and no question needs them.
    private static FactFinder Read(string shipped)
    {
        var (outline, read) = new ScenarioReader(Words.Lexicon).ReadRecord(ScenarioFile.Find(LoadedScenario.FolderOf(shipped)));
        return new(CaseTables.Of(outline, read));
    }

    private static IEnumerable<string> ShippedCases() =>
        LoadedScenario
            .ShippedNames()
            .Where(name => RecordFiles.Ledgers.Any(file => File.Exists(Path.Combine(LoadedScenario.FolderOf(name), file))));
}
