namespace Apparat.Cli;

/// <summary>Finds the chapters that a command line names: a file of them, or a folder that has one.</summary>
internal static class NamedChapters
{
    /// <summary>Null if the name leads to none.</summary>
    public static ChaptersFile? Find(string name)
    {
        if (PathOf(name) is not { } path)
            return null;
        var file = ChaptersFile.Of(Path.GetFileName(path), InputFile.Read(path));
        return file with { Read = file.Read with { Folder = ScenarioFile.FolderOf(path) } };
    }

    /// <summary>Whether a name that leads to chapters leads to a scenario too.</summary>
    public static bool HasScenario(string name) => ScenarioFile.Look(name) is { } file && !AreChapters(file);

    private static string? PathOf(string name)
    {
        if (ScenarioFile.Look(name) is { } file && AreChapters(file))
            return file;
        var folder = ScenarioFile.Shelves().Select(shelf => Path.Combine(shelf, name)).Prepend(name).FirstOrDefault(Path.Exists);
        return folder is not null && Path.Combine(folder, ChaptersFile.FileName) is var inside && File.Exists(inside) ? inside : null;
    }

    // A pipe has no length, and could not be read again.
    private static bool AreChapters(string file) =>
        Path.GetFileName(file) == ChaptersFile.FileName
        || (
            new FileInfo(file).Length > 0
            && TextFile.ReadQuietly(file, InputFile.Read(file), new Diagnostics()) is { } text
            && text.Split('\n').Any(line => line.StartsWith("chapters:", StringComparison.OrdinalIgnoreCase))
        );
}
