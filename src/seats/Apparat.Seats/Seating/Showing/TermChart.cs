namespace Apparat.Seats;

/// <summary>One term. A missing start or end lies beyond every axis.</summary>
/// <param name="Name">The member; empty for a term that is only possible.</param>
/// <param name="By">The appointer.</param>
/// <param name="From">Its first day.</param>
/// <param name="To">The first day after it.</param>
internal sealed record TermBar(string Name, string By, DateOnly From, DateOnly To)
{
    public bool IsPossible => Name.Length == 0;

    /// <summary>Whether it is the time after the end of a term, in which the member still sits.</summary>
    public bool IsHoldover { get; init; }
}

/// <summary>One row of bars: the member who sits on the day counted, those before, and the appointee who can follow.</summary>
internal sealed record TermLane(string Label, List<TermBar> Bars);

/// <summary>A day that matters, with words that begin with its date.</summary>
internal sealed record TermMark(DateOnly On, string Text, bool IsOfAMajority = false);

/// <summary>A bar for each member's term, with the day of a majority marked. Heights are in pixels, on a page and in a file.</summary>
internal sealed record TermChart(List<TermLane> Lanes, List<TermMark> Marks, TimeAxis Axis)
{
    public const int MarkHeight = 20;

    private const int MostNamed = 36;
    private const int NamedHeight = 27;
    private const int BarHeight = 10;
    private const int UnnamedTotal = 420;
    private const int MostLanes = 210;
    private const int MostFormerMembers = 600;
    private const int YearsAfterLastMark = 8;

    public bool HasPast { get; private init; }

    public bool HasNames => Lanes.Count <= MostNamed;

    public bool HasHoldovers => Lanes.Exists(lane => lane.Bars.Exists(bar => bar.IsHoldover));

    public double Top => MarkHeight * (Marks.Count + 0.3);

    public double Height => Top + (Lanes.Count * LaneHeight) + 4;

    public double Thickness => HasNames ? BarHeight : 0.75 * LaneHeight;

    private double LaneHeight => HasNames ? NamedHeight : (double)UnnamedTotal / Lanes.Count;

    /// <summary>The sitting members, up to some years after the last mark. Null if the list has no dates for them.</summary>
    public static TermChart? OfSitting(SeatAnswer answer, BodySeats body, SeatOutlook? outlook)
    {
        var (lanes, marks) = (Seats(answer.On, body, outlook?.By, outlook?.Course), MarksOf(answer, body, outlook, outlook?.Course));
        var horizon = marks.Max(mark => mark.On).AddYears(YearsAfterLastMark);
        return Spanning(lanes, marks, Days(lanes).Select(day => day < horizon ? day : horizon));
    }

    /// <summary>The same with former members. The courses of all remedies get the same axis.</summary>
    public static TermChart? OfAll(SeatAnswer answer, BodySeats body, SeatCourse? course)
    {
        var outlook = body.Drawn;
        var lanes = Seats(answer.On, body, outlook?.By, course);
        var former = body.Past is null
            ? []
            : body.Listed.Appointments.FindAll(seat => seat.Gone?.First <= answer.On && seat.SitsOn(seat.Start));
        var hasPast = body.Past is not null && former.Count <= MostFormerMembers;
        var steps = outlook?.Remedies.SelectMany(remedy => remedy.Course.All).Concat(outlook.Course.All) ?? [];
        if (hasPast)
            AddFormer(lanes, former);
        var days = Days(lanes).Concat(steps.Select(step => DrawnAt(step.On, answer.On)));
        return Spanning(lanes, MarksOf(answer, body, outlook, course), days) is { } chart ? chart with { HasPast = hasPast } : null;
    }

    /// <summary>A term that ends in the year counted is drawn after the day counted.</summary>
    public static DateOnly DrawnAt(ListedDate date, DateOnly day) => date.First > day ? date.First : date.Last;

    /// <summary>The upper edge of a lane's bars. Its name stands above them.</summary>
    public double BarTop(int lane) => Top + ((lane + 1) * LaneHeight) - Thickness;

    /// <summary>The time after the end of a term is a thin line.</summary>
    public (double Top, double Thickness) Extent(int lane, TermBar bar) =>
        bar.IsHoldover ? (BarTop(lane) + (0.35 * Thickness), 0.3 * Thickness) : (BarTop(lane), Thickness);

    private static IEnumerable<DateOnly> Days(List<TermLane> lanes) =>
        lanes
            .SelectMany(lane => lane.Bars.Where(bar => !bar.IsPossible))
            .SelectMany(bar => new[] { bar.From, bar.To })
            .Where(day => day != DateOnly.MinValue && day != DateOnly.MaxValue);

    private static TermChart? Spanning(List<TermLane> lanes, List<TermMark> marks, IEnumerable<DateOnly> dated)
    {
        if (dated.ToList() is not [_, ..] days || lanes is [])
            return null;
        days.AddRange(marks.Select(mark => mark.On));
        var (first, last) = (days.Min(), days.Max());
        var margin = Math.Max(90, (last.DayNumber - first.DayNumber) / 16);
        var every = 1 + ((lanes.Count - 1) / MostLanes);
        return new([.. lanes.Where((_, at) => at % every == 0)], marks, new(first.AddDays(-margin), last.AddDays(margin)));
    }

    private static List<TermMark> MarksOf(SeatAnswer answer, BodySeats body, SeatOutlook? outlook, SeatCourse? course)
    {
        var (day, goal) = (answer.On, SeatVerdictWording.Goal(answer));
        List<TermMark> marks = [new(day, $"{ListedDate.Of(day)}: the day counted")];
        if (body.MajorityEndsWith is { TermEnds: { } end, HoldsOver: false })
            marks.Add(
                new(
                    DrawnAt(end.After, day),
                    $"{end}: the {(answer.Options.Share is null ? "majority" : "share")} ends, unless it is renewed",
                    IsOfAMajority: true
                )
            );
        if (course is { TippedBy: not null, Majority: { } step })
            marks.Add(
                new(DrawnAt(step.On, day), $"{OutlookWording.Date(step, answer)}: {outlook!.By} can have {goal}", IsOfAMajority: true)
            );
        if (body.Forecast is { Appointer.LastDay: { } last } present)
            marks.Add(new(DrawnAt(last, day), $"{last}: end of the term of {present.By}"));
        return [.. marks.OrderBy(mark => mark.On)];
    }

    // The largest group comes first, and within it the term that ends first.
    private static List<TermLane> Seats(DateOnly day, BodySeats body, string? by, SeatCourse? course)
    {
        var ranks = body.Appointers.Index().ToDictionary(one => one.Item.AppointedBy, one => one.Index);
        List<(string Name, TermLane Lane)> seats =
        [
            .. from seat in body.Listed.SittingOn(day)
            let end = body.Forecast is null && seat.Gone is not null ? seat.Gone : seat.FreeFrom(day)
            let bar = new TermBar(seat.Name, seat.AppointedBy, seat.Start, end is null ? DateOnly.MaxValue : DrawnAt(end, day))
            orderby ranks.GetValueOrDefault(bar.By, ranks.Count), bar.To
            select (seat.Name, new TermLane(bar.By.Length > 0 ? $"{bar.Name} ({bar.By})" : bar.Name, Parted(bar, seat.TermEnds, day))),
            .. Enumerable.Range(0, body.Vacant).Select(_ => ("", new TermLane("Empty seat", []))),
        ];
        var open = seats.GroupBy(seat => seat.Name, seat => seat.Lane).ToDictionary(same => same.Key, same => new Queue<TermLane>(same));
        foreach (var (before, step) in course?.All.Zip(course.Steps) ?? [])
        {
            foreach (var name in step.SeatsOf.Take(step.Held - before.Held))
            {
                if (open.TryGetValue(name, out var lanes) && lanes.TryDequeue(out var lane))
                    lane.Bars.Add(new("", by!, DrawnAt(step.On, day), DateOnly.MaxValue));
            }
        }
        return seats.ConvertAll(seat => seat.Lane);
    }

    private static List<TermBar> Parted(TermBar bar, ListedDate? termEnds, DateOnly day) =>
        termEnds?.Last is { } last && last < day && last >= bar.From
            ? [bar with { To = last }, bar with { From = last, IsHoldover = true }]
            : [bar];

    // No list says who followed whom, so each goes before the first who came after them.
    private static void AddFormer(List<TermLane> lanes, List<HeldSeat> former)
    {
        foreach (var seat in former.OrderByDescending(seat => seat.Gone!.First))
        {
            var lane = lanes.Where(one => Begins(one) >= seat.Gone!.First).MinBy(Begins);
            if (lane is null)
                lanes.Add(lane = new("", []));
            lane.Bars.Insert(0, new(seat.Name, seat.AppointedBy, seat.Start, seat.Gone!.First));
        }

        static DateOnly Begins(TermLane lane) => lane.Bars is [{ IsPossible: false } first, ..] ? first.From : DateOnly.MaxValue;
    }
}
