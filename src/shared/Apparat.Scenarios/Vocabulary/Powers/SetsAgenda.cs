namespace Apparat.Vocabulary;

/// <summary>Decides what a body discusses: usually only motions from this office are put to the vote.</summary>
[Sentence(
    "{office} sets/set the agenda of {targets}",
    Wording = "{office} shall prepare the agenda of {targets}",
    Example = "Secretariat sets the agenda of Board"
)]
public sealed record SetsAgenda(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    /// <inheritdoc/>
    public override OrganId Holder => Office;

    /// <inheritdoc/>
    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Office) ?? now.NoMotions(Targets);

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("members propose by esteem"), new("rotating chair")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Office, t, Hold.Agenda, Share, Decides: false)), new AgendaControl()];
}
