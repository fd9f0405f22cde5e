namespace Apparat.Vocabulary;

/// <summary>The largest share of the votes cast for a motion to remove or censure a contender; 0 if there is no such motion.</summary>
[Sentence(
    "largest majority against a contender from {from} to {to}",
    Example = "largest majority against a contender from 2020-01-01 to 2022-06-30"
)]
internal sealed record LargestMajority(DateOnly From, DateOnly To) : Observation
{
    public override ObservedAs Kind => ObservedAs.Share;

    public override bool ReadsVotes => true;

    public override (DateOnly From, DateOnly To)? Period => (From, To);

    public override double Read(Course course) => course.Challenges(From, To).Select(v => v.Support).DefaultIfEmpty().Max();

    public override string Say(Scenario scenario) => $"the largest majority against a contender from {InWords(From)} to {InWords(To)}";
}
