namespace Apparat.Tests;

/// <summary>The files the tests look at beyond what is compiled.</summary>
internal static class Repository
{
    /// <summary>The folder that holds the solution.</summary>
    public static string Root => Golden.Root;

    /// <summary>The folder of each project of the program, by its name.</summary>
    public static IReadOnlyDictionary<string, string> Projects { get; } =
        Directory
            .EnumerateFiles(
                Path.Combine(Root, "src"),
                "*.csproj",
                new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 }
            )
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), file => Path.GetDirectoryName(file)!);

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
