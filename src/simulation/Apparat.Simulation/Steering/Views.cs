namespace Apparat.Simulation;

/// <summary>A deed that the rules offer a person now.</summary>
public sealed record Offer(Intervention Deed)
{
    /// <summary>The probability that a motion would pass today, or that a first offer would be accepted; null if it is not known yet.</summary>
    public double? Chance { get; init; }

    /// <summary>For a motion: the body that votes. For placing supporters: where.</summary>
    public ImmutableArray<OrganId> Bodies { get; init; } = [];

    /// <summary>For placing supporters: true if the person appoints or draws up lists, false if they can only nominate.</summary>
    public bool Decides { get; init; }
}

/// <summary>Who holds a seat, and whose supporter they are. Either may be nobody.</summary>
public readonly record struct SeatView(PersonId Holder, PersonId Patron);

/// <summary>What everybody knows of a contender.</summary>
/// <param name="Person">Who.</param>
/// <param name="Standing">Their membership status.</param>
/// <param name="Seats">Their bodies and offices, the highest first.</param>
/// <param name="Esteem">Their reputation, from 0 to 1.</param>
/// <param name="Allies">Their allies.</param>
/// <param name="Against">The target of their alliance; nobody if they are in none.</param>
public sealed record ContenderView(
    PersonId Person,
    Standing Standing,
    ImmutableArray<OrganId> Seats,
    double Esteem,
    ImmutableArray<PersonId> Allies,
    PersonId Against
)
{
    /// <summary>The rivals whom they see as a threat, the greatest first.</summary>
    public ImmutableArray<PersonId> Fears { get; init; } = [];

    /// <summary>Their public offences: the open votes in which they stood on the losing side.</summary>
    public int Offences { get; init; }

    /// <summary>
    /// The gravest sanction that colleagues would find earned: 0 none, 1 a reprimand, 2 the loss of a post, 3 of the seat in the top body,
    /// 4 of the seat in the deciding body, 5 expulsion.
    /// </summary>
    public int EarnedStep { get; init; }
}
