namespace Apparat.Cli;

/// <summary>A document that a branch has deleted or renamed.</summary>
/// <param name="File">Its path from the current folder.</param>
/// <param name="Reference">The commit, branch or tag that had it.</param>
internal sealed record DeletedByLaws(string File, string Reference)
{
    /// <summary>Whether a search would have checked it, and not only listed it.</summary>
    public bool WasChecked { get; init; }

    public string Sentence => $"{File} {Fate}";

    public string Fate => $"was deleted or renamed since {Reference}.";
}

/// <summary>Finds the deleted files that a search of their folder would have checked or listed.</summary>
internal sealed class DeletedByLawFinder(Terminal terminal, GitChangedFiles changed, CancellationToken cancel)
{
    /// <param name="names">What the user named. Only the folders among them are searched.</param>
    public List<DeletedByLaws> Below(string[] names) => [.. names.Where(Directory.Exists).SelectMany(Below).DistinctBy(gone => gone.File)];

    /// <summary>Whether git shows a file as the new name of one that was checked.</summary>
    public bool IsNewName(string file, List<DeletedByLaws> deleted) =>
        deleted.Exists(gone => gone.WasChecked && changed.OldNameOf(file) == LinkedPath.WayTo(gone.File)[^1]);

    /// <summary>Leaves out those that live on under the name of a file that is checked.</summary>
    public List<DeletedByLaws> Except(List<DeletedByLaws> deleted, IEnumerable<string> checkedFiles)
    {
        var oldNames = deleted is [] ? [] : checkedFiles.Where(File.Exists).Select(changed.OldNameOf).ToHashSet();
        return deleted.FindAll(gone => !oldNames.Contains(LinkedPath.WayTo(gone.File)[^1]));
    }

    // Whether a file holds rules may depend on its title, so the deleted files are restored in a folder of the same name.
    private List<DeletedByLaws> Below(string folder)
    {
        var deleted = changed.Deleted(folder).Where(ByLawFileFinder.MayHoldRules).ToList();
        if (deleted is [])
            return [];
        var temporary = Directory.CreateTempSubdirectory("apparat-");
        try
        {
            var copy = Path.Join(temporary.FullName, Path.GetFileName(Path.TrimEndingDirectorySeparator(folder)).Trim('.'));
            foreach (var file in deleted)
                Restore(file, Path.Combine(copy, Path.GetRelativePath(folder, file)));
            var finder = new ByLawFileFinder(terminal, _ => false, cancel);
            var rules = finder.Below(copy);
            return
            [
                .. from found in rules.Concat(finder.PassedOver.Keys)
                let file = ScenarioFile.FromHere(Path.Combine(folder, Path.GetRelativePath(copy, found)))
                select new DeletedByLaws(file, changed.Reference) { WasChecked = rules.Contains(found) },
            ];
        }
        finally
        {
            temporary.Delete(recursive: true);
        }
    }

    private void Restore(string file, string copy)
    {
        if (changed.Earlier(file) is not { } earlier)
            return;
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.WriteAllBytes(copy, earlier.Bytes);
    }
}
