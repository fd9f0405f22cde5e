namespace Apparat.Vocabulary;

/// <summary>Everyone prefers capable people.</summary>
[Standard]
[Sentence("everyone prefers the able", Example = "everyone prefers the able")]
internal sealed record Ability : Criterion
{
    public override void Add(
        Situation now,
        ReadOnlySpan<PersonId> choosers,
        Seat seat,
        ReadOnlySpan<PersonId> candidates,
        Span<double> utility
    )
    {
        for (var c = 0; c < candidates.Length; c++)
            Lanes.Add(utility.Slice(c * choosers.Length, choosers.Length), now.TraitOf(candidates[c], Trait.Competence));
    }
}
