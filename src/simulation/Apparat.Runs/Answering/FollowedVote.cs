namespace Apparat.Runs;

/// <summary>One vote for a removal, and the way from the voter's appointment to it.</summary>
/// <param name="Appointment">The office seats the voter.</param>
/// <param name="Congress">The last one to which the voter led delegates before getting a vote; null if there was none.</param>
/// <param name="Promotion">The voter enters the body that votes; null if the appointment was to that body, or they sat there already.</param>
/// <param name="Vote">The removal.</param>
/// <param name="Indebted">Of the votes for it, those of people who have their seats thanks to the appointer.</param>
internal sealed record FollowedVote(TraceEntry Appointment, CongressCount? Congress, TraceEntry? Promotion, TraceEntry Vote, int Indebted)
{
    public PersonId Voter => Appointment.Person;

    public PersonId Appointer => Appointment.By;

    /// <summary>The leader whom the voter follows at the vote; null if that is the appointer, or nobody else.</summary>
    public PersonId? OtherLeader =>
        Vote.Roll!.Lines.First(line => line.Voter == Voter).Leader is { IsNone: false } leader && leader != Appointer && leader != Voter
            ? leader
            : null;

    /// <summary>Whether the appointment was to lead a branch that has a name.</summary>
    public bool IsFromNamedBranch(Scenario scenario) =>
        scenario.Charter[Appointment.Organ].LeadsBranches
        && scenario.Cast.Branches.ElementAtOrDefault((int)Appointment.Value) is { IsNumbered: false };
}

/// <summary>One congress, as it stood to an appointer.</summary>
/// <param name="Own">The delegation of the voter who is followed.</param>
/// <param name="Delegates">All its delegates.</param>
/// <param name="Following">Those who followed the appointer.</param>
/// <param name="Bosses">The leaders of branches who followed the appointer.</param>
/// <param name="Appointed">Those of them whom the appointer's office had put in their posts.</param>
internal sealed record CongressCount(BranchDelegation Own, int Delegates, int Following, int Bosses, int Appointed);
