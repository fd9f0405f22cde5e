namespace Apparat.Vocabulary;

/// <summary>Each member has one vote. This is how votes are counted unless a clause says something else.</summary>
[Sentence("{organ:each} has/have one vote", Wording = "{organ:each} shall have one vote", Example = "each Director has one vote")]
[Sentence("{organ:each} is/are|be entitled to one vote")]
internal sealed record OneVoteEach(OrganId Organ) : Declaration
{
    public override OrganId Organ { get; init; } = Organ;

    public override string Aside => "how votes are counted unless a clause says otherwise";

    public override string Field(ImmutableArray<Organ> organs) => "";

    public override bool IsDeclared(ImmutableArray<Organ> organs) => true;
}
