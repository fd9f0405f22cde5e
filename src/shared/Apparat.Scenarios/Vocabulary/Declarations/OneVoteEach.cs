namespace Apparat.Vocabulary;

/// <summary>Each member has one vote. This is how votes are counted unless a clause says something else.</summary>
[Sentence("{organ:each} has/have one vote", Wording = "{organ:each} shall have one vote", Example = "each Director has one vote")]
[Sentence("{organ:each} is/are|be entitled to one vote")]
public sealed record OneVoteEach(OrganId Organ) : Declaration
{
    /// <inheritdoc/>
    public override OrganId Organ { get; init; } = Organ;

    /// <inheritdoc/>
    public override string Aside => "how votes are counted unless a clause says otherwise";

    /// <inheritdoc/>
    public override string Field(ImmutableArray<Organ> organs) => "";

    /// <inheritdoc/>
    public override bool IsDeclared(ImmutableArray<Organ> organs) => true;
}
