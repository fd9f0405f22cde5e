namespace Apparat;

/// <summary>The records to which a question on a case goes. A question on one shipped case may be answered by the record of another.</summary>
internal sealed class RecordLibrary(Claims own, string? shippedAs)
{
    private readonly Claims[] _records =
    [
        own,
        .. ShippedCases().ToList() is var cases && cases.Remove(shippedAs ?? "")
            ? cases.Select(name => Claims.Load(LoadedScenario.FolderOf(name)))
            : [],
    ];

    /// <summary>For a case as the command line names it.</summary>
    public static RecordLibrary Of(string scenario)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!.Replace('\\', '/');
        return new(Claims.Load(scenario), ShippedCases().FirstOrDefault(name => folder.EndsWith($"/{name}", StringComparison.Ordinal)));
    }

    public FoundRows Ask(string question) => FoundRows.Of(PlainText.Of(question), _records.Select(record => record.Search));

    private static IEnumerable<string> ShippedCases() =>
        LoadedScenario
            .ShippedNames()
            .Where(name => Claims.LedgerFiles.Any(file => File.Exists(Path.Combine(LoadedScenario.FolderOf(name), file))));
}
