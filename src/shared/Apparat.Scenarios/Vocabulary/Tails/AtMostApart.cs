namespace Apparat.Vocabulary;

/// <summary>The longest time between two meetings.</summary>
[Sentence("at most {longest} apart", Wording = "not more than {longest} apart", Example = "at most 15 months apart")]
internal sealed record AtMostApart(Period Longest) : Tail
{
    public override ImmutableArray<Reference> References =>
        [new("any time apart, as the person who calls them likes"), new("a year apart")];
}
