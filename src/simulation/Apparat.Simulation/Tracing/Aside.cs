namespace Apparat.Simulation;

/// <summary>Something that goes on between the entries of a trace. Only a run that is told with its reasons has these.</summary>
/// <param name="Person">The leader whom it is about.</param>
internal closed record Aside(PersonId Person)
{
    public Turn Turn { get; init; }

    /// <summary>How many entries come before it.</summary>
    public int Place { get; init; }
}

/// <summary>A contender who is still in the contest stops standing against a target.</summary>
internal sealed record Parting(PersonId Person, PersonId Target, Reason Why) : Aside(Person);

/// <summary>A contender's share of the decisive body has moved far since an earlier turn.</summary>
internal sealed record Swing(PersonId Person, Turn Since, double From, double To, Reason Why) : Aside(Person);

/// <summary>An open vote shows the rivals that a leader has more of the decisive body than they believed.</summary>
internal sealed record Surprise(PersonId Person, double Believed, double Real) : Aside(Person);

/// <summary>Allies who have lost a vote together fall under the ban on factions.</summary>
internal sealed record FactionCharge(ImmutableArray<PersonId> Members) : Aside(Members[0]);

/// <summary>A person is about to lose a seat, because somebody with that power has dismissed them.</summary>
internal sealed record Dismissal(PersonId Person, PersonId By) : Aside(Person);

/// <summary>What a leader's routine has done in a year.</summary>
/// <param name="Person">The leader.</param>
/// <param name="Dismissed">The leaders of branches who were dismissed.</param>
/// <param name="Capacity">How much the leader gets done; an average holder has 1.</param>
/// <param name="Readers">The ordinary members whom the press won for the leader.</param>
internal sealed record YearOfWork(PersonId Person, int Dismissed, double Capacity, double Readers) : Aside(Person);

/// <summary>A leader begins to speak for one who cannot act, and gets a part of the loyalty to that patient each month.</summary>
internal sealed record Bedside(PersonId Person, PersonId Patient, double Part) : Aside(Person);

/// <summary>The share of all ordinary members who lean to a leader on the first day, and that of each branch.</summary>
internal sealed record HeadStart(PersonId Person, double Share, ImmutableArray<double> OfBranches) : Aside(Person);
