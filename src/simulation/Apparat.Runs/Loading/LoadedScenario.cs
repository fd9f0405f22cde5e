using System.Collections.Concurrent;

namespace Apparat.Runs;

/// <summary>A scenario that has been read, with whatever calls have made from it.</summary>
internal sealed class LoadedScenario(Lazy<ReadResult> read, Lazy<Scenario> forTheGame)
{
    private readonly ConcurrentDictionary<Type, object> _kept = new();

    public LoadedScenario(Scenario game)
        : this(new Lazy<ReadResult>(new ReadResult(game, [], ImmutableDictionary<string, ImmutableArray<string>>.Empty, [])), new(game)) { }

    public Scenario Scenario => Read.Scenario!;

    /// <summary>What games play. They keep the file on which a recorded start is based, so that stored games keep their votes.</summary>
    public Scenario ForTheGame => forTheGame.Value;

    /// <summary>Its short name, if it comes with Apparat.</summary>
    public string? ShippedAs { get; private init; }

    /// <summary>Where the files of a shipped scenario lie.</summary>
    public string? Folder => ShippedAs is null ? null : FolderOf(ShippedAs);

    /// <summary>What reading gave.</summary>
    public ReadResult Read => read.Value;

    /// <summary>Gives the bytes of a file beside it, or null.</summary>
    public Func<string, byte[]?> FileBeside { get; private init; } = _ => null;

    /// <summary>False for a version of a scenario that has a file of its own beside the main one.</summary>
    public bool IsMainFile { get; private init; } = true;

    private IEnumerable<string> Changes { get; init; } = [];

    private static string Shelf => Path.Combine(AppContext.BaseDirectory, "scenarios");

    public static string FolderOf(string shipped) => Path.Combine(Shelf, shipped);

    public static IEnumerable<string> ShippedNames() =>
        Directory
            .EnumerateFiles(Shelf, ScenarioFile.MainFile, SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Shelf, Path.GetDirectoryName(file)!).Replace('\\', '/'))
            .Order(StringComparer.Ordinal);

    /// <summary>The name may come from a link, so it is never taken as a path.</summary>
    private static string KnownFolderOf(string name) =>
        ShippedNames().Contains(name)
            ? FolderOf(name)
            : throw new RefusedCallException("This link names a scenario that does not come with this version of Apparat.");

    public static LoadedScenario Shipped(string name)
    {
        var folder = KnownFolderOf(name);
        return new(
            new(() => ScenarioFile.Read(folder) is var read && read.IsUsable ? read : throw new ScenarioException(read)),
            new(() => ScenarioFile.Load(ScenarioFile.WithoutRecordedStart(folder)))
        )
        {
            ShippedAs = name,
            FileBeside = InputFile.Beside(folder),
        };
    }

    /// <summary>A game as the command line names it, with the changes asked for there.</summary>
    public static LoadedScenario Named(string name, IEnumerable<string> changes)
    {
        name = ScenarioFile.WithoutRecordedStart(name);
        return new(ScenarioFile.Amended(ScenarioFile.Load(name).WithoutRealSeats(), changes, []))
        {
            FileBeside = FilesBeside(name),
            Changes = changes,
            IsMainFile = name != ScenarioFile.StandardInput && Path.GetFileName(ScenarioFile.Find(name)) == ScenarioFile.MainFile,
        };
    }

    public static Func<string, byte[]?> FilesBeside(string name) =>
        name == "-" ? _ => null : InputFile.Beside(Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(name)))!);

    /// <summary>Reads the files that a visitor chose. A browser does not say in which folders they lay.</summary>
    public static LoadedScenario Sent(Dictionary<string, byte[]> files)
    {
        var main = files.Count == 1 ? files.Keys.Single() : ScenarioFile.MainFile;
        var bytes = Beside(main) ?? throw new RefusedCallException($"Choose {main} together with the tables and sources that it names.");
        return new(Parse(main, bytes, Beside).WithoutRealSeats()) { FileBeside = Beside };

        byte[]? Beside(string name) => files.GetValueOrDefault(Path.GetFileName(name));
    }

    /// <summary>Reads another scenario beside this one, with the same changes.</summary>
    public Scenario ReadBeside(string file) => ScenarioFile.Amended(Parse(file, Required(file), FileBeside), Changes, []);

    /// <exception cref="RefusedCallException">There is no such file beside the scenario.</exception>
    public byte[] Required(string file) =>
        FileBeside(file) ?? throw new RefusedCallException($"The file {file} is missing. Put it with {ScenarioFile.MainFile}.");

    private static Scenario Parse(string file, byte[] bytes, Func<string, byte[]?> beside)
    {
        var read = new ScenarioReader(Words.Lexicon).Read(file, bytes, beside);
        return read.Diagnostics.FirstOrDefault(d => d.Severity == Severity.Error) is { } error
            ? throw RefusedCallException.At(error.Span, error.Message)
            : read.Scenario!;
    }

    /// <summary>Makes one thing of each type, and keeps it for later calls.</summary>
    public T Kept<T>(Func<LoadedScenario, T> make)
        where T : class => (T)_kept.GetOrAdd(typeof(T), static (_, given) => given.make(given.open), (make, open: this));
}
