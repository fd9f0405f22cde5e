namespace Apparat;

/// <summary>Finds and reads scenario files.</summary>
public static class ScenarioFile
{
    private static ScenarioReader Reader => new(Words.Lexicon);

    /// <summary>
    /// The file of a scenario: a path to a file or folder, or a short name. A short name is the path from a folder <c>scenarios</c> to the scenario's own folder,
    /// or to another file in it without <c>.yaml</c>; it is looked up in the current folder, those above it, and beside the program.
    /// A folder stands for its <c>recorded.yaml</c> if that has a recorded start, and else for its <c>scenario.yaml</c>.
    /// </summary>
    /// <exception cref="FileNotFoundException">Nothing is found.</exception>
    public static string Find(string name)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (Look(name) is { } found)
            return found;
        if (DocumentReader.IsDocument(name))
            throw new FileNotFoundException($"There is no file \"{name}\".", name);
        if (Directory.Exists(name))
            throw new FileNotFoundException(
                $"The folder \"{name}\" has no scenario.yaml. If the scenario has another name, give the file itself.",
                name
            );
        if (JottedRules.Are(name))
            throw new FileNotFoundException(
                $"These are rules, and this command needs a scenario. {OwnRules.NeedPeople($"\"{name}\"")}",
                name
            );
        if (JottedRules.MayBeSentence(name) && Meant(name) is null)
            throw new FileNotFoundException(
                $"There is no file or scenario \"{name}\", and Apparat finds no rule in these words. For rules, {JottedRules.Example}.",
                name
            );
        throw new FileNotFoundException(
            $"There is no scenario \"{name}\". {(Meant(name) is { } meant ? $"Did you mean {meant}?" : "To see those that come with Apparat: apparat examples")}",
            name
        );
    }

    /// <summary>
    /// The scenarios that a name stands for: the one it finds, or else all below the folder it names. A name that stands for nothing is given back,
    /// and reading it says why.
    /// </summary>
    /// <exception cref="FileNotFoundException">It is a folder without scenarios.</exception>
    internal static ImmutableArray<string> All(string name) =>
        name == StandardInput || Look(name) is not null || !Directory.Exists(name) ? [name]
        : ScenarioSearch.Below(name) is { IsEmpty: false } below ? below
        : throw new FileNotFoundException(
            $"There is no scenario in \"{name}\" or the folders below it. A scenario is a .yaml file with a line \"scenario: TITLE\". To start one: apparat new my-organisation",
            name
        );

    /// <summary>The scenarios that can be named by what has been typed so far: those in the folder typed, and the shipped ones.</summary>
    internal static IEnumerable<string> StartingWith(string typed) =>
        Beside(typed).Concat(Shipped()).Where(n => n.StartsWith(typed, StringComparison.OrdinalIgnoreCase)).Distinct();

    // Scenarios in the folder in which a name would lie, named in the same way.
    private static IEnumerable<string> Beside(string name)
    {
        var folder = name[..(name.LastIndexOf('/') + 1)];
        var at = folder.Length == 0 ? "." : folder;
        return !Directory.Exists(at)
            ? []
            : Directory
                .EnumerateDirectories(at)
                .Where(f => File.Exists(Path.Combine(f, MainFile)))
                .Concat(Directory.EnumerateFiles(at, "*.yaml").Where(f => Path.GetFileName(f) != LintSettingsReader.FileName))
                .Select(f => folder + Path.GetFileName(f))
                .Order(StringComparer.Ordinal);
    }

    // Many forget the shelf on which a shipped scenario lies.
    private static string? Meant(string name)
    {
        var shipped = Shipped();
        return Nearest.To(name, Beside(name).Concat(shipped))
            ?? (Nearest.To(name, shipped.Select(s => s.Split('/')[^1])) is { } last ? shipped.First(s => s.Split('/')[^1] == last) : null);
    }

    private static string FindYaml(string name) =>
        Find(name) is var path && ScenarioSearch.IsProse(path)
            ? throw new DocumentException(
                DocumentProblem.OtherFormat,
                $"{name} is a document, and this command needs a scenario. {OwnRules.NeedPeople(name.Contains(' ') ? $"\"{name}\"" : name)}"
            )
            : path;

    /// <summary>Whether a name leads to a file or folder, as a path or as a short name.</summary>
    internal static bool IsAtHand(string name) =>
        Path.Exists(name) || Look(name) is not null || Shelves().Any(shelf => Path.Exists(Path.Combine(shelf, name)));

    internal static string? Look(string name)
    {
        if (File.Exists(name))
            return name;
        if (FileOfFolder(name) is { } own)
            return own;
        foreach (var folder in Shelves())
        {
            if (FileOfFolder(Path.Combine(folder, name)) is { } file)
                return file;
            var other = Path.Combine(folder, name.EndsWith(".yaml", StringComparison.Ordinal) ? name : name + ".yaml");
            if (File.Exists(other))
                return other;
        }
        return null;
    }

    private static string? FileOfFolder(string folder)
    {
        var (main, recorded) = (Path.Combine(folder, MainFile), Path.Combine(folder, RecordedFile));
        return !File.Exists(main) ? null
            : File.Exists(recorded) && HasRecordedStart(InputFile.Read(recorded)) ? recorded
            : main;
    }

    private static bool HasRecordedStart(ReadOnlySpan<byte> file) =>
        file.StartsWith("recorded start:"u8) || file.IndexOf("\nrecorded start:"u8) >= 0;

    /// <summary>Whether a file is a folder's own scenario or its recorded start. The two share the folder's tables and answer.</summary>
    internal static bool IsOfItsFolder(string file) =>
        Path.GetFileName(file) == MainFile || Path.GetFileName(FileOfFolder(Path.GetDirectoryName(file) ?? "")) == Path.GetFileName(file);

    /// <summary>What to call the file on which a folder's recorded start is based, and which games play. Any other name stays as it is.</summary>
    internal static string WithoutRecordedStart(string name) =>
        $"{name.TrimEnd('/', '\\')}/{MainFile}" is var main && Path.GetFileName(Look(name)) == RecordedFile && Look(main) is not null
            ? main
            : name;

    /// <summary>The short names of the scenarios that are at hand.</summary>
    public static ImmutableArray<string> Shipped() =>
        [
            .. Shelves()
                .Take(1)
                .SelectMany(s =>
                    Directory
                        .EnumerateFiles(s, "scenario.yaml", SearchOption.AllDirectories)
                        .Select(f => Path.GetRelativePath(s, Path.GetDirectoryName(f)!))
                )
                .Select(n => n.Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The file that makes a folder a scenario.</summary>
    internal const string MainFile = ScenarioReader.MainFile;

    /// <summary>The file of the game's script. An edition of the game has its own, named after it.</summary>
    internal const string GameScript = "dilemmas.yaml";

    private const string RecordedFile = "recorded.yaml";

    /// <summary>What stands for standard input where a scenario is named.</summary>
    public const string StandardInput = "-";

    /// <summary>Reads a scenario with everything there is to say about its files; <c>-</c> reads it from standard input.</summary>
    /// <exception cref="FileNotFoundException">Nothing is found.</exception>
    public static ReadResult Read(string name)
    {
        if (name != StandardInput)
        {
            var path = FindYaml(name);
            return Reader.Read(path) with { Folder = FolderOf(path) };
        }
        var (file, bytes, folder) = Open(name);
        return Reader.Read(file, bytes, InputFile.Beside(folder));
    }

    /// <summary>Reads a scenario that must be usable, and keeps the files it was read from.</summary>
    /// <exception cref="FileNotFoundException">Nothing is found.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    public static ScenarioSource LoadSource(string name)
    {
        var (file, bytes, folder) = Open(name);
        var files = ImmutableSortedDictionary.CreateBuilder<string, byte[]>(StringComparer.Ordinal);
        files[file] = bytes;
        var beside = InputFile.Beside(folder);
        var result = Reader.Read(file, bytes, other =>
        {
            if (beside(other) is not { } content)
                return null;
            files[other.Replace('\\', '/')] = content;
            return content;
        });
        if (!result.IsUsable)
            throw new ScenarioException(name == StandardInput ? result : result with { Folder = FolderOf(Path.Combine(folder, file)) });
        return new(result.Scenario!, ShortName(name, folder, file), file, files.ToImmutable());
    }

    /// <summary>Reads a scenario that must be usable.</summary>
    /// <exception cref="FileNotFoundException">Nothing is found.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    public static Scenario Load(string name)
    {
        var result = Read(name);
        return result.IsUsable ? result.Scenario! : throw new ScenarioException(result);
    }

    /// <summary>
    /// Sentences of change, with each name of a file replaced by the sentences in it: one a line, empty lines and those that start with #
    /// left out.
    /// </summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    internal static ImmutableArray<string> Changes(IEnumerable<string> sentences)
    {
        return
        [
            .. sentences.SelectMany(s =>
                !File.Exists(s) ? [s]
                : new FileInfo(s).Length > YamlText.MostBytes ? throw new IOException($"{s} is too large for a list of changes.")
                : Lines(s).Where(l => l[0] != '#')
            ),
        ];
    }

    /// <summary>The lines of a file that say anything; <c>-</c> reads standard input.</summary>
    /// <exception cref="ScenarioException">It is no text.</exception>
    internal static ImmutableArray<string> Lines(string file)
    {
        var diagnostics = new Diagnostics();
        byte[] bytes;
        if (file == StandardInput)
        {
            using var input = Console.OpenStandardInput();
            bytes = InputFile.Read(input);
        }
        else
            bytes = InputFile.Read(file);
        var text = TextFile.Read(file == StandardInput ? "standard input" : Path.GetFileName(file), bytes, diagnostics)
            ?? throw ScenarioException.Of(diagnostics.All);
        return [.. text.Split('\n').Select(l => l.Trim(' ', '\t', '\0')).Where(l => l.Length > 0)];
    }

    /// <summary>Reads changes as people say them, such as "strike C6" or "kappa is 0.03", and <c>name=value</c> settings.</summary>
    /// <exception cref="ScenarioException">One of them cannot be read.</exception>
    public static Amendment? Change(Scenario scenario, IEnumerable<string> sentences, IEnumerable<string> settings)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var diagnostics = new Diagnostics();
        var reader = new AmendmentReader(scenario, Words.Of(scenario), diagnostics);
        var changes = sentences
            .Select(s => reader.Read(WhatIf.IsQuestion(s) ? ChangeAsked(scenario, s, diagnostics) : PlainText.Of(s)))
            .Concat(settings.Select(s => reader.ReadSetting(PlainText.Of(s))))
            .ToList();
        if (diagnostics.HasErrors)
            throw ScenarioException.Of(diagnostics.All);
        return changes.Count switch
        {
            0 => null,
            1 => changes[0],
            _ => new Together([.. changes!]),
        };
    }

    /// <summary>
    /// The scenario with changes made in all its versions; its digest is then that of the files and the changes, so that nothing stored of the
    /// unchanged scenario is taken for it.
    /// </summary>
    /// <exception cref="ScenarioException">One of them cannot be read.</exception>
    public static Scenario Amended(Scenario scenario, IEnumerable<string> sentences, IEnumerable<string> settings) =>
        Amended(scenario, Change(scenario, sentences, settings));

    internal static Scenario Amended(Scenario scenario, Amendment? change) =>
        change is not null
            ? PeriodChange.StartOf(scenario, change).With(change) with
            {
                Digest = Fingerprint.Of($"{scenario.Digest}|{change.Describe(scenario)}").ToString(),
            }
            : scenario;

    private static string ChangeAsked(Scenario scenario, string question, Diagnostics diagnostics)
    {
        var reading = WhatIf.Read(scenario, question);
        if (reading.Change is null)
            diagnostics.Error(
                "APP310",
                SourceSpan.Nowhere,
                reading.Says,
                repair: reading.Instead.IsEmpty ? null : $"You can ask: {string.Join(" ", reading.Instead)}"
            );
        return reading.Change is null || scenario.RealSeats is null
            ? reading.Change ?? ""
            : PeriodChange.Of(scenario, question, reading).WordsWithStart;
    }

    /// <summary>A path from the current folder with forward slashes, the same on every machine.</summary>
    internal static string FromHere(string path) =>
        Path.GetRelativePath(Directory.GetCurrentDirectory(), Path.GetFullPath(path)).Replace('\\', '/');

    internal static string FolderOf(string file) => FromHere(file)[..(FromHere(file).LastIndexOf('/') + 1)];

    private static (string File, byte[] Bytes, string Folder) Open(string name)
    {
        if (name == StandardInput)
        {
            using var input = Console.OpenStandardInput();
            return ("scenario.yaml", InputFile.Read(input), Directory.GetCurrentDirectory());
        }
        var path = Path.GetFullPath(FindYaml(name));
        return (Path.GetFileName(path), InputFile.Read(path), Path.GetDirectoryName(path)!);
    }

    private static string ShortName(string name, string folder, string file) =>
        name == StandardInput ? "stdin"
        : IsOfItsFolder(Path.Combine(folder, file)) ? Path.GetFileName(folder)
        : Path.GetFileNameWithoutExtension(file);

    internal static IEnumerable<string> Shelves()
    {
        for (var folder = new DirectoryInfo(Directory.GetCurrentDirectory()); folder is not null; folder = folder.Parent)
        {
            var shelf = Path.Combine(folder.FullName, "scenarios");
            if (Directory.Exists(shelf))
                yield return shelf;
        }
        var shipped = Path.Combine(AppContext.BaseDirectory, "scenarios");
        if (Directory.Exists(shipped))
            yield return shipped;
    }
}

/// <summary>A scenario with the files it was read from, so that a results folder can include them.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Name">A short name for what is made from it: that of its folder, or of its file.</param>
/// <param name="Main">The name of its own file.</param>
/// <param name="Files">All its files by their names, seen from its folder.</param>
public sealed record ScenarioSource(Scenario Scenario, string Name, string Main, ImmutableSortedDictionary<string, byte[]> Files);
