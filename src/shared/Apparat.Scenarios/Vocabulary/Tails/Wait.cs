namespace Apparat.Vocabulary;

/// <summary>How long a person must wait before serving again.</summary>
[Sentence("then waits/wait {length}", Wording = "and may serve again only after {length}", Example = "then waits 1 year")]
internal sealed record Wait(Period Length) : Tail
{
    public override ImmutableArray<Reference> References => [new("may serve again at once"), new("never again")];
}
