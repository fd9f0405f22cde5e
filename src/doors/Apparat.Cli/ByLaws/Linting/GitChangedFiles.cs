namespace Apparat.Cli;

/// <summary>
/// The files of which git cannot show that they are as they were when the current branch left a commit, branch or tag. What the other side
/// has changed since then does not count. Every method throws <see cref="UsageException"/> if there is no git, no repository or no such commit.
/// </summary>
/// <param name="reference">The commit, branch or tag.</param>
/// <param name="say">Tells the user if another commit is compared with, or if something cannot be seen.</param>
internal sealed class GitChangedFiles(string reference, Action<string> say)
{
    private const int ShortId = 8;

    private readonly Dictionary<string, GitRepository> _byRoot = [];
    private readonly Dictionary<string, string[]?> _topAndPrefixByFolder = [];

    public string Reference => reference;

    /// <summary>The submodules that have changed, but whose files are not there.</summary>
    public List<(string File, string Reason)> Unseen { get; } = [];

    /// <summary>True if a file is among them, or a link on the way to it.</summary>
    public bool Touch(string file)
    {
        var places = LinkedPath.WayTo(file).ConvertAll(Find);
        if (places.TrueForAll(place => place is null))
            throw NoRepository(file);
        return places[^1] is null || places.Exists(place => place is var (repository, path) && repository.MayHaveChanged(path));
    }

    /// <summary>The same for a document or scenario, with all that it includes and the folder that it has to itself.</summary>
    public bool TouchRules(string file, CancellationToken cancel) =>
        Touch(file) || ChangedPartOf(file, cancel) is not null || (ScenarioFile.IsOfItsFolder(file) && TouchFolderOf(file));

    /// <summary>A file among them that the rules include; null if there is none.</summary>
    public string? ChangedPartOf(string file, CancellationToken cancel) =>
        IncludedFiles
            .Of(file, cancel)
            .Find(part =>
                (!File.Exists(part) && ScenarioSearch.IsDocument(file)) || Find(LinkedPath.WayTo(part)[^1]) is null || Touch(part)
            );

    /// <summary>True if a file of some name is among them that lies beside a file, or in a folder above it.</summary>
    public bool TouchAbove(string file, string name) =>
        Find(LinkedPath.WayTo(file)[^1]) is var (repository, place)
        && repository.Changed.Any(path => Path.GetFileName(path) == name && IsAtOrBelow(place, path[..^name.Length]));

    /// <summary>True if a file that was there when the branch left is among them. A file outside the repositories that were asked about is not.</summary>
    public bool WasEdited(string file) =>
        TopOf(Path.GetDirectoryName(Path.GetFullPath(file))!) is [var root, _]
        && _byRoot.ContainsKey(root)
        && Touch(file)
        && WasThere(file);

    public bool WasThere(string file) => EarlierEntry(file) is not null;

    /// <summary>What a file held when the branch left, and the name that it had; null if it was not there.</summary>
    public DocumentSource? Earlier(string file) =>
        EarlierEntry(file) is var (repository, entry) ? new(Path.GetFileName(entry.Path), repository.Read(entry)) : null;

    /// <summary>The full path that a renamed file had; null for any other.</summary>
    public string? OldNameOf(string file) =>
        Find(LinkedPath.WayTo(file)[^1]) is var (repository, path) && repository.OldNames.TryGetValue(path, out var old)
            ? Path.GetFullPath(Path.Join(repository.Root, old))
            : null;

    /// <summary>The full paths of the files that are gone, of one name or below one folder.</summary>
    public IEnumerable<string> Deleted(string fileOrFolder)
    {
        var (repository, place) = Locate(fileOrFolder);
        var changed = repository
            .Changed.Where(path => IsAtOrBelow(path, place) && !path.EndsWith('/'))
            .Select(path => Path.GetFullPath(Path.Join(fileOrFolder, path[place.Length..])))
            .ToList();
        var submodules = changed.Where(path => Path.Exists(Path.Join(path, ".git")) && new FileInfo(path).LinkTarget is null);
        return changed.Where(file => !Path.Exists(file)).Concat(submodules.SelectMany(Deleted)).Order(StringComparer.Ordinal);
    }

    private static bool IsAtOrBelow(string path, string place) =>
        place.Length == 0 || $"{path}/".StartsWith($"{place.TrimEnd('/')}/", StringComparison.Ordinal);

    private bool TouchFolderOf(string file) =>
        Find(LinkedPath.WayTo(Path.GetDirectoryName(Path.GetFullPath(file))!)[^1]) is var (repository, folder)
        && repository.Changed.Any(path => IsAtOrBelow(path, folder));

    // Each link is followed to where it pointed then.
    private (GitRepository Repository, GitEntry Entry)? EarlierEntry(string file)
    {
        var step = LinkedPath.Of(file);
        for (var links = 0; links < LinkedPath.MostLinks; links++)
        {
            var place = Find(step.Head);
            var entry = place?.Repository.Earlier(place.Value.Path);
            if (entry is { IsFile: true } && step.Rest.Length == 0)
                return (place!.Value.Repository, entry);
            if ((entry is { IsLink: true } ? place!.Value.Repository.TargetOf(entry) : step.Target) is not { } target)
                break;
            step = step.Through(target);
        }
        return null;
    }

    private (GitRepository Repository, string Path) Locate(string fileOrFolder) =>
        Find(LinkedPath.WayTo(fileOrFolder)[^1]) ?? throw NoRepository(fileOrFolder);

    private static UsageException NoRepository(string path) =>
        new($"--changed-since needs a git repository, and git can open none around {path}. Run \"git status\" there to see why.");

    // For a full path with no link before its last part. Null outside any repository.
    private (GitRepository Repository, string Path)? Find(string full)
    {
        var folder = full;
        while ((!Directory.Exists(folder) || new FileInfo(folder).LinkTarget is not null) && Path.GetDirectoryName(folder) is { } parent)
            folder = parent;
        var below = folder == full ? "" : Path.GetRelativePath(folder, full).Replace(Path.DirectorySeparatorChar, '/');
        return TopOf(folder) is [var root, var prefix] ? (Open(root), prefix + below) : null;
    }

    private string[]? TopOf(string folder)
    {
        if (!_topAndPrefixByFolder.TryGetValue(folder, out var place))
        {
            var lines = new Git(folder).TryText("rev-parse", "--show-toplevel", "--show-prefix")?.Split('\n');
            _topAndPrefixByFolder[folder] = place = lines is null ? null : [lines[0], lines.ElementAtOrDefault(1) ?? ""];
        }
        return place;
    }

    private GitRepository Open(string root)
    {
        if (_byRoot.TryGetValue(root, out var known))
            return known;
        var git = new Git(root);
        var isOwn = TopOf(Directory.GetCurrentDirectory())?[0] == root;
        var outer = isOwn ? "" : git.Text("rev-parse", "--show-superproject-working-tree");
        var repository = _byRoot[root] = new(root, outer.Length == 0 ? StartOfBranch(git) : StartOfSubmodule(git, root, Open(outer)));
        foreach (var path in repository.Changed.Where(path => IsEmptyFolder(Path.Join(root, path))))
        {
            Unseen.Add((path, $"the submodule {path} has changed, and is not checked out. First run: git submodule update --init"));
            say($"Not checked: {Unseen[^1].Reason}");
        }
        return repository;

        static bool IsEmptyFolder(string path) => Directory.Exists(path) && !Directory.EnumerateFileSystemEntries(path).Any();
    }

    // A submodule's own branches say nothing of what the repository around it had.
    private static string? StartOfSubmodule(Git git, string root, GitRepository outer) =>
        outer.Earlier(Path.GetRelativePath(outer.Root, root).Replace(Path.DirectorySeparatorChar, '/')) is { IsSubmodule: true } pinned
            ? git.TryText("rev-parse", "--verify", "--quiet", $"{pinned.Id}^{{commit}}")
            : null;

    private string StartOfBranch(Git git)
    {
        // Anything but a commit, such as a range or a mistake, is for git diff to judge.
        if (git.TryText("rev-parse", "--verify", "--quiet", "--end-of-options", $"{reference}^{{commit}}") is not { } commit)
            return reference;
        var start = git.TryText("merge-base", commit, "HEAD");
        if (start is null)
            say(
                $"Git cannot tell where this branch left {reference}, so later changes there may show as changes of this branch. In a shallow clone, first run: git fetch --unshallow"
            );
        else if (start != commit)
            say($"{reference} has moved on. Apparat compares with {start[..ShortId]}, the commit at which this branch left it.");
        return start ?? commit;
    }
}
