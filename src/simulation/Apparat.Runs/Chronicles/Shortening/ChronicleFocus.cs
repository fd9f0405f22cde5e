namespace Apparat.Runs;

/// <summary>The bodies and people that a shortened chronicle is about, and how much it says of them.</summary>
internal sealed class ChronicleFocus(Scenario scenario, TraceEntryWording phrases, bool isBrief)
{
    private readonly HashSet<PersonId> _leaders = [.. scenario.Cast.Heads];

    public Scenario Scenario => scenario;

    public bool IsBrief => isBrief;

    /// <summary>The contested body; null where that is the body that decides, whose seats are as routine as others.</summary>
    public OrganId? Prize { get; } = scenario.Question is { } question && question.Prize != question.DecisiveBody ? question.Prize : null;

    public bool HasTiers => Prize is not null && !scenario.Cast.Branches.IsEmpty;

    public bool IsLeader(PersonId person) => _leaders.Contains(person);

    /// <summary>In an organisation with several tiers, only the bodies that the question is about and the branches below them.</summary>
    public bool IsMain(OrganId organ) =>
        !HasTiers
        || organ == Prize
        || organ == scenario.Question!.DecisiveBody
        || organ == scenario.Question.Office
        || scenario.Charter[organ].LeadsBranches;

    /// <summary>Whether a change of seat is told by itself, and not only counted.</summary>
    public bool IsTold(TraceEntry seat) =>
        IsLeader(seat.Person)
        || seat.Organ == Prize
        || (phrases.IsPost(seat.Organ) && (IsMain(seat.Organ) || seat.Person.Index < scenario.Cast.People.Length));

    /// <summary>The branch that one of some seats leads; null if none leads one.</summary>
    public string? BranchOf(IEnumerable<TraceEntry> seats) =>
        seats
            .Where(seat => scenario.Charter[seat.Organ].LeadsBranches)
            .Select(seat => CareerWording.Place(scenario.Cast, (int)seat.Value))
            .FirstOrDefault();
}
