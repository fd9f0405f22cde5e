namespace Apparat;

/// <summary>The other files that a document or a scenario is made of.</summary>
internal static class IncludedFiles
{
    /// <summary>Their full paths, also of those that they include in turn. Some may be missing.</summary>
    public static List<string> Of(string file, CancellationToken cancel)
    {
        var main = Path.GetFullPath(file);
        if (!ScenarioSearch.IsDocument(main))
            return File.Exists(main) && !ScenarioSearch.IsUnusualText(main) ? OfScenario(main) : [];
        var ending = Path.GetExtension(main).ToLowerInvariant();
        List<string> found = [main];
        for (var at = 0; at < found.Count && ending is ".tex" or ".rst"; at++)
        {
            var includer = found[at];
            found = [.. found.Union(NamesIn(includer, ending, cancel).Select(name => Find(name, ending, includer, main)))];
        }
        return found[1..];
    }

    private static List<string> OfScenario(string main)
    {
        var folder = Path.GetDirectoryName(main)!;
        var (beside, asked) = (InputFile.Beside(folder), new List<string>());
        new ScenarioReader(Words.Lexicon).Read(Path.GetFileName(main), InputFile.Read(main), name =>
        {
            asked.Add(Path.GetFullPath(name.Replace("\0", ""), folder));
            return beside(name);
        });
        return asked;
    }

    private static List<string> NamesIn(string file, string ending, CancellationToken cancel)
    {
        try
        {
            return File.Exists(file) && !file.EndsWith(".pdf", StringComparison.OrdinalIgnoreCase)
                ? DocumentReader.IncludedBy(new(file, InputFile.ReadShared(file, DocumentReader.MostBytes)), ending, cancel)
                : [];
        }
        catch (DocumentException)
        {
            return [];
        }
    }

    // LaTeX looks from the main file, and reStructuredText from the one that includes. Both let the ending be left out.
    private static string Find(string name, string ending, string includer, string main)
    {
        var path = Path.GetFullPath(name.Replace("\0", ""), Path.GetDirectoryName(ending is ".tex" ? main : includer)!);
        return File.Exists(path + ending) ? path + ending : path;
    }
}
