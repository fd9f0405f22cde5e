using System.Collections.Concurrent;

namespace Apparat.Cli;

/// <summary>The cases that come with Apparat. The tools take only their names, and never a path.</summary>
internal sealed class ShippedCases
{
    private readonly ConcurrentDictionary<string, LoadedScenario> _open = new();

    /// <summary>Held while sentences are compared with a record, whose lexer keeps what it has read.</summary>
    public Lock RecordLock { get; } = new();

    public LoadedScenario Open(ToolArguments arguments) => _open.GetOrAdd(arguments.Text("case")!, LoadedScenario.Shipped);

    /// <summary>Puts the names that each tool takes into the list of tools.</summary>
    public string FillIn(string tools)
    {
        var scenarios = LoadedScenario.ShippedNames().ToList();
        var votes = Directory.EnumerateDirectories(LoadedScenario.FolderOf("votes")).Select(folder => $"votes/{Path.GetFileName(folder)}");
        (string Mark, IEnumerable<string> Names)[] lists =
        [
            ("with a record", scenarios.Where(name => RecordFiles.Ledgers.Any(file => Path.Exists(In(name, file))))),
            ("with votes", scenarios.Where(name => Path.Exists(In(name, "recount"))).Concat(votes.Order(StringComparer.Ordinal))),
            ("with a question", scenarios.Where(name => File.ReadLines(In(name, ScenarioFile.MainFile)).Any(line => line == "question:"))),
        ];
        return lists.Aggregate(tools, (text, list) => text.Replace($"CASES {list.Mark}", string.Join("\", \"", list.Names)));

        static string In(string name, string file) => Path.Combine(LoadedScenario.FolderOf(name), file);
    }
}
