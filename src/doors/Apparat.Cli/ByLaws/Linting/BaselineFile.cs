namespace Apparat.Cli;

/// <summary>The file of <c>--baseline</c>, and what there is to say about it.</summary>
internal sealed class BaselineFile
{
    private readonly Terminal _terminal;
    private readonly string _file;

    public BaselineFile(Terminal terminal, string file, DateOnly today)
    {
        (_terminal, _file, Baseline) = (terminal, file, Baseline.Read(file, File.ReadAllText(file)));
        foreach (var gone in Baseline.Entries.Where(e => e.Expires < today))
            terminal.Say(
                $"apparat: {file}: {gone.Owner} accepted {gone.Rule} until {gone.Expires:yyyy-MM-dd}. That date has passed, so it counts again."
            );
    }

    public Baseline Baseline { get; private set; }

    public bool IsEditedIn(GitChangedFiles changes) => changes.WasEdited(_file);

    /// <summary>Lets the entries follow the documents that have a new title, and says where that may have failed.</summary>
    public void FollowNewTitles(List<LintedCharter> charters, Func<string, bool> mayBeCopy)
    {
        Baseline = FormerTitleFinder.AddTo(Baseline, charters, mayBeCopy);
        foreach (var (file, title) in Baseline.FormerTitles.OrderBy(pair => pair.Key, StringComparer.Ordinal))
            _terminal.Say($"Apparat takes {file} for the document that {_file} calls \"{title}\", and uses its entries.");
        var unknown = charters.Find(charter => !charter.Result.Findings.IsEmpty && !Baseline.EntriesOf(charter).Any());
        if (unknown is not null && FormerTitleFinder.UnclaimedTitles(Baseline, charters) is [var unused, ..])
            _terminal.Say(
                $"{_file} has no entry for \"{unknown.Name}\". If that was called \"{unused.Key}\" before, write the new title in its entries."
            );
    }

    /// <summary>Tells what an upgrade of Apparat has to do with the result.</summary>
    public void TellOfUpgrade(List<LintedCharter> charters, Severity? failOn)
    {
        foreach (var (finding, _) in charters.SelectMany(charter => charter.Waived).Where(one => one.By.IsOfLaterRelease))
            _terminal.Say(
                $"New since Apparat {Baseline.Documents.Min(document => document.Release)}, in a document that has not changed. It fails no check: {finding.Statement} [{finding.Rule.Id}]"
            );
        var ever = charters
            .Where(Baseline.LacksReleaseOf)
            .Select(charter => charter with { Accepted = Baseline.For(charter, DateOnly.MinValue) });
        if (ever.SelectMany(charter => charter.Open).Any(finding => finding.Severity >= failOn))
            _terminal.Say(
                $"{_file} is from Apparat 0.7.0 or earlier, and this is {ProgramVersion.Program}, which finds more. If your rules have not changed, "
                    + $"the upgrade is the cause. To accept what is new, run the same command once with: --write-baseline {ImportSummary.Typed(_file)} --force"
            );
    }
}
