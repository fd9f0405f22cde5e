using System.CommandLine.Parsing;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Works in a copy of the files that releases read and stored. Each wrote its own folder; never make those again with a later one.</summary>
public abstract class OnReleasedFiles : AtTheConsole
{
    private static List<(string Command, Said Said)>? _answers;

    protected OnReleasedFiles()
    {
        foreach (var (name, bytes) in Files(Kept("files")))
        {
            Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path(name))!);
            File.WriteAllBytes(Path(name), bytes);
        }
    }

    internal static string Kept(string name) => System.IO.Path.Combine(Golden.Root, "tests", "Apparat.Tests.System", "Released", name);

    /// <summary>Some fields of each object, as in "Marsh 3, Quill 2".</summary>
    internal static string Listed(IEnumerable<JsonNode?> objects, params string[] fields) =>
        string.Join(", ", objects.Select(one => string.Join(' ', fields.Select(field => $"{one![field]}"))));

    internal static IEnumerable<string> EventIdsIn(string calendar) =>
        File.ReadLines(calendar).Where(line => line.StartsWith("UID:", StringComparison.Ordinal)).Select(line => line.Split(':', '@')[1]);

    internal JsonNode JsonIn(string file) => JsonNode.Parse(File.ReadAllText(Path(file)))!;

    /// <summary>Runs a command that must succeed.</summary>
    internal async Task<JsonNode> JsonOf(params string[] command)
    {
        var said = await Run([.. command, "--json"]);
        Assert.True(said.Code == ExitCode.Done, $"Exit code {said.Code}: {said.Error}");
        return said.Json;
    }

    /// <summary>The columns that older results have for parameters without effect.</summary>
    protected static readonly string[] RetiredColumns =
    [
        "param_b_ban",
        "param_ban_memory",
        "param_foresight",
        "param_graduated",
        "param_slow_step",
    ];

    /// <summary>What the commands of <c>commands.txt</c> answer. Several tests read it, so it is asked once.</summary>
    internal async Task<List<(string Command, Said Said)>> Answers() => _answers ??= await RunCommands();

    private async Task<List<(string Command, Said Said)>> RunCommands()
    {
        var before = Directory.GetCurrentDirectory();
        Directory.SetCurrentDirectory(Path("."));
        try
        {
            var answers = new List<(string, Said)>();
            foreach (var command in (await File.ReadAllLinesAsync(Kept("commands.txt"))).Where(line => !line.StartsWith('#')))
                answers.Add((command, await Run([.. CommandLineParser.SplitCommandLine(command), "--json"])));
            return answers;
        }
        finally
        {
            Directory.SetCurrentDirectory(before);
        }
    }
}
