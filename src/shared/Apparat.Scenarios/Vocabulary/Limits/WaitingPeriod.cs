namespace Apparat.Vocabulary;

/// <summary>
/// How long people must be members before they can vote. Without it, a group could bring in many new voters the day before. In the model it applies
/// to people who join later; the members of the first day can vote.
/// </summary>
[Sentence(
    "{members} of at least {wait} votes/vote",
    Wording = "{members} may vote after having been members for {wait}",
    Example = "Members of at least 90 days vote"
)]
internal sealed record WaitingPeriod(OrganId Members, Period Wait) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyJoins(Members);

    public override ImmutableArray<Reference> References =>
        [new("anyone joins and votes at once"), new("a year", new WaitingPeriod(Members, new Period(1, TimeUnit.Years)))];

    public override IEnumerable<IEffect> Effects() => [new WaitingNorm(Members, Wait), new VotingWait(Members, Wait)];
}
