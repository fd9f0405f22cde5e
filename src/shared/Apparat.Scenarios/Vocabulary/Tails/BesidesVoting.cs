namespace Apparat.Vocabulary;

/// <summary>The holder of the casting vote has an ordinary vote as well.</summary>
[Sentence("besides voting", Wording = "in addition to an ordinary vote", Example = "besides voting")]
internal sealed record BesidesVoting : Tail
{
    public override ImmutableArray<Reference> References =>
        [new("votes only if a seat of the body is held"), new("votes only to break ties")];
}
