namespace Apparat.Linting;

/// <summary>Who can undo a capture from outside the captured part.</summary>
internal static class CaptureReversalWording
{
    /// <summary>Those who may remove somebody there and are not there themselves, a sentence each.</summary>
    public static IEnumerable<string> By(LintContext charter, IReadOnlySet<int> held) =>
        charter
            .RemovalsFromAny(held)
            .Where(e => !held.Contains(e.From))
            .DistinctBy(e => e.Provision)
            .Select(e => $"{charter.Name(e.Holder)} may remove {charter.Name(e.Held)} (clause {e.Provision})");
}
