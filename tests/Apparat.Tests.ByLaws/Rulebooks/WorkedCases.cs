using Apparat.Reviewing.Asking;

namespace Apparat.Tests;

/// <summary>The files in <c>Cases/rulebooks</c>. A case is a paragraph: "# " and its name, lines "> " of input, and the result.</summary>
internal static class WorkedCases
{
    private const string Mark = "> ";
    private static readonly string Folder = Path.Combine(Golden.Root, "tests", "Cases", "rulebooks");

    public static TheoryData<string> In(string file) => [.. Read(file).Select(NameOf)];

    /// <summary>Holds one case to what its input gives. Empty lines of the result are left out.</summary>
    public static void Hold(string file, string name, Func<string[], IEnumerable<string>> resultOf)
    {
        var cases = Read(file);
        var at = Array.FindIndex(cases, text => NameOf(text) == name);
        var input = cases[at].Split('\n').Where(line => line.StartsWith(Mark, StringComparison.Ordinal)).ToList();
        var result = resultOf([.. input.Select(line => line[Mark.Length..])]).Where(line => line.Length > 0);
        cases[at] = string.Join('\n', [$"# {name}", .. input, .. result]);
        Golden.Holds($"{string.Join("\n\n", cases)}\n", Folder, file);
    }

    /// <summary>" [1 3]" for the first and the third clause, or nothing.</summary>
    public static string Cite(IEnumerable<Excerpt> clauses) =>
        string.Join(' ', clauses.Select(clause => clause.Id)) is [_, ..] ids ? $" [{ids}]" : "";

    private static string[] Read(string file) => File.ReadAllText(Path.Combine(Folder, file)).Trim().Split("\n\n");

    private static string NameOf(string text) => text["# ".Length..text.IndexOf('\n', StringComparison.Ordinal)];
}
