namespace Apparat.Reviewing;

/// <summary>A baseline of version 0.7 or earlier names neither the release that wrote it nor the files of its entries.</summary>
internal static class BaselineWithoutRelease
{
    /// <summary>Whether nothing tells which release last checked a charter, so that an upgrade may be the cause of a new finding.</summary>
    public static bool LacksReleaseOf(this Baseline baseline, LintedCharter charter) =>
        baseline.Release is null && (!IsPartlyRenewed(baseline) || baseline.EntriesOf(charter).Any(baseline.AwaitsRenewal));

    /// <summary>Whether an entry for one document lacks both its file and the release that wrote it.</summary>
    public static bool AwaitsRenewal(this Baseline baseline, Accepted entry) =>
        baseline.Release is null && entry is { Charter: not "", File: "" };

    private static bool IsPartlyRenewed(Baseline baseline) =>
        !baseline.Documents.IsEmpty || baseline.Entries.Any(entry => entry.File.Length > 0);
}
