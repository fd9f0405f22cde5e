namespace Apparat.Reviewing;

/// <summary>A baseline that cannot be used, with the place and what to do.</summary>
internal sealed class BaselineException(string message) : Exception(message);

/// <summary>
/// Findings accepted for now, each with a reason, an owner and, if wanted, a last day. JSON: <c>{"schema": "apparat/baseline/1", "accepted":
/// [{"fingerprint": "..", "charter": "..", "rule": "CAP002", "reason": "..", "owner": "..", "expires": "2027-01-31"}]}</c>. Without a charter
/// an entry holds for every one.
/// </summary>
/// <param name="Entries">The entries in the order of the file.</param>
internal sealed record Baseline(ImmutableArray<Accepted> Entries)
{
    public const string Schema = "apparat/baseline/1";

    internal static readonly Version ThisRelease = new(typeof(Baseline).Assembly.GetName().Version!.ToString(3));

    /// <summary>The release that wrote it; null if it names none, and then until a run has renewed each entry that lacks its file.</summary>
    internal Version? Release { get; init; }

    internal ImmutableArray<BaselineDocument> Documents { get; init; } = [];

    /// <summary>By the file of a document, the title under which its entries were saved, where no saved file name leads to them.</summary>
    internal ImmutableDictionary<string, string> FormerTitles { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Reads a baseline.</summary>
    /// <exception cref="BaselineException">It is no baseline, or an entry lacks its fingerprint, reason or owner.</exception>
    public static Baseline Read(string file, string text)
    {
        var baseline = new BaselineJson(file).Read(text);
        foreach (var (index, entry) in baseline.Entries.Index())
        {
            if (MissingKeyOf(entry) is { } key)
                throw new BaselineException(
                    $"{file}: entry {index + 1} ({entry.Rule}) has no {key}. Each accepted finding needs a fingerprint, a reason and an owner."
                );
        }
        return baseline;
    }

    /// <summary>Entries in force on a day for the charter of a title: two charters may have the same clause and the same finding.</summary>
    public ImmutableDictionary<string, Accepted> On(DateOnly day, string charter) =>
        InForce(Entries.Where(entry => entry.Charter.Length == 0 || entry.Charter == charter), day);

    /// <summary>What it accepts on a day, with what only a later release finds in a document that is unchanged.</summary>
    internal ImmutableDictionary<string, Accepted> For(LintedCharter charter, DateOnly day)
    {
        var matcher = new AcceptedMatcher(charter);
        var accepted = matcher.Match(InForce(EntriesOf(charter), day));
        var text = matcher.Text;
        if (Documents.FirstOrDefault(document => document.Text == text) is not { } known || !(known.Release < ThisRelease))
            return accepted;
        var later = charter.Result.Findings.Where(one => !known.Kinds.Contains(KindOf(one)) && !accepted.ContainsKey(one.Fingerprint));
        return accepted.SetItems(later.Select(one => KeyValuePair.Create(one.Fingerprint, SinceUpgrade(one))));
    }

    /// <summary>The entries that hold for a charter, first those with a reason, and of them those of its own file.</summary>
    internal IEnumerable<Accepted> EntriesOf(LintedCharter charter) =>
        Entries
            .Where(entry => entry.Charter.Length == 0 || Names(charter, entry.Charter, entry.File))
            .OrderByDescending(entry => entry.Reason.Length > 0)
            .ThenByDescending(entry => entry.File == charter.File);

    /// <summary>Whether a saved title or file stands for a charter. Two documents may have one title, so a file that is still there decides.</summary>
    internal bool Names(LintedCharter charter, string title, string file) =>
        File.Exists(file) ? file == charter.File : title == charter.Name || title == FormerTitles.GetValueOrDefault(charter.File);

    internal static ImmutableDictionary<string, Accepted> InForce(IEnumerable<Accepted> entries, DateOnly day) =>
        entries.Where(e => e.Expires is null || e.Expires >= day).DistinctBy(e => e.Fingerprint).ToImmutableDictionary(e => e.Fingerprint);

    /// <summary>A hash of the rule and the bodies of a finding, without its clauses.</summary>
    internal static string KindOf(Finding finding) => finding.FingerprintWith([]);

    internal static Accepted SinceUpgrade(Finding finding) =>
        new(finding.Fingerprint, finding.Rule.Id, $"New with Apparat {ThisRelease}, and not yet reviewed.", "nobody yet", null)
        {
            IsOfLaterRelease = true,
        };

    private static string? MissingKeyOf(Accepted entry) =>
        entry switch
        {
            { Fingerprint: "" } => "fingerprint",
            { Reason: "" } => "reason",
            { Owner: "" } => "owner",
            _ => null,
        };
}

/// <summary>A document as a baseline remembers it.</summary>
/// <param name="File">Its file from the current folder; empty if the baseline names none.</param>
/// <param name="Text">A hash of its text and of a person's answers.</param>
/// <param name="Kinds">The <see cref="Baseline.KindOf"/> of all that was found in it, accepted or not.</param>
/// <param name="Release">The release that found those.</param>
internal sealed record BaselineDocument(string Title, string File, string Text, ImmutableArray<string> Kinds, Version? Release);
