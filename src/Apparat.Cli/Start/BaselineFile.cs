using Apparat.Cli.Importing;
using Apparat.Linting;
using Apparat.Model;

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

    public Baseline Baseline { get; }

    /// <summary>Tells what an upgrade of Apparat has to do with the result.</summary>
    public void TellOfUpgrade(List<LintedCharter> charters, Severity? failOn)
    {
        foreach (var (finding, _) in charters.SelectMany(charter => charter.Waived).Where(one => one.By.IsOfLaterRelease))
            _terminal.Say(
                $"New since Apparat {Baseline.Release}, in a document that has not changed. It fails no check: {finding.Sentence} [{finding.Rule.Id}]"
            );
        var ever = charters.ConvertAll(charter => charter with { Accepted = Baseline.For(charter, DateOnly.MinValue) });
        if (Baseline.Release is null && ever.SelectMany(charter => charter.Open).Any(finding => finding.Severity >= failOn))
            _terminal.Say(
                $"{_file} is from Apparat 0.7.0 or earlier, and this is {ProgramVersion.Program}, which finds more. If your rules have not changed, "
                    + $"the upgrade is the cause. To accept what is new, run the same command once with: --write-baseline {ImportSummary.Typed(_file)} --force"
            );
    }
}
