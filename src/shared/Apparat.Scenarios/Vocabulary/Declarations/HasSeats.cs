using System.Globalization;

namespace Apparat.Vocabulary;

/// <summary>How many seats a body has. The number under "bodies" counts; a clause may repeat it.</summary>
[Sentence("{organ} has/have {seats} seat/seats", Wording = "{organ} shall have {seats} seats", Example = "Board has 9 seats")]
[Sentence("{organ} has/have {seats} member/members|Member/Members|Director/Directors|Trustee/Trustees")]
[Sentence("{organ} consists/consist of {seats} member/members|Member/Members|Director/Directors|Trustee/Trustees|person/persons")]
internal sealed record HasSeats(OrganId Organ, int Seats) : Declaration
{
    public override OrganId Organ { get; init; } = Organ;

    public override string Field(ImmutableArray<Organ> organs) => string.Create(CultureInfo.InvariantCulture, $"seats: {Seats}");

    public override bool IsDeclared(ImmutableArray<Organ> organs) => organs[Organ.Index].Seats == Seats;
}
