using System.Collections.Concurrent;

namespace Apparat.Bench;

/// <summary>Classes of one test project that run in one process.</summary>
internal sealed record TestStage(string Project, string[] Classes);

/// <summary>Puts all quick tests in stages, with those first that are likeliest to notice a mutant.</summary>
internal sealed class TestOrder
{
    private readonly List<TestClass> _classes = [];
    private readonly ConcurrentBag<(string File, string Class)> _catches;
    private readonly string _catchesFile;
    private readonly Lock _writing = new();

    public TestOrder(string root, TestFolder built)
    {
        foreach (var project in built.Projects)
        {
            var files = Directory
                .EnumerateFiles(Path.Combine(root, "tests", project), "*.cs", SearchOption.AllDirectories)
                .ToLookup(Path.GetFileNameWithoutExtension);
            _classes.AddRange(
                from name in built.ClassesOf(project)
                let own = files[name.Split('.')[^1]]
                select new TestClass(project, name, [.. own.Select(file => Directory.GetParent(file)!.Name)], [.. own.SelectMany(WordsIn)])
            );
        }
        _catchesFile = Path.Combine(root, "artifacts", "mutants", "catches.tsv");
        var lines = File.Exists(_catchesFile) ? File.ReadAllLines(_catchesFile) : [];
        _catches = [.. lines.Select(line => line.Split('\t')).Select(cells => (cells[0], cells[^1]))];
    }

    public IEnumerable<TestStage> For(Mutant mutant)
    {
        var ranked = _classes.ConvertAll(test => (test.Project, test.Name, Rank: Rank(test, mutant.Path)));
        return from test in ranked
            group test.Name by (test.Rank, test.Project) into stage
            orderby stage.Key.Rank, ranked.Where(test => test.Project == stage.Key.Project).Average(test => test.Rank)
            select new TestStage(stage.Key.Project, [.. stage]);
    }

    /// <summary>Notes which class caught a mutant, for this run and later ones.</summary>
    public void Remember(Mutant mutant, string testClass)
    {
        _catches.Add((mutant.Path, testClass));
        lock (_writing)
            File.AppendAllLines(_catchesFile, [$"{mutant.Path}\t{testClass}"]);
    }

    private static string[] WordsIn(string file) =>
        string.Concat(File.ReadAllText(file).Select(one => char.IsLetter(one) ? one : ' ')).Split(' ');

    private int Rank(TestClass test, string file)
    {
        var type = Path.GetFileNameWithoutExtension(file);
        var folders = file.Split('/', '.')[..^2];
        var nearest = folders.LastOrDefault(folder => _classes.Exists(one => one.Folders.Contains(folder)), "");
        var isNear = folders.Intersect(test.Folders).Any();
        var isInProject = _classes.Exists(one => one.Project == test.Project && one.Folders.Contains(nearest));
        var namesType = test.Words.Contains(type);
        var namesFolder = test.Name.Contains(folders[^1].TrimEnd('s'), StringComparison.Ordinal);
        var caught = _catches.Where(one => one.Class == test.Name).Select(one => one.File).ToList();
        bool[] signs =
        [
            caught.Contains(file) || (namesType && isNear),
            (namesFolder && isNear)
                || (namesType && isInProject)
                || caught.Exists(other => Path.GetDirectoryName(other) == Path.GetDirectoryName(file)),
            test.Folders.Contains(nearest),
            isNear || namesType,
        ];
        return signs.TakeWhile(holds => !holds).Count();
    }

    private sealed record TestClass(string Project, string Name, string[] Folders, HashSet<string> Words);
}
