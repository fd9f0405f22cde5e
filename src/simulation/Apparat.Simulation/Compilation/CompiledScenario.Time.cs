namespace Apparat.Simulation;

/// <summary>Turns by number: how long each is, who meets in it, whose term ends, what happens on a date in it.</summary>
internal sealed partial class CompiledScenario
{
    public int Turns { get; private set; }

    /// <summary>How long each turn is in months, and how many have gone before it.</summary>
    public double[] Months { get; private set; } = [];
    public double[] MonthsGone { get; private set; } = [];

    /// <summary>The first day of each turn, and the number by which random draws address it.</summary>
    public (DateOnly Day, int Moment)[] Starts { get; private set; } = [];

    /// <summary>When each turn begins, in ticks by which ties fade: turns where all are equally long, else days.</summary>
    public int[] Ticks { get; private set; } = [];

    /// <summary>How long a tick is in months.</summary>
    public double MonthsATick { get; private set; } = 1;

    /// <summary>For each turn, the organs that meet in it by their calendar.</summary>
    public bool[][] Meets { get; private set; } = [];
    public bool[] AnyMeets { get; private set; } = [];

    /// <summary>For each turn, the months with a meeting of any body that fall to it: one divided by the turns of that month in which some body meets.</summary>
    public double[] MonthsWithMeeting { get; private set; } = [];

    /// <summary>The same for the meetings of one organ.</summary>
    public double[][] MonthsWithMeetingOf { get; private set; } = [];

    /// <summary>For each organ with a fixed term, whether one ends in a turn; none for the others.</summary>
    public bool[][] TermEnds { get; private set; } = [];

    /// <summary>Organs in the order in which elections are held: those whose electors are renewed first come first.</summary>
    public int[] ElectionOrder { get; }
    public (int Turn, HistoricalEvent Event, ulong Key)[] Events { get; private set; } = [];

    /// <summary>The last turn that is replayed; -1 if none.</summary>
    public int ReplayUntil { get; private set; }

    /// <summary>The turn from which luck is the run's own, if all runs share a history before; -1 if they share none.</summary>
    public int FreshFrom => Scenario.Continued is { } shared ? Math.Max(0, Scenario.Calendar.At(shared.From).Index) : -1;

    private void LayOutTime()
    {
        var calendar = Scenario.Calendar;
        Turns = calendar.Turns;
        var turns = Enumerable.Range(0, Turns).Select(t => new Turn(t)).ToArray();
        Months = [.. turns.Select(calendar.MonthsOf)];
        Starts = [.. turns.Select(t => (calendar.FirstDayOf(t), calendar.AddressOf(t)))];
        MonthsGone = [.. turns.Select(calendar.MonthsBefore)];
        var even = calendar.Step.IsEven;
        Ticks = [.. turns.Select(t => even ? t.Index : calendar.FirstDayOf(t).DayNumber - calendar.From.DayNumber)];
        MonthsATick = even ? calendar.MonthsOf(new Turn(0)) : (calendar with { Step = Step.Day }).MonthsOf(new Turn(0));
        // A term of n months ends in the turn that takes the last day of the turn before into another stretch of n months.
        TermEnds =
        [
            .. Organs.Select(o =>
                o.Term.Months is { } n
                    ? turns
                        .Select(t => t.Index > 0 && calendar.LastMonthOf(t) / n > calendar.LastMonthOf(new Turn(t.Index - 1)) / n)
                        .ToArray()
                    : []
            ),
        ];
        LayOutMeetings();
        Events =
        [
            .. Scenario
                .Events.Select(e => (calendar.At(e.Date).Index, e, Key.Of(e.Name)))
                .Where(x => x.Index >= 0 && x.Index < Turns)
                .OrderBy(x => x.e.Date)
                .ThenBy(x => x.Item3),
        ];
        ReplayUntil = Scenario.ReplayUntil is { } day ? calendar.At(day).Index : -1;
    }

    private void LayOutMeetings()
    {
        var calendar = Scenario.Calendar;
        var days = Organs.Select(o => o.Meets.Days(calendar.From, calendar.Until).ToHashSet()).ToArray();
        // A newly elected body meets at once: a congress is followed by its first plenum.
        foreach (var organ in Organs.Where(o => o.Term.Until is not null && !o.IsOffice))
            days[organ.Id.Index].UnionWith(days[organ.Term.Until!.Value.Index]);
        var held = days.Select(d => Held(d)).ToArray();
        Meets = [.. Enumerable.Range(0, Turns).Select(turn => Array.ConvertAll(held, h => h[turn]))];
        MonthsWithMeetingOf = [.. days.Select(MonthsHeld)];
        var any = Organs.Where(o => !o.IsOffice).SelectMany(o => days[o.Id.Index]).ToHashSet();
        (AnyMeets, MonthsWithMeeting) = (Held(any), MonthsHeld(any));
    }

    private bool[] Held(IEnumerable<DateOnly> days)
    {
        var held = new bool[Turns];
        foreach (var turn in days.Select(d => Scenario.Calendar.At(d).Index).Where(t => t >= 0 && t < Turns))
            held[turn] = true;
        return held;
    }

    private double[] MonthsHeld(IEnumerable<DateOnly> days)
    {
        var months = new double[Turns];
        foreach (var month in days.GroupBy(d => (d.Year, d.Month), d => Scenario.Calendar.At(d).Index))
        {
            var turns = month.Distinct().Where(t => t >= 0 && t < Turns).ToArray();
            foreach (var turn in turns)
                months[turn] += 1.0 / turns.Length;
        }
        return months;
    }
}
