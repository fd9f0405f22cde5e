namespace Apparat.Cli;

/// <summary>Something in the folder <c>scenarios</c> that comes with Apparat.</summary>
internal sealed class ShippedExample(string name, string file)
{
    private static readonly string Shelf = Path.Combine(AppContext.BaseDirectory, "scenarios");

    /// <summary>Such as <c>by-laws/museum</c>.</summary>
    public string Name => name;

    public required string Title { get; init; }

    public required InputKind Kind { get; init; }

    /// <summary>What a command takes for it. Documents have no short names, so for them it is a path.</summary>
    public string Argument =>
        Kind == InputKind.ByLaws ? ScenarioFile.Shelves().Select(shelf => Path.Combine(shelf, $"{name}.md")).First(File.Exists) : name;

    public Scenario Scenario => field ??= ScenarioFile.Load(file);

    /// <summary>From their line in the file if that lists them, which is much quicker than reading the scenario.</summary>
    public IEnumerable<string> Contenders =>
        LineAfter("contenders:", file)?.Split('[', ']') is [_, var names, _, ..]
            ? names.Split(',', StringSplitOptions.TrimEntries)
            : Scenario.Cast.Contenders.Select(person => Scenario[person].Name);

    /// <summary>Whether it has dated facts, against which an essay can be checked.</summary>
    public bool HasRecord => RecordFiles.Ledgers.Any(Has);

    public static List<ShippedExample> All() =>
        !Directory.Exists(Shelf)
            ? []
            :
            [
                .. Directory
                    .EnumerateDirectories(Shelf)
                    .SelectMany(Directory.EnumerateFileSystemEntries)
                    .Select(At)
                    .OfType<ShippedExample>()
                    .OrderBy(example => Array.IndexOf(InputKind.All, example.Kind))
                    .ThenByDescending(example => example.HasRecord)
                    .ThenBy(example => example.Name, StringComparer.Ordinal),
            ];

    /// <summary>By its line in the file, which is much quicker than reading the scenario.</summary>
    public static bool HasQuestion(string scenario) => LineAfter("question:", scenario) is not null;

    public bool Has(string fileBeside) => File.Exists(Path.Combine(Shelf, name, fileBeside));

    /// <summary>Whether its files have a word. That is much quicker to find out than who its people are.</summary>
    public bool Mentions(string word) =>
        Directory
            .EnumerateFiles(Path.GetDirectoryName(file)!, "*.csv")
            .Prepend(file)
            .Any(one => File.ReadAllText(one).Contains(word, StringComparison.OrdinalIgnoreCase));

    private static ShippedExample? At(string path)
    {
        var name = Path.ChangeExtension(Path.GetRelativePath(Shelf, path), null).Replace('\\', '/');
        var scenario = Path.Combine(path, ScenarioFile.MainFile);
        if (File.Exists(scenario))
            return Titled(scenario, "scenario:", HasQuestion(scenario) ? InputKind.Question : InputKind.Scenario);
        return name.Split('/')[0] switch
        {
            "by-laws" when Path.GetExtension(path) == ".md" => Titled(path, "# ", InputKind.ByLaws),
            "seats" when Directory.Exists(path) => Titled(Path.Combine(path, "README.md"), "# ", InputKind.Members),
            "votes" when Directory.Exists(path) => Titled(Path.Combine(path, "README.md"), "# ", InputKind.Votes),
            "games" when Path.GetExtension(path) == ".yaml" => Titled(path, "game:", InputKind.VotingGame),
            _ => null,
        };

        ShippedExample Titled(string file, string mark, InputKind kind) =>
            new(name, file) { Title = LineAfter(mark, file) ?? name, Kind = kind };
    }

    private static string? LineAfter(string start, string file) =>
        File.ReadLines(file).FirstOrDefault(line => line.StartsWith(start, StringComparison.Ordinal))?[start.Length..].Trim();
}
