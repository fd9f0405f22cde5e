namespace Apparat.Vocabulary;

/// <summary>Keeps the files on people who can be chosen, and so knows better who is loyal to whom.</summary>
[Sentence(
    "{office} controls/control|keeps/keep the files of {targets}",
    Wording = "{office} shall keep the personnel files of {targets}",
    Example = "Secretariat controls the files of Branch Secretaries"
)]
internal sealed record ControlsFiles(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Office) ?? now.NoSayIn(Office, Targets);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("nobody holds them"), new("all choosers read them")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Office, t, Hold.Papers, Share, Decides: false))];
}
