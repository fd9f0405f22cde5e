namespace Apparat.Vocabulary;

/// <summary>
/// Those who elect or appoint people can also remove them. Apparat reads it as one sentence with "dismisses" for each body that chooses;
/// filling a vacancy does not count.
/// </summary>
[Sentence(
    "those who choose|elect|appoint {targets} may remove them",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Cause), typeof(Notice), typeof(OwnQuorum), typeof(Recusal)],
    Wording = "those who choose {targets} may remove them",
    Example = "those who choose Board may remove them by two thirds"
)]
[Sentence("whichever|whoever [body] chooses|elects|appoints {targets} may remove them")]
internal sealed record ChoosersRemove(ImmutableArray<OrganId> Targets) : Limit
{
    public override IEnumerable<(string Matter, OrganId? About)> Matters => Targets.Select(t => (nameof(Hold.Remove), (OrganId?)t));

    public override IEnumerable<Rule> SpeltOut(Composition bodies) =>
        from target in bodies.Parts(Targets)
        from chooser in bodies.ChoosersOf(target)
        group target by chooser into chosen
        select new Dismisses(chosen.Key, [.. chosen])
        {
            Tails = Tails,
            Share = Share,
            Otherwise = Otherwise,
        };

    public override string? Unplayed(Circumstances now, Rule head) => "no clause names a body that chooses them";

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("stays to the end of the term"), new("removed only for cause")];
}
