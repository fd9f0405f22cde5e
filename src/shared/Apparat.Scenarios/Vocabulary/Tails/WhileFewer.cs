namespace Apparat.Vocabulary;

/// <summary>Seats that fall vacant during a term are filled only until the body has this many members again.</summary>
[Sentence(
    "while it has fewer than {members} members",
    Wording = "while it has fewer than {members} members",
    Example = "while it has fewer than 6 members"
)]
internal sealed record WhileFewer(int Members) : Tail
{
    public override ImmutableArray<Reference> References => [new("every seat can be filled"), new("empty till the next election")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        head is SelectionRule rule ? rule.Fills.Select(o => new TopUpNorm(o, Members)) : [];
}
