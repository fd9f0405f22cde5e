namespace Apparat.Tests;

/// <summary>The files the tests look at beyond what is compiled.</summary>
internal static class Repository
{
    /// <summary>The folder that holds the solution.</summary>
    public static string Root => Golden.Root;

    /// <summary>The text of every source file of the program by its path from the root.</summary>
    public static IEnumerable<(string Path, string Text)> Sources => Files("*.cs");

    /// <summary>The text of every file the program is built from, styles and starters among them, by its path from the root.</summary>
    public static IEnumerable<(string Path, string Text)> Everything => Files("*");

    private static IEnumerable<(string Path, string Text)> Files(string pattern) =>
        Directory
            .EnumerateFiles(Path.Combine(Root, "src"), pattern, SearchOption.AllDirectories)
            .Where(f => !f.Split(Path.DirectorySeparatorChar).Any(folder => folder is "obj" or "bin" or "node_modules"))
            .Select(f => (Path.GetRelativePath(Root, f), File.ReadAllText(f)));
}
