using System.CommandLine.Parsing;

namespace Apparat.Tests;

/// <summary>Runs the commands of <c>commands.txt</c> on files that released versions read and wrote.</summary>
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

    /// <summary>What this build answers. Several tests read it, so it is asked once.</summary>
    internal async Task<List<(string Command, Said Said)>> Answers() => _answers ??= await AnswersOf(Run);

    internal async Task<List<(string Command, Said Said)>> AnswersOf(Func<string[], Task<Said>> program)
    {
        var before = Directory.GetCurrentDirectory();
        Directory.SetCurrentDirectory(Path("."));
        try
        {
            var answers = new List<(string, Said)>();
            foreach (var command in (await File.ReadAllLinesAsync(Kept("commands.txt"))).Where(line => !line.StartsWith('#')))
                answers.Add((command, await program([.. CommandLineParser.SplitCommandLine(command), "--json"])));
            return answers;
        }
        finally
        {
            Directory.SetCurrentDirectory(before);
        }
    }
}
