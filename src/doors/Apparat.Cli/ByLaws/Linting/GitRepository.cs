namespace Apparat.Cli;

/// <summary>What git shows of one repository since a commit. Paths run from its top, with forward slashes.</summary>
internal sealed class GitRepository
{
    private readonly Git _git;
    private readonly string? _start;

    // Git does not look at a file that is ignored, or that it was told to take for unchanged.
    private readonly HashSet<string> _watched = [];

    /// <param name="root">Its top folder.</param>
    /// <param name="since">A commit or a range; null if there is none, so that git can show nothing.</param>
    public GitRepository(string root, string? since)
    {
        (Root, _git) = (root, new(root));
        if (since is null)
            return;
        var fields = new Queue<string>(
            List("diff", "--name-status", "--find-renames", "--ignore-submodules=none", "-z", "--end-of-options", since, "--")
        );
        while (fields.TryDequeue(out var status))
        {
            var (before, now) = status[0] == 'R' ? (fields.Dequeue(), fields.Dequeue()) : (null, fields.Dequeue());
            Changed.UnionWith([before ?? now, now]);
            if (before is not null)
                OldNames[now] = before;
        }
        Changed.UnionWith(List("ls-files", "--others", "--exclude-standard", "-z"));
        _watched = [.. List("ls-files", "-v", "-z").Where(entry => entry[0] == 'H').Select(entry => entry[2..])];
        _start = StartOfRange(since);
    }

    public string Root { get; }

    /// <summary>The files and submodules that are new, changed or gone.</summary>
    public HashSet<string> Changed { get; } = [];

    /// <summary>By their new names.</summary>
    public Dictionary<string, string> OldNames { get; } = [];

    public bool MayHaveChanged(string path) =>
        Changed.Contains(path)
        || (!_watched.Contains(path) && new FileInfo(Path.Join(Root, path)) is { Exists: true } or { LinkTarget: not null });

    /// <summary>What stood at a path, or at its old name; null if nothing did.</summary>
    public GitEntry? Earlier(string path)
    {
        var old = OldNames.GetValueOrDefault(path, path);
        return
            _start is not null
            && _git.Text("--literal-pathspecs", "ls-tree", "--end-of-options", _start, old).Split(' ', '\t') is [var mode, _, var id, ..]
            ? new(old, mode, id)
            : null;
    }

    /// <summary>A file as git would check it out: fetched from LFS, for example.</summary>
    public byte[] Read(GitEntry file) => _git.Bytes("cat-file", "--filters", $"--path={file.Path}", file.Id);

    public string TargetOf(GitEntry link) => _git.Text("cat-file", "blob", link.Id);

    private string[] List(params string[] arguments) => _git.Text(arguments).Split('\0', StringSplitOptions.RemoveEmptyEntries);

    // git diff takes "A..B" as from A, and "A...B" as from the commit at which B left A. An end that is left out is HEAD.
    private string StartOfRange(string range)
    {
        string[] ends = [.. range.Replace("...", "..", StringComparison.Ordinal).Split("..").Select(end => end is "" ? "HEAD" : end)];
        return range.Contains("...", StringComparison.Ordinal) ? _git.Text("merge-base", "--end-of-options", ends[0], ends[1]) : ends[0];
    }
}

/// <summary>A file, link, folder or submodule in a commit.</summary>
internal sealed record GitEntry(string Path, string Mode, string Id)
{
    public bool IsFile => Mode.StartsWith("100", StringComparison.Ordinal);

    public bool IsLink => Mode == "120000";

    public bool IsSubmodule => Mode == "160000";
}
