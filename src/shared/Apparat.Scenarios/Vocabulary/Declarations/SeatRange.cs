namespace Apparat.Vocabulary;

/// <summary>The fewest and the most seats a body may have. The numbers under "bodies" count; a clause may repeat them.</summary>
[Sentence(
    "{organ} has/have {least} to {most} seat/seats|member/members",
    Wording = "{organ} shall have {least} to {most} seats",
    Example = "Board has 3 to 9 seats"
)]
[Sentence("{organ} has/have at least {least} seat/seats|member/members", Wording = "{organ} shall have at least {least} seats")]
[Sentence("{organ} has/have at most {most} seat/seats|member/members", Wording = "{organ} shall have at most {most} seats")]
internal sealed record SeatRange(OrganId Organ, int? Least = null, int? Most = null) : Declaration
{
    public override OrganId Organ { get; init; } = Organ;

    public override string Field(ImmutableArray<Organ> organs) =>
        (Least, Most) switch
        {
            (_, null) => FormattableString.Invariant($"least: {Least}"),
            (null, _) => FormattableString.Invariant($"most: {Most}"),
            _ => FormattableString.Invariant($"least: {Least}, most: {Most}"),
        };

    public override bool IsDeclared(ImmutableArray<Organ> organs) =>
        organs[Organ.Index] is var body
        && (Least is null || body.LeastSeats == Least)
        && (Most is null || (body.IsCapped && body.MostSeats == Most));
}
