using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary>What to type, and what comes of it: <c>scenarios/examples.txt</c>, kept beside the cases it names.</summary>
internal static class UsageExamples
{
    private static readonly Dictionary<string, string> ByCommand = Read();

    /// <summary>The examples of a command, as help prints them.</summary>
    /// <exception cref="KeyNotFoundException">It has none.</exception>
    public static string Of(string command) => ByCommand[command];

    /// <summary>The words of a command's first example, after <c>apparat</c>.</summary>
    public static string[] FirstOf(string command) => [.. CommandLineParser.SplitCommandLine(Of(command).Split('\n', '>')[0]).Skip(1)];

    public static IEnumerable<string> Commands => ByCommand.Keys;

    // Blocks with an empty line between them; each starts with the name of its command, and the rest is printed as it stands.
    private static Dictionary<string, string> Read() =>
        EmbeddedText
            .Of(typeof(UsageExamples), "examples.txt")
            .Split("\n\n", StringSplitOptions.RemoveEmptyEntries)
            .Select(block => block.Trim('\n'))
            .Where(block => !block.StartsWith('#'))
            .Select(block => block.Split('\n', 2))
            .ToDictionary(block => block[0], block => block[1] + "\n");
}
