namespace Apparat.Vocabulary;

/// <summary>The largest share of the votes cast for a motion to remove or censure a contender; 0 if there is no such motion.</summary>
[Sentence(
    "largest majority against a contender from {from} to {to}",
    Example = "largest majority against a contender from 2020-01-01 to 2022-06-30"
)]
public sealed record LargestMajority(DateOnly From, DateOnly To) : Observation
{
    /// <inheritdoc/>
    public override ObservedAs Kind => ObservedAs.Share;

    /// <inheritdoc/>
    public override bool ReadsVotes => true;

    /// <inheritdoc/>
    public override (DateOnly From, DateOnly To)? Period => (From, To);

    /// <inheritdoc/>
    public override double Read(Course course) => course.Challenges(From, To).Select(v => v.Support).DefaultIfEmpty().Max();

    /// <inheritdoc/>
    public override string Say(Scenario scenario) => $"the largest majority against a contender from {InWords(From)} to {InWords(To)}";
}
