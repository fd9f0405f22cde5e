namespace Apparat.Studies;

/// <summary>Contributions depend on which factors are named and on what replaces each.</summary>
internal sealed record SharesDependOnReferences(IEnumerable<Shares> AllShares) : Caution
{
    public override string Id => "shares";

    public override int Rank => 6;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        foreach (var shares in AllShares.Take(1))
        {
            yield return new(
                Id,
                shares.Title,
                "A factor's contribution depends on which factors the scenario names and on what replaces each of them.",
                "It is not the probability that the factor was needed. Factors that nobody named count as chance, or as what happens anyway.",
                "Name the replacements whenever you quote a contribution."
            );
        }
        foreach (var shares in AllShares.Where(s => !s.WithoutReference.IsEmpty))
        {
            yield return new(
                Id,
                $"{shares.Title}, reference {shares.Reference + 1}",
                $"Only one replacement is given for {string.Join(", ", shares.WithoutReference)}, so both tables use it.",
                "For these factors the second table tests nothing new.",
                "Add a second replacement to the scenario."
            );
        }
    }
}
