namespace Apparat.Training.Scoring;

/// <summary>Compares the end of a chain with its label. Most chains end at the members, so the others are also counted apart.</summary>
internal static class ChainMeasures
{
    public static readonly string[] Names = ["likely", "not_members", "stated", "stated_wrong"];

    /// <summary>The draft is null if the document could not be read.</summary>
    public static IEnumerable<Outcome> Judge(ScenarioDraft? draft, IEnumerable<LabelRow> rows)
    {
        if (rows.FirstOrDefault(row => row.Id == "ends")?.Answer.Split('|', StringSplitOptions.TrimEntries) is not { } right)
            yield break;
        var chain = draft is null ? null : DocumentChain.WithoutFix(draft.Reading, default);
        var (isRight, isStated) = (
            right.Contains($"{chain?.Likely}", StringComparer.OrdinalIgnoreCase),
            chain is { Ends: not ChainEnd.Unknown }
        );
        yield return new("likely", isRight);
        yield return new("stated", isStated);
        if (right[0] is "circle" or "appointer")
            yield return new("not_members", isRight);
        if (isStated)
            yield return new("stated_wrong", !isRight);
    }
}
