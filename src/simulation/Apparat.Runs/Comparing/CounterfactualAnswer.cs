namespace Apparat.Studies;

/// <summary>A statement in two versions with the same random draws.</summary>
/// <param name="Difference">How often it holds in each, and what follows.</param>
/// <param name="Estimand">What the difference measures, in words.</param>
/// <param name="Comparison">The two versions with their fingerprints; of the outcomes it has this statement alone.</param>
/// <param name="Passport">The exact terms of the comparison.</param>
/// <param name="IsComplete">False if it was cancelled before all was finished.</param>
public sealed record CounterfactualAnswer(Difference Difference, string Estimand, Comparison Comparison, Passport Passport, bool IsComplete)
{
    /// <summary>A sentence if the unchanged model does not give what really happened; else null.</summary>
    public string? MissedRecord { get; init; }

    /// <summary>Which rival wins in the second version, or that nobody does. Empty unless the statement is that the office holder wins.</summary>
    public string WhoWinsInstead { get; init; } = "";

    /// <summary>Doubts, the gravest first.</summary>
    public ImmutableArray<Warning> Cautions => Caution.AllFor(Comparison);
}
