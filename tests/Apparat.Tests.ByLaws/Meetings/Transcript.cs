namespace Apparat.Tests;

/// <summary>
/// A file in <c>tests/Cases</c> with inputs such as "ask: Who may vote?", each followed by its indented output.
/// An empty line begins another case, and "#" a comment. Only the output is recorded.
/// </summary>
internal static class Transcript
{
    /// <summary>Keeps the state of one case.</summary>
    public interface IPlayer
    {
        IEnumerable<string> Play(string verb, string text);
    }

    /// <summary>Each case of a folder, by its file and its number in that.</summary>
    public static IEnumerable<TheoryDataRow<string, int>> CasesIn(string folder) =>
        from path in Directory.EnumerateFiles($"{Golden.Root}/tests/Cases/{folder}").Order(StringComparer.Ordinal)
        from number in Enumerable.Range(1, Read(path).Length)
        select new TheoryDataRow<string, int>($"{folder}/{Path.GetFileName(path)}", number);

    /// <summary>Holds a case to what its inputs give now.</summary>
    public static void Holds(string file, int number, IPlayer player)
    {
        var (cases, lines) = (Read($"{Golden.Root}/tests/Cases/{file}"), new List<string>());
        foreach (var line in cases[number - 1].Split('\n').Where(line => line is not [' ', ..]))
        {
            lines.Add(line);
            if (line is not ['#', ..] && line.Split(':', 2, StringSplitOptions.TrimEntries) is [var verb, var text])
                lines.AddRange(player.Play(verb, text).Select(output => $"    {output}"));
        }
        cases[number - 1] = string.Join('\n', lines);
        Golden.Holds($"{string.Join("\n\n", cases)}\n", "tests", "Cases", file);
    }

    private static string[] Read(string path) => File.ReadAllText(path).TrimEnd().Split("\n\n");
}
