namespace Apparat.Vocabulary;

/// <summary>Counts the votes (tellers). If nobody checks them, they can decide a close result.</summary>
[Sentence(
    "{office} counts/count the votes for {target}",
    Unplayed = "in the model, votes are always counted correctly",
    Wording = "{office} shall count the votes cast for {target}",
    Example = "Returning Officer counts the votes for Board"
)]
internal sealed record CountsTheVotes(OrganId Office, OrganId Target) : Power
{
    public override OrganId Holder => Office;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.Parts(Target).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References => [new("counted before all"), new("tellers drawn by lot")];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Office, Target, Hold.Papers, Share, Decides: false), new CountNorm(Office, Target)];
}
