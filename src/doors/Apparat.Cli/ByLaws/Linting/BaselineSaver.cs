namespace Apparat.Cli;

/// <summary>Saves the file of <c>--write-baseline</c>, and tells what became of the entries that were there before.</summary>
internal sealed class BaselineSaver(Terminal terminal, string file)
{
    /// <param name="linter">What was checked.</param>
    /// <param name="used">The baseline of <c>--baseline</c>; null if there is none.</param>
    /// <param name="force">Whether a file that is there may be replaced.</param>
    public void Save(LintTargetRunner linter, Baseline? used, bool force)
    {
        terminal.Files.EnsureWritable(file, force);
        Baseline[] earlier = [.. new[] { used, Replaced() }.OfType<Baseline>()];
        var before = new Baseline([.. earlier.SelectMany(baseline => baseline.Entries).Distinct()])
        {
            Documents = [.. earlier.SelectMany(baseline => baseline.Documents).DistinctBy(document => (document.Title, document.File))],
        };
        before = FormerTitleFinder.AddTo(before, linter.Charters, linter.MayBeCopy);
        var renewal = new BaselineRenewal(linter.Charters, before, used);
        var path = terminal.Files.Write(file, new BaselineJson(file).Write(renewal.Renewed), force);
        var next = earlier is [] ? "Now fill in the reason and the owner of each." : "Check the reason and the owner of each new one.";
        terminal.Say($"Saved {Writing.Count(renewal.Found.Length, "finding")} in {path}. {next}");
        foreach (var (document, title) in before.FormerTitles)
            terminal.Say(
                $"The entries for \"{title}\" now belong to {document}. If that is only a copy, restore the baseline and check both together."
            );
        foreach (var entries in renewal.Kept.GroupBy(entry => entry.Charter))
        {
            var documents = entries.Key.Length == 0 ? "all documents" : $"\"{entries.Key}\"";
            terminal.Say($"Kept {Writing.Count(entries.Count(), "accepted finding")} for {documents}, which this run did not check.");
        }
        foreach (var entry in renewal.Dropped.Where(entry => entry.Reason.Length + entry.Owner.Length > 0))
            terminal.Say(
                $"Removed an entry for \"{entry.Charter}\" that matches no finding now: {entry.Statement} [{entry.Rule}] Reason: {entry.Reason} ({entry.Owner})"
            );
    }

    // A baseline with a slip in its JSON still holds reasons. Only a file that is no baseline at all is simply replaced.
    private Baseline? Replaced() =>
        SafeFileSaver.IsThere(file) && File.ReadAllText(file) is var text && text.Contains(Baseline.Schema, StringComparison.Ordinal)
            ? new BaselineJson(file).Read(text)
            : null;
}
