namespace Apparat.Simulation;

/// <summary>The office holder's share of each body between the branches and the prize, in the first turn and at the end of each year.</summary>
internal sealed class SupporterColumns
{
    // A longer scenario is looked at every few years.
    private const int MostYears = 10;

    private readonly Scenario _scenario;

    private SupporterColumns(Scenario scenario, ImmutableArray<OrganId> bodies)
    {
        (_scenario, Bodies) = (scenario, bodies);
        var calendar = scenario.Calendar;
        var years = calendar.Until.Year - calendar.From.Year + 1;
        var step = (years + MostYears - 1) / MostYears;
        Days =
        [
            calendar.From,
            .. Enumerable
                .Range(calendar.From.Year, years - 1)
                .Where(year => (calendar.Until.Year - year) % step == 0)
                .Select(year => new DateOnly(year, 12, 31)),
            calendar.Until,
        ];
    }

    /// <summary>From the bottom up: the leaders of branches, their delegates, the decisive body and the prize.</summary>
    public ImmutableArray<OrganId> Bodies { get; }

    public ImmutableArray<DateOnly> Days { get; }

    public int Count => Bodies.Length * Days.Length;

    public IEnumerable<Column> Columns =>
        from body in Bodies
        from day in Days.Index()
        select new Column(
            Invariant($"supporters_{body.Index}_{day.Index}"),
            ColumnType.Real,
            "share of members",
            0,
            1,
            Invariant($"the office holder's supporters in {_scenario.Charter[body].Name} on {day.Item:yyyy-MM-dd}"),
            "engine"
        );

    /// <summary>Null unless the scenario has a question, leaders of branches and delegates.</summary>
    public static SupporterColumns? Of(Scenario scenario) =>
        scenario.Question is { } question
        && scenario.Charter.Organs.FirstOrDefault(body => body.LeadsBranches) is { } leaders
        && scenario.Charter.Organs.FirstOrDefault(body => body.Counted) is { } delegates
            ? new(scenario, [.. new[] { leaders.Id, delegates.Id, question.DecisiveBody, question.Prize }.Distinct()])
            : null;

    public int PlaceOf(int body, int day) => (body * Days.Length) + day;

    /// <summary>Writes the shares that are due in this turn. That of a body without members is not a number.</summary>
    public void Write(WorldView now, ReadOnlySpan<double[]> columns, int row)
    {
        for (var day = 0; day < Days.Length; day++)
        {
            if (_scenario.Calendar.At(Days[day]) != now.Now)
                continue;
            for (var body = 0; body < Bodies.Length; body++)
                columns[PlaceOf(body, day)][row] = Share(now, _scenario.Question!.Holder, Bodies[body]);
        }
    }

    private static double Share(WorldView now, PersonId holder, OrganId body)
    {
        var (supporters, all) = now.CountedMembers(holder, body);
        foreach (var member in now.Holders(body))
        {
            if (member.IsNone)
                continue;
            all++;
            supporters += now.Patron(member) == holder ? 1 : 0;
        }
        return (double)supporters / all;
    }
}
