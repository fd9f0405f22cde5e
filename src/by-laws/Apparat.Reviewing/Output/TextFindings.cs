using System.Globalization;
using System.Text;

namespace Apparat.Reviewing;

/// <summary>Findings as text for a terminal.</summary>
internal static class TextFindings
{
    internal const int Width = 112;
    private const int Title = 58;
    private const int Text = 74;

    /// <summary>One charter: its findings, who ultimately chooses whom, what was accepted, the verdict and the coverage.</summary>
    public static string Render(LintedCharter charter)
    {
        if (charter.Review is { } review)
            return ReviewText.Usual.Render(review);
        var text = new StringBuilder();
        foreach (var alert in charter.Alerts)
            Wrap(text, alert.Message, "! ", "  ");
        text.Append(charter.Chain is { } chain ? ChainText.Of(chain, Width) : "");
        foreach (var group in Groups(charter.Open))
            Append(text, charter, group);
        foreach (var (finding, by) in charter.Waived)
            text.Append(
                $"{finding.Rule.Id}  {by.Standing}: {finding.Sentence} {by.Reason} ({by.Owner}{(by.Expires is { } day ? $", until {DateText.Iso(day)}" : "")})\n"
            );
        if (charter.Result.Findings.Length > 0 || charter.Chain is not null)
            text.Append('\n');
        text.Append($"{charter.File}: {charter.Count}; {charter.Cost}\n");
        foreach (var chosen in charter.Result.Ultimate.GroupBy(u => Choosers(u.Choosers), u => u.Organ))
            Wrap(text, $"Who ultimately chooses {LintContext.And([.. chosen])}: {chosen.Key}", "  ", "    ");
        text.Append($"  {charter.Result.Coverage}\n");
        if (!charter.RulesOff.IsEmpty)
            Wrap(text, $"Rules switched off: {string.Join(", ", charter.RulesOff)}.", "  ", "    ");
        if (!charter.NotPlayed.IsEmpty)
            text.Append("  ").Append(NotPlayed.Heading).Append('\n');
        foreach (var said in charter.NotPlayed)
            Wrap(text, said.Text, "    ", "      ");
        return text.ToString();
    }

    internal static string Render(
        IReadOnlyList<LintedCharter> charters,
        IReadOnlyCollection<UnreadCharter> unread,
        Func<ByLawReview, string> tell
    )
    {
        var all = string.Join('\n', charters.Select(c => c.Review is { } review ? tell(review) : Render(c)));
        if (charters.Count + unread.Count < 2)
            return all;
        var lines = charters
            .Select(c => (c.File, Count: c.Count + c.Reservations))
            .Concat(unread.Select(u => (u.File, Count: "cannot be read")))
            .ToList();
        var width = lines.Max(l => l.File.Length);
        var text = new StringBuilder(all);
        if (text.Length > 0)
            text.Append('\n');
        text.Append("Summary\n");
        foreach (var (file, count) in lines)
            text.Append("  ").Append(file.PadRight(width)).Append("  ").Append(count).Append('\n');
        var bad = unread.Count == 0 ? "" : $"; {unread.Count} cannot be read";
        var accepted = charters.Sum(c => c.Waived.Count());
        return text.Append(
                CultureInfo.InvariantCulture,
                $"{lines.Count} {(charters.All(c => c.Source is null) ? "scenarios" : "sets of rules")}: {LintedCharter.CountOf([.. charters])}{(accepted == 0 ? "" : $"; {accepted} accepted")}{bad}\n"
            )
            .ToString();
    }

    private static string Choosers(IEnumerable<(string Chooser, double Share)> choosers) =>
        string.Join(", ", choosers.Select(c => Invariant($"{c.Chooser} ({c.Share:0%})")));

    // Findings of one rule share a heading, unless the heading shows a measure.
    private static IEnumerable<List<Finding>> Groups(IEnumerable<Finding> findings) =>
        findings
            .Select((f, i) => (Finding: f, Own: f.Measured.Length > 0 ? i : -1))
            .GroupBy(x => (x.Finding.Rule, x.Finding.Severity, x.Own), x => x.Finding)
            .Select(g => g.ToList());

    private static void Append(StringBuilder text, LintedCharter charter, List<Finding> group)
    {
        if (text.Length > 0)
            text.Append('\n');
        var rule = group[0].Rule;
        text.Append($"{rule.Id} {group[0].Severity.ToString().ToLowerInvariant()}: {rule.Title}".PadRight(Title - 2))
            .Append("  ")
            .Append(group.Count == 1 ? group[0].Measured : Invariant($"{group.Count} places"));
        TrimEnd(text).Append('\n');
        var isLong = group.Exists(f => f.Story is not null || !f.Notes.IsEmpty || f.Evidence.Length > 1);
        foreach (var finding in group)
        {
            if (isLong && finding != group[0])
                text.Append('\n');
            Append(text, charter, finding);
        }
        text.Append($"  Why it matters: apparat help {rule.Id}".PadRight(Text)).Append(' ').Append(rule.Source).Append('\n');
    }

    private static void Append(StringBuilder text, LintedCharter charter, Finding finding)
    {
        Wrap(text, finding.Sentence, "  ", "  ");
        // A sentence with two of its provisions at work is shown once.
        var lines = finding
            .Evidence.GroupBy(e => (e.Text, e.Place))
            .Select(g => (Names: string.Join(", ", g.Select(e => e.Name)), g.Key.Text, g.Key.Place))
            .ToList();
        var width = lines.Select(l => l.Names.Length).DefaultIfEmpty(0).Max();
        foreach (var (names, sentence, place) in lines)
        {
            var line = $"  {names.PadRight(width)}  {sentence}";
            text.Append(place.Line > 0 ? $"{line.PadRight(Text)} {charter.FileOf(place).Split('/')[^1]}:{place.Line}" : line).Append('\n');
        }
        foreach (var note in finding.Notes)
            Wrap(text, note, "  ", "    ");
        if (finding.Story is { } story)
            Wrap(text, story.Text, "  ", "    ");
    }

    private static StringBuilder TrimEnd(StringBuilder text)
    {
        while (text.Length > 0 && text[^1] == ' ')
            text.Length--;
        return text;
    }

    internal static void Wrap(StringBuilder text, string sentence, string first, string rest) =>
        Writing.Wrap(text, sentence, Width, first, rest);
}
