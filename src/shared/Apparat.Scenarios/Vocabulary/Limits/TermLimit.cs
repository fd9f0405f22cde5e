namespace Apparat.Vocabulary;

/// <summary>Limits how often the same person can serve.</summary>
[Sentence(
    "{organ:each} serves/serve at most {terms} {how}",
    Takes = [typeof(Wait), typeof(PartialTerm)],
    Wording = "{organ:each} shall serve not more than {terms} {how}",
    Example = "each Director serves at most 2 consecutive terms, then waits 1 year"
)]
[Sentence("no {organ} serves/serve [for] more than {terms} {how}")]
internal sealed record TermLimit(OrganId Organ, int Terms, TermLimit.Counted How) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoTerms(Organ);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.Parts(Organ).Select(p => this with { Organ = p });

    public override ImmutableArray<Reference> References => [new("no limit"), new("one term")];

    public override bool Concerns(OrganId organ) => organ == Organ;

    public override IEnumerable<IEffect> Effects() =>
        [
            new TermLimitNorm(Organ, Terms, How == Counted.TermsInAll, TailOf<Wait>()?.Length),
            new ServiceRecord(Organ),
            new Qualification([Organ], MayTake, MayKeep),
            new PartialTerms(Organ, ShortestCounted),
        ];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        MayKeep(now, person, organ)
        || (How == Counted.ConsecutiveTerms && now.LeftOn(person, organ) is { } left && now.Today > left && !Waits(now, left));

    private bool MayKeep(WorldView now, PersonId person, OrganId organ) =>
        organ != Organ || now.TermsServed(person, organ, How == Counted.ConsecutiveTerms) < Terms;

    private Period? ShortestCounted(WorldView now, OrganId organ) =>
        organ == Organ && TailOf<PartialTerm>() is { } partial && now.Decides(partial) ? partial.Length : null;

    private bool Waits(WorldView now, DateOnly since) =>
        TailOf<Wait>() is { } wait && now.Today < since.AddDays(wait.Length.Days) && now.Decides(wait);

    /// <summary>Which terms count.</summary>
    public enum Counted
    {
        /// <summary>Terms one after the other.</summary>
        [Spelt("consecutive term", "terms in a row", "successive terms")]
        ConsecutiveTerms,

        /// <summary>Terms of a lifetime.</summary>
        [Spelt("term in all", "terms")]
        TermsInAll,
    }
}
