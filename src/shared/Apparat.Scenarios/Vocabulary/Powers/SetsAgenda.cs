namespace Apparat.Vocabulary;

/// <summary>Decides what a body discusses: usually only motions from this office are put to the vote.</summary>
[Sentence(
    "{office} sets/set the agenda of {targets}",
    Wording = "{office} shall prepare the agenda of {targets}",
    Example = "Secretariat sets the agenda of Board"
)]
internal sealed record SetsAgenda(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Office) ?? now.NoMotions(Targets);

    public override ImmutableArray<Reference> References => [new("members propose by esteem"), new("rotating chair")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Office, t, Hold.Agenda, Share, Decides: false)), new AgendaControl()];
}
