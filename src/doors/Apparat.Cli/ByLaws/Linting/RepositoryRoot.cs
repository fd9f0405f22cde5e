namespace Apparat.Cli;

/// <summary>The top of the repository that a command is used in.</summary>
internal static class RepositoryRoot
{
    /// <summary>A path as seen from there, with forward slashes; outside a repository as seen from the current folder.</summary>
    /// <param name="file">A path from the current folder.</param>
    public static string PathOf(string file)
    {
        return Find(Directory.GetCurrentDirectory()) is { } root
            ? Path.GetRelativePath(root, Path.GetFullPath(file)).Replace('\\', '/')
            : file;
    }

    // In a work tree .git is a file; a runner may check out without it and then names the folder.
    private static string? Find(string? folder)
    {
        for (var at = folder; at is not null; at = Path.GetDirectoryName(at))
        {
            if (Path.Exists(Path.Combine(at, ".git")))
                return at;
        }
        var workspace = Environment.GetEnvironmentVariable("GITHUB_WORKSPACE");
        return workspace is { Length: > 0 } && folder?.StartsWith(workspace, StringComparison.Ordinal) == true ? workspace : null;
    }
}
