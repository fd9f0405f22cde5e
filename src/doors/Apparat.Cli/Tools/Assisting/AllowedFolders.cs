namespace Apparat.Cli;

/// <summary>The folders that were named at the start. Only documents and tables below them are read, wherever a link may lead.</summary>
internal sealed class AllowedFolders
{
    private const int MostLinks = 40;

    private static readonly EnumerationOptions Below = new()
    {
        RecurseSubdirectories = true,
        MaxRecursionDepth = 4,
        AttributesToSkip = FileAttributes.Hidden | FileAttributes.System | FileAttributes.ReparsePoint,
    };

    private readonly string[] _named;

    public AllowedFolders(string[] named)
    {
        Missing = Array.FindAll(named, folder => !Directory.Exists(folder));
        _named = [.. named.Except(Missing, StringComparer.Ordinal).Select(Path.GetFullPath)];
        if (_named is [] && Missing is [var missing, ..])
            throw new UsageException($"There is no folder \"{missing}\". Name the folder that holds your documents, with its whole path.");
        All = Array.ConvertAll(_named, folder => WithoutLinks(folder, MostLinks));
    }

    /// <summary>Those that are not there, such as one on a drive that is unplugged.</summary>
    public string[] Missing { get; }

    /// <summary>Where they really are.</summary>
    public string[] All { get; }

    /// <summary>Named from their folder, if there is only one.</summary>
    public IEnumerable<string> Documents =>
        from folder in All
        from file in Directory.EnumerateFiles(folder, "*", Below)
        where DocumentReader.IsDocument(file) && !Path.GetFileName(file).Contains(SaveReviewTool.Suffix, StringComparison.Ordinal)
        select All.Length == 1 ? Path.GetRelativePath(folder, file) : file;

    /// <summary>The real path of a document, given whole or from one of the folders.</summary>
    public string Find(string path) =>
        Find(path, DocumentReader.IsDocument, $"This is no document. Apparat reads {DocumentLoader.Formats}.");

    /// <summary>The same for a list of members.</summary>
    public string FindTable(string path) =>
        Find(
            path,
            FileKinds.MayHoldList,
            "This is no list. Apparat reads spreadsheets, CSV, JSON, web pages, Markdown, text and Word files."
        );

    private string Find(string path, Func<string, bool> isOfItsKind, string refusal)
    {
        if (All is [])
            throw new ToolException("No folder was named at the start. Send text, or ask the user to start \"apparat mcp FOLDER\".");
        // The spelling is checked first: even a look at another path might reach the network, or tell what is there.
        var files = All.Where(_ => !path.Contains('\0'))
            .Select(folder => Path.GetFullPath(path, folder))
            .Where(file => IsBelow(file, [.. _named, .. All]))
            .Select(file => WithoutLinks(file, MostLinks))
            .Where(file => IsBelow(file, All))
            .ToList();
        if (files is [])
            throw new ToolException($"This path leads out of {string.Join(" and ", All)}. Ask the user to copy the document there.");
        var found = files.Find(File.Exists)
            ?? throw new ToolException("There is no such file. Call read_document without arguments for a list.");
        return !isOfItsKind(found) ? throw new ToolException(refusal)
            // A pipe has no length either, and reading it would wait for ever.
            : new FileInfo(found).Length == 0 ? throw new ToolException("This file is empty. Choose another one.")
            : found;
    }

    private static bool IsBelow(string file, string[] folders) =>
        folders
            .Select(folder => Path.GetRelativePath(folder, file))
            .Any(way => !Path.IsPathRooted(way) && way.Split(Path.DirectorySeparatorChar)[0] != "..");

    // Each step is taken from a real folder, as the system does it: ".." after a link leads up from the link's target.
    private static string WithoutLinks(string path, int linksLeft)
    {
        var real = Path.GetPathRoot(path)!;
        foreach (var name in path[real.Length..].Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries))
        {
            var next = Path.GetFullPath(name, real);
            real =
                new FileInfo(next).LinkTarget is not { } target ? next
                : linksLeft > 0 ? WithoutLinks(Path.Combine(real, target), linksLeft - 1)
                : throw new IOException("This path has links that lead in a circle. Name the file itself.");
        }
        return real;
    }
}
