namespace Apparat.Vocabulary;

/// <summary>How many motions to remove or censure a contender are put to a vote between two days.</summary>
[Sentence("motions against contenders from {from} to {to}", Example = "motions against contenders from 2020-01-01 to 2022-06-30")]
internal sealed record MotionsAgainst(DateOnly From, DateOnly To) : Observation
{
    public override bool ReadsVotes => true;

    public override (DateOnly From, DateOnly To)? Period => (From, To);

    public override double Read(Course course) => course.Challenges(From, To).Count();

    public override string Say(Scenario scenario) => $"the number of motions against contenders from {InWords(From)} to {InWords(To)}";
}
