namespace Apparat.Seats;

/// <summary>Who appointed the members of one body, counted on one day.</summary>
/// <param name="Name">Empty if the list names no body.</param>
/// <param name="Members">Those sitting, in the order in which their terms end.</param>
/// <param name="Seats">With the empty ones; null if their number is not known.</param>
/// <param name="Needed">How many make the majority, or the share that was asked for.</param>
/// <param name="Appointers">The one with most seats first.</param>
public sealed record BodySeats(
    string Name,
    IReadOnlyList<SittingMember> Members,
    int? Seats,
    int Needed,
    IReadOnlyList<AppointerSeats> Appointers
)
{
    /// <summary>How many members there are.</summary>
    public int Sitting => Members.Count;

    /// <summary>How many seats are known to be empty.</summary>
    public int Vacant => Size - Sitting;

    /// <summary>Each time that one appointer had the majority; null if the list lacks those who left.</summary>
    public IReadOnlyList<MajoritySpell>? Majorities => Past?.Majorities;

    /// <summary>What one appointer can gain; null if no seat is due, or if the list itself tells what came after the day.</summary>
    public SeatOutlook? Outlook { get; init; }

    /// <summary>One entry for each leader that was given.</summary>
    public IReadOnlyList<JoinedUnder> Leaders { get; init; } = [];

    internal int Size => Seats ?? Sitting;

    /// <summary>Whether neither the user, the rules nor the list give the number of seats.</summary>
    internal bool IsSizeAssumed { get; init; }

    /// <summary>The outlook as words and pictures give it. They give none if the list names no appointer.</summary>
    internal SeatOutlook? Forecast => Foremost is null ? null : Outlook;

    /// <summary>The outlook of the one who can still fill seats.</summary>
    internal SeatOutlook? Ahead => Forecast?.Successor ?? Forecast;

    /// <summary>The outlook that pictures show. Where the answer gives two forecasts, it is the one that comes first.</summary>
    internal SeatOutlook? Drawn => Ahead is { Appointer.HasLeft: false, IfOneOffice: { } first } ? first : Ahead;

    /// <summary>The largest group, if it is no appointer's: those who were elected, for example. Null if the user asks about an appointer.</summary>
    internal AppointerSeats? LargerClass { get; init; }

    /// <summary>With whose term the foremost appointer's majority ends if they fill no further seat; null if there is none, or no such end.</summary>
    internal SittingMember? MajorityEndsWith { get; init; }

    internal List<(string Party, int Seats)> Parties { get; init; } = [];

    internal int WithoutAppointer => Sitting - Appointers.Sum(a => a.Seats);

    internal ListedBody Listed { get; init; } = new("", [], []);

    internal AppointerHistory? Past { get; init; }

    /// <summary>The appointer that the user named, or else the strongest.</summary>
    internal AppointerSeats? Foremost { get; init; }

    /// <summary>Whether the day lies in a past of which the list has only the survivors.</summary>
    internal bool IsIncomplete { get; init; }
}

/// <summary>Somebody who has a seat on the day.</summary>
/// <param name="Name">As the list has it.</param>
/// <param name="AppointedBy">The latest appointer; empty if there is none.</param>
/// <param name="FirstAppointedBy">The first, if that was another.</param>
/// <param name="TermEnds">The end of the term, or the eve of the age limit.</param>
/// <param name="HoldsOver">Whether that has passed, so that they can be replaced at once.</param>
public sealed record SittingMember(string Name, string AppointedBy, string? FirstAppointedBy, ListedDate? TermEnds, bool HoldsOver);

/// <summary>The sitting members who owe their seats to one appointer.</summary>
/// <param name="AppointedBy">As the list has it.</param>
/// <param name="Seats">How many they are.</param>
public sealed record AppointerSeats(string AppointedBy, int Seats)
{
    /// <summary>The fewest that they can be, where the list gives only the year or month of a change.</summary>
    public int AtLeast { get; init; } = Seats;

    /// <summary>The most that they can be.</summary>
    public int AtMost { get; init; } = Seats;

    /// <summary>Whether the appointer sits in the body too.</summary>
    public bool HasOwnSeat { get; init; }

    internal int Held => Seats + (HasOwnSeat ? 1 : 0);
}

/// <summary>A time in which one appointer's members had the majority.</summary>
/// <param name="AppointedBy">The appointer.</param>
/// <param name="From">When it began, or when the list begins.</param>
/// <param name="Seats">How many they were then, with the appointer's own seat.</param>
/// <param name="Of">Out of how many.</param>
/// <param name="TippedBy">Whose arrival made it; null if others left, or if the list begins with it.</param>
/// <param name="Lost">When it was gone; null if it lasts.</param>
public sealed record MajoritySpell(string AppointedBy, ListedDate From, int Seats, int Of, string? TippedBy, ListedDate? Lost = null);

/// <summary>How many of a leader's colleagues had no seat when the leader took office. It does not say who chose them.</summary>
/// <param name="Leader">The name.</param>
/// <param name="Steps">The count on taking office and after each change.</param>
/// <param name="Until">When the leader left, if they have.</param>
public sealed record JoinedUnder(string Leader, IReadOnlyList<JoinedCount> Steps, ListedDate? Until)
{
    /// <summary>When they first were the majority of the colleagues; null if never.</summary>
    public ListedDate? Majority { get; init; }

    /// <summary>The calendar months from taking office until then.</summary>
    public int? MonthsToMajority =>
        (12 * (Majority?.First.Year - Steps[0].On.First.Year)) + Majority?.First.Month - Steps[0].On.First.Month;
}

/// <summary>A leader's colleagues at one time.</summary>
/// <param name="On">From when.</param>
/// <param name="Joined">Those who joined under the leader.</param>
/// <param name="Colleagues">All members but the leader.</param>
public sealed record JoinedCount(ListedDate On, int Joined, int Colleagues);
