namespace Apparat.Vocabulary;

/// <summary>The weaker side gains nothing by organising, and its leaders commit a second offence when they lose a vote together.</summary>
[Sentence("{body} forbids/forbid factions", Wording = "{body} shall not tolerate factions", Example = "Congress forbids factions")]
internal sealed record ForbidsFactions(OrganId Body) : Power
{
    /// <summary>Has no effect: a faction is an offence. Kept for scenarios that set it.</summary>
    public Parameter Weight { get; init; } =
        new("b_ban", new Fixed(1), "log-odds", "has no effect: a faction is an offence", "declared")
        {
            NoEffect = "b_ban has no effect: a faction is an offence. Strike the clause to lift the ban.",
        };

    /// <summary>Has no effect: offences are not forgotten. Kept for scenarios that set it.</summary>
    public Parameter Memory { get; init; } =
        new("ban_memory", new Fixed(6), "months", "has no effect: offences are not forgotten", "declared")
        {
            NoEffect = "ban_memory has no effect: offences are not forgotten. You can remove it.",
        };

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("factions are free"), new("factions are free before a congress")];

    public override IEnumerable<IEffect> Effects() => [new FactionBan()];
}
