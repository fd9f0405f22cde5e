namespace Apparat.Vocabulary;

/// <summary>New members join all branches in proportion. Part of them support the same faction leader as the leader of their branch.</summary>
[Sentence("the enrolment of {members} members", Example = "the enrolment of 200000 members")]
internal sealed record Enrolment(int Members) : Happening
{
    /// <summary>Deference of recruits; at 0 they lean as members do.</summary>
    public Parameter Deference { get; init; } = Enrols.Omega;

    public override FactKind Kind => FactKind.Recorded;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Enrol(-1, Members, Deference);
}
