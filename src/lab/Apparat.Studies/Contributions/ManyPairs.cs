namespace Apparat.Studies;

/// <summary>Among many pairs of factors some look strong by chance.</summary>
internal sealed record ManyPairs(IEnumerable<Shares> AllShares) : Caution
{
    public override string Id => "many-pairs";

    public override int Rank => 7;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        foreach (var shares in AllShares.Where(s => s.Interactions.Length >= 10 && s.Interactions.Any(i => i.IsClear)))
        {
            var clear = shares.Interactions.Count(i => i.IsClear);
            yield return new(
                Id,
                $"{shares.Title}: interactions",
                $"{clear} of {shares.Interactions.Length} pairs of factors seem to interact.",
                "About 1 pair in 20 would seem to do so by chance alone.",
                "Trust only the pairs that are clear with both replacements."
            );
        }
    }
}
