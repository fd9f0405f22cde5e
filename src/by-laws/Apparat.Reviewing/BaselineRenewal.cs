namespace Apparat.Reviewing;

/// <summary>Makes a baseline of today's findings in place of an earlier one. Each earlier entry is carried over, kept or named as dropped.</summary>
internal sealed class BaselineRenewal
{
    private readonly IReadOnlyList<LintedCharter> _checked;
    private readonly Baseline _before;
    private readonly Baseline? _used;
    private readonly HashSet<Accepted> _carriedOver = [];

    /// <param name="charters">What was checked.</param>
    /// <param name="before">The earlier baseline.</param>
    /// <param name="used">The baseline that the check used. If it names no release, what it lacks counts as new with this one.</param>
    public BaselineRenewal(IReadOnlyList<LintedCharter> charters, Baseline before, Baseline? used = null)
    {
        (_checked, _before, _used) = (charters, before, used);
        Found = [.. charters.SelectMany(EntriesFor).DistinctBy(entry => (entry.Charter, entry.File, entry.Fingerprint))];
        Kept = [.. before.Entries.Where(entry => !WasChecked(entry))];
        Dropped = [.. before.Entries.Except(Kept).Except(_carriedOver)];
    }

    /// <summary>An entry for each of today's findings.</summary>
    public ImmutableArray<Accepted> Found { get; }

    /// <summary>The earlier entries whose documents or lint rules were not checked.</summary>
    public ImmutableArray<Accepted> Kept { get; }

    /// <summary>The earlier entries that match no finding any more.</summary>
    public ImmutableArray<Accepted> Dropped { get; }

    public Baseline Renewed =>
        new([.. Found, .. Kept])
        {
            Release = Kept.Any(StillAwaitsRenewal) ? null : Baseline.ThisRelease,
            Documents =
            [
                .. _checked.Select(DocumentOf).OfType<BaselineDocument>(),
                .. _before.Documents.Where(document => CheckedAs(document.Title, document.File) is []),
            ],
        };

    private bool StillAwaitsRenewal(Accepted entry) => _used?.AwaitsRenewal(entry) == true && CheckedAs(entry.Charter, entry.File) is [];

    // An entry without a title holds for every document, so no run has checked all that it may accept.
    private bool WasChecked(Accepted entry) =>
        entry.Charter.Length > 0 && CheckedAs(entry.Charter, entry.File).Exists(charter => !charter.RulesOff.Contains(entry.Rule));

    private List<LintedCharter> CheckedAs(string title, string file) => [.. _checked.Where(charter => _before.Names(charter, title, file))];

    private IEnumerable<Accepted> EntriesFor(LintedCharter charter)
    {
        var matcher = new AcceptedMatcher(charter);
        var earlier = matcher.Match(Baseline.InForce(_before.EntriesOf(charter), DateOnly.MinValue));
        foreach (var finding in charter.Result.Findings)
        {
            if (earlier.TryGetValue(finding.Fingerprint, out var entry))
                _carriedOver.Add(entry);
            entry ??= charter.Accepted.GetValueOrDefault(finding.Fingerprint);
            entry ??= _used?.LacksReleaseOf(charter) == true ? Baseline.SinceUpgrade(finding) : null;
            yield return new(finding.Fingerprint, finding.Rule.Id, entry?.Reason ?? "", entry?.Owner ?? "", entry?.Expires)
            {
                Charter = charter.Name,
                File = SavedFileOf(charter),
                Statement = finding.StatementWithFix,
                Subject = matcher.SubjectOf(finding) ?? "",
                Wording = matcher.WordingOf(finding) ?? "",
            };
        }
    }

    // All that comes from standard input has one name, which must not make it one document.
    private static string SavedFileOf(LintedCharter charter) => File.Exists(charter.File) ? charter.File : "";

    private static BaselineDocument? DocumentOf(LintedCharter charter) =>
        new AcceptedMatcher(charter).Text is { } text
            ? new(
                charter.Name,
                SavedFileOf(charter),
                text,
                [.. charter.Result.Findings.Select(Baseline.KindOf).Distinct()],
                Baseline.ThisRelease
            )
            : null;
}
