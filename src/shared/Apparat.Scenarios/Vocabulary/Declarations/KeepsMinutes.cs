namespace Apparat.Vocabulary;

/// <summary>Who writes the minutes of a body. This is a duty and gives no power over who is chosen.</summary>
[Sentence(
    "{office} keeps/keep [the] minutes|records of [meetings|proceedings of] {organ}",
    Wording = "{office} shall keep the minutes of {organ}",
    Example = "Secretariat keeps minutes of Board"
)]
internal sealed record KeepsMinutes(OrganId Office, OrganId Organ) : Declaration
{
    public override OrganId Organ { get; init; } = Organ;

    public override string Aside => "not about power";

    public override string Field(ImmutableArray<Organ> organs) => "";

    public override bool IsDeclared(ImmutableArray<Organ> organs) => true;
}
