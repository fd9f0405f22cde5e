namespace Apparat.Seats;

/// <summary>A list of members once it is read.</summary>
/// <param name="File">Its name.</param>
/// <param name="Table">Its cells.</param>
/// <param name="Bodies">In the order of the list.</param>
internal sealed record AppointmentList(string File, PeopleTable Table, List<ListedBody> Bodies)
{
    /// <summary>The day of an export that gives it as everybody's end.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Whether the heading shows that all appointers held one office, as "Appointing governor" does.</summary>
    public bool HasOneOffice { get; init; }

    /// <summary>Whether it names the leader under whom each joined, in place of an appointer.</summary>
    public bool NamesLeaders { get; init; }

    public required AppointerParties Parties { get; init; }

    /// <summary>For each appointer, the cells that count as theirs although they have other words.</summary>
    public required ILookup<string, string> Variants { get; init; }

    /// <summary>The office of each appointer, as far as by-laws give it.</summary>
    public Dictionary<string, string> Offices { get; init; } = [];

    /// <summary>The body that elects each appointer, as far as by-laws give it.</summary>
    public Dictionary<string, string> Electors { get; init; } = [];

    /// <summary>Where it differs from the by-laws.</summary>
    public List<string> Disagreements { get; init; } = [];

    /// <inheritdoc cref="RunningText.PassedOver"/>
    public List<string> PassedOver =>
        [.. Table.Sheets.SelectMany(sheet => sheet.Origin?.PassedOver ?? []).Except(Table.Rows.Select(row => row.Name))];

    public IEnumerable<HeldSeat> Appointments => Bodies.SelectMany(body => body.Appointments);

    public IEnumerable<string> Appointers => Bodies.SelectMany(body => body.Appointers).Distinct();

    /// <summary>The same with each member's name among the appointers.</summary>
    public AppointmentList WithOwnSeats(Func<HeldSeat, string?> asAppointer) =>
        this with
        {
            Bodies = Bodies.ConvertAll(body =>
                body with
                {
                    Appointments = body.Appointments.ConvertAll(seat =>
                        asAppointer(seat) is var name && name == seat.AsAppointer ? seat : seat with { AsAppointer = name }
                    ),
                }
            ),
        };

    public List<(string Role, string Heading)> Columns { get; init; } = [];

    /// <summary>The rows and columns that were used or left out.</summary>
    public string Account { get; init; } = "";

    /// <summary>How many were left out because they have no vote, by the words that say so.</summary>
    public List<(string Words, int Count)> WithoutAVote { get; init; } = [];

    /// <summary>The appointers whose names nearly match a body of the list, and are not taken for it.</summary>
    public List<(string Appointer, string Body)> NearBodies { get; init; } = [];

    /// <summary>Null unless it has no appointers, though a column or its headings could name them.</summary>
    public TableException? OfferOfAppointers { get; init; }

    /// <summary>The appointers with like names who are counted apart without a question, although that may change the count.</summary>
    public List<string> DoubtfulPairs { get; init; } = [];

    /// <summary>How the ends of seats were worked out, where the list does not give them.</summary>
    public List<string> Assumptions { get; init; } = [];

    /// <summary>What else was decided in reading it.</summary>
    public List<string> Notes { get; init; } = [];
}

/// <summary>The rows of one body. No two appointments of one person overlap.</summary>
internal sealed record ListedBody(string Name, List<HeldSeat> Appointments, List<EmptySeat> Vacancies)
{
    /// <summary>Whether by-laws give the number of its seats; null if they say nothing, and false if they may be misread or allow more.</summary>
    public bool? IsSizeRuled { get; init; }

    /// <summary>The members whose seats are among the empty ones because the list shows no successor.</summary>
    public List<string> NotReplaced { get; init; } = [];

    /// <summary>Whether by-laws or rows for the empty seats give the number of seats.</summary>
    public bool IsSizeKnown => IsSizeRuled ?? (Vacancies.Count > 0 && NotReplaced is []);

    public IEnumerable<string> Appointers =>
        Appointments.Select(a => a.AppointedBy).Concat(Vacancies.Select(v => v.FilledBy)).Where(name => name.Length > 0).Distinct();

    public DateOnly? FirstDeparture => Appointments.Where(a => a.Ending == SeatEnding.Left).Min(a => a.Gone?.First);

    /// <summary>Whether it has those who left, and all starts. An old list of present members has ends that have passed, but no successors.</summary>
    public bool HasPast =>
        FirstDeparture is { } first && Appointments.TrueForAll(a => a.From is not null) && Appointments.Exists(a => a.Start >= first);

    /// <summary>Whether somebody has come since a day.</summary>
    public bool IsBygone(DateOnly day, DateOnly today) => Appointments.Exists(a => a.Start > day && a.Start <= today);

    public List<HeldSeat> SittingOn(DateOnly day) => Appointments.FindAll(a => a.SitsOn(day));

    /// <summary>Arrivals (+1) and departures (-1) by day. Who has no start arrives before all others.</summary>
    public List<IGrouping<DateOnly, RosterChange>> Changes(DateOnly until)
    {
        var real = Appointments.FindAll(a => a.SitsOn(a.Start));
        var arrivals = real.Select(a => new RosterChange(a.From ?? ListedDate.Of(a.Start), a, +1));
        var departures = real.Where(a => a.Gone is not null).Select(a => new RosterChange(a.Gone!, a, -1));
        return [.. departures.Concat(arrivals).Where(c => c.On.First <= until).GroupBy(c => c.On.First).OrderBy(day => day.Key.DayNumber)];
    }
}

internal sealed record RosterChange(ListedDate On, HeldSeat Seat, int By);

internal sealed record EmptySeat(string Title, string FilledBy);

/// <summary>One person's seat under one appointment. A change known only by month or year counts from the first day of it.</summary>
internal sealed record HeldSeat(string Name, string AppointedBy)
{
    /// <summary>Null for a seat that is only foreseen.</summary>
    public PersonRow? Row { get; init; }

    public int Line => Row?.Line ?? 0;

    /// <summary>Such as "Treasurer".</summary>
    public string Title { get; init; } = "";

    /// <summary>The same in all rows of one person.</summary>
    public string Person { get; init; } = Name;

    /// <summary>This member's name among the appointers, if it is there.</summary>
    public string? AsAppointer { get; init; }

    public string? FirstAppointedBy { get; init; }

    public ListedDate? From { get; init; }

    /// <summary>The first day without the seat.</summary>
    public ListedDate? Gone { get; init; }

    public SeatEnding Ending { get; init; }

    /// <summary>The planned last day. It ends no seat by itself.</summary>
    public ListedDate? TermEnds { get; init; }

    /// <summary>The day of mandatory retirement. Nobody holds over past it, even if terms are made longer.</summary>
    public ListedDate? Retires { get; init; }

    /// <summary>The length of a term, if it is known.</summary>
    public int? TermMonths { get; init; }

    /// <summary>The last day as the list gives it, even if a successor has the seat on that day.</summary>
    public ListedDate? ListedEnd { get; init; }

    /// <summary>What a column on the right to vote says.</summary>
    public bool? IsEligible { get; init; }

    public DateOnly Start => From?.First ?? DateOnly.MinValue;

    public bool SitsOn(DateOnly day) => Start <= day && (Gone is null || day < Gone.First);

    /// <summary>When the seat can next be filled; null if it has no end. An ended term can be filled at once.</summary>
    public ListedDate? FreeFrom(DateOnly day, int extraYears = 0) =>
        ListedDate.Earlier(
            TermEnds?.Last < day ? ListedDate.Of(day) : ListedDate.Earlier(TermEnds?.AddYears(extraYears), Retires)?.After,
            Gone
        );

    public bool CountsFor(string appointer) => AppointedBy == appointer || AsAppointer == appointer;
}

internal enum SeatEnding
{
    Left,
    SeniorStatus,
    AgeLimit,
    MandatoryRetirement,
    Reappointed,
}
