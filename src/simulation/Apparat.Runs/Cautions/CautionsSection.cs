namespace Apparat.Runs;

/// <summary>The "Keep in mind" section: each kind of caution once, the most serious first.</summary>
internal static class CautionsSection
{
    private const int Instances = 3;

    /// <summary>The section; nothing if there are no doubts.</summary>
    public static ImmutableArray<Section> Of(IEnumerable<Warning> warnings)
    {
        ImmutableArray<ReportBlock> blocks = [.. ByKind(warnings, Instances)];
        return blocks.IsEmpty ? [] : [new("doubts", "Keep in mind", blocks)];
    }

    /// <summary>One callout for each kind, with its first few instances.</summary>
    public static IEnumerable<Callout> ByKind(IEnumerable<Warning> warnings, int instances) =>
        from kind in warnings.GroupBy(w => w.Id)
        let what = kind.Select(w => Writing.Capital(w.What)).Distinct().ToList()
        let more = what.Count > instances ? $" There are {what.Count - instances} more cases like these." : ""
        select CalloutOf(kind.First()) with
        {
            Text = string.Join(" ", what.Take(instances)) + more,
        };

    public static Callout CalloutOf(Warning warning) => new(CalloutKind.Caution, warning.What, $"{warning.Why} {warning.Do}".Trim());
}
