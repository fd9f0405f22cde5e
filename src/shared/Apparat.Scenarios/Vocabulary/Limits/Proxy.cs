namespace Apparat.Vocabulary;

/// <summary>
/// Members can vote for absent members. In the model, each proxy goes at random to a member who is present, who votes with it as with their own
/// vote, and it counts towards the quorum. This applies only to bodies of ordinary members.
/// </summary>
[Sentence(
    "{members} votes/vote by proxy",
    Takes = [typeof(AsDirected), typeof(EachAtMost)],
    Wording = "{members} may vote by proxy",
    Example = "Members vote by proxy, at most 3 each"
)]
[Sentence("{members} appoints/appoint a|any proxy")]
internal sealed record Proxy(OrganId Members) : Limit
{
    /// <summary>How many of those absent leave a proxy; at 0 none.</summary>
    public Parameter Given { get; init; } =
        new("proxies", new Beta(2, 3), "share of those absent", "part of those who stay away who leave a proxy", "weakly informed");

    public override string? Unplayed(Circumstances now, Rule head) =>
        now.IsCounted(Members)
            ? now.NobodyAbsent(Members)
            : $"in the model, only ordinary members give proxies, and {now.Name(Members)} is not a body of ordinary members";

    public override ImmutableArray<Reference> References =>
        [new("in person only"), new("one proxy each", new Proxy(Members) { Given = Given, Tails = [new EachAtMost(1)] })];

    public override IEnumerable<IEffect> Effects() =>
        [new ProxyNorm(Members, TailOf<EachAtMost>()?.Count, TailOf<AsDirected>() is not null), new ProxyVoting(Members, TermsOf)];

    private ProxyTerms? TermsOf(WorldView now, OrganId members) =>
        members == Members
            ? new ProxyTerms(
                Given,
                TailOf<EachAtMost>() is { } cap && now.Decides(cap) ? cap.Count : null,
                TailOf<AsDirected>() is { } directed && now.Decides(directed)
            )
            : null;
}
