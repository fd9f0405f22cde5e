using System.Globalization;

namespace Apparat.Reviewing;

/// <summary>
/// Finds the entry of a baseline for each finding. In a document, a later release may cite other clauses for the same finding,
/// and an amendment may renumber them. Both change its fingerprint.
/// </summary>
internal sealed class AcceptedMatcher(LintedCharter charter)
{
    private const int MostCompared = 5;

    private readonly string? _document = charter.Source is { Sheet: not null } source ? Hash(source.Sentences.Select(s => s.Text)) : null;

    /// <summary>A hash of the document, however a release cuts it into sentences, and of a person's answers; null in a scenario.</summary>
    public string? Text => _document is null ? null : Hash([Letters, .. Answers]);

    private string Letters =>
        string.Concat(charter.Source!.Sentences.SelectMany(s => s.Text).Where(c => char.IsLetterOrDigit(c) || c is '/' or '%'));

    private IEnumerable<string> Answers =>
        charter.Source!.Book!.Rows.Where(row => row.IsConfirmed).Select(row => $"{row.Key}={AnswerIn(row)}").Order(StringComparer.Ordinal);

    private Dictionary<string, string> Sentences => field ??= charter.Source!.Sentences.ToDictionary(s => s.Id, s => s.Text);

    /// <summary>The same for as long as its rule, its bodies and the document are; null in a scenario.</summary>
    public string? SubjectOf(Finding finding) => _document is null ? null : Hash([_document, finding.FingerprintWith([])]);

    /// <summary>The same for as long as its rule, its bodies and the words of its clauses are; null in a scenario.</summary>
    public string? WordingOf(Finding finding) =>
        _document is null ? null : finding.FingerprintWith(finding.ClauseIds.Select(id => Sentences.GetValueOrDefault(id, id)));

    /// <summary>Whether an entry was written for a finding that has the same clauses here, word for word.</summary>
    public bool HasClausesOf(Accepted entry) =>
        charter.Result.Findings.Any(finding => finding.ClauseIds.Any() && entry.Wording == WordingOf(finding));

    /// <summary>The entries by today's fingerprints. No entry accepts two findings.</summary>
    public ImmutableDictionary<string, Accepted> Match(ImmutableDictionary<string, Accepted> entries)
    {
        if (_document is null)
            return entries;
        var findings = charter.Result.Findings;
        var spare = entries
            .RemoveRange(findings.Select(f => f.Fingerprint))
            .Values.OrderBy(e => e.Fingerprint, StringComparer.Ordinal)
            .ToList();
        foreach (var finding in findings.ExceptBy(entries.Keys, f => f.Fingerprint))
        {
            if (spare.Find(one => one.Rule == finding.Rule.Id && IsFor(one, finding)) is not { } entry)
                continue;
            spare.Remove(entry);
            entries = entries.Add(finding.Fingerprint, entry);
        }
        return entries;
    }

    // An entry without a subject cannot show that the document is unchanged. Its rule and its bodies must be the same,
    // and it may have cited one clause that the finding does not.
    private bool IsFor(Accepted entry, Finding finding)
    {
        if (entry.Subject.Length > 0)
            return entry.Subject == SubjectOf(finding) || entry.Wording == WordingOf(finding);
        var others = charter.Scenario!.Charter.Clauses.Select(string[] (clause) => [clause.Id.Text]).Prepend([]);
        return SubsetsOf([.. finding.ClauseIds.Distinct().Take(MostCompared)])
            .SelectMany(_ => others, (kept, other) => kept.Concat(other).Concat(finding.ClauseIds.Distinct().Skip(MostCompared)))
            .Any(cited => finding.FingerprintWith(cited) == entry.Fingerprint);
    }

    // FactWording has the same word for a power and for its absence, and for an entrenchment either way.
    private static string AnswerIn(Row row) => row is GapRow or EntrenchmentRow { IsEntrenched: false } ? "absent" : FactWording.Of(row);

    private static IEnumerable<string[]> SubsetsOf(string[] all) =>
        all is [var first, .. var rest]
            ? SubsetsOf(rest)
                .SelectMany(
                    IEnumerable<string[]> (some) =>
                        [
                            [first, .. some],
                            some,
                        ]
                )
            :
            [
                [],
            ];

    private static string Hash(IEnumerable<string> lines) => Key.Of(string.Join('\n', lines)).ToString("x16", CultureInfo.InvariantCulture);
}
