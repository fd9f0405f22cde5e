namespace Apparat.Seats;

/// <summary>Follows appointments through the bodies and people of one list.</summary>
internal sealed class CircleFinder(
    AppointmentList list,
    AppointingOffices offices,
    SeatOptions options,
    DateOnly day,
    CancellationToken cancel
)
{
    private const int MostCandidates = 20;

    private readonly SeatFillers _fillers = new(list);
    private readonly Dictionary<string, SeatCircle?> _found = [];

    private List<string> Appointers => field ??= [.. list.Appointers];

    /// <summary>That of the appointer in question, or else the one that is closed or has most seats. Null if there is none.</summary>
    public SeatCircle? Foremost(string? body)
    {
        if (_fillers.AreNone)
            return null;
        var circles = (options.By is { } by ? [by] : Candidates()).Select(Of).OfType<SeatCircle>();
        return circles
            .Where(circle => body is null || circle.Body(body) is not null)
            .MaxBy(circle =>
                (circle.Electors is not null, circle.Bodies.Sum(one => one.Now.Indirect), circle.Bodies.Sum(one => one.Now.Held))
            );
    }

    /// <summary>An appointer's seats in a body; null if nobody of the list fills any seat there.</summary>
    public CircleBody? In(ListedBody body, string appointer) =>
        !_fillers.AreNone && body.Appointers.Any(name => name != appointer && _fillers.IsListed(name))
            ? Of(appointer)?.Body(body.Name)
            : null;

    /// <summary>Null if their people neither fill a seat nor elect them.</summary>
    private SeatCircle? Of(string appointer) =>
        _fillers.AreNone || _fillers.IsBody(appointer) ? null
        : _found.TryGetValue(appointer, out var circle) ? circle
        : _found[appointer] = Find(appointer);

    private IEnumerable<string> Candidates()
    {
        var filling = list.Appointers.Where(_fillers.IsBody).Select(_fillers.Of).ToHashSet();
        var names =
            from body in list.Bodies
            from seat in body.SittingOn(day)
            where seat.AsAppointer is not null || filling.Contains(body.Name)
            from name in new[] { seat.AsAppointer, seat.AppointedBy, offices.Of(seat.AppointedBy)?.Present }.OfType<string>()
            where offices.Of(name) is not null && !_fillers.IsBody(name)
            select name;
        return names.CountBy(name => name).OrderByDescending(name => name.Value).Take(MostCandidates).Select(name => name.Key);
    }

    private SeatCircle? Find(string appointer)
    {
        cancel.ThrowIfCancellationRequested();
        var next = NextAppointer.Named(appointer, Appointers, offices, options);
        var reached = _fillers.Reach(next.Fills);
        // A list of present members does not show how large a body was, so its present size is taken.
        var leastSizes = reached.Where(body => !body.HasPast).ToDictionary(body => body.Name, SizeOf);
        var tracer = new SeatTracer(appointer, _fillers, leastSizes, day);
        var past = tracer.Trace(reached, day);
        var projection = new SeatProjection(next, offices, _fillers, day);
        var looksAhead = !next.HasLeft && !reached.Exists(body => body.IsBygone(day, options.Today));
        var future = new SeatTracer(appointer, _fillers, leastSizes, day).Trace(
            looksAhead ? reached.Select(projection.Of) : [],
            next.Leaves ?? DateOnly.MaxValue
        );
        var bodies = reached.ToDictionary(
            body => body.Name,
            body => Counted(body, past[body.Name].LastOrDefault(), future[body.Name], projection)
        );
        return Linked(appointer, reached, bodies, tracer.Theirs) is { } circle ? circle with { Appointer = next } : null;
    }

    private bool IsSizeGiven(ListedBody body) => options.Seats is not null && (options.Body is null || options.Body == body.Name);

    private int SizeOf(ListedBody body)
    {
        if (IsSizeGiven(body))
            return options.Seats!.Value;
        var sitting = body.SittingOn(day).Count;
        if (!body.HasPast)
            return Math.Max(sitting, body.SittingOn(options.Today).Count) + body.Vacancies.Count;
        return body.IsBygone(day, options.Today) ? sitting : sitting + body.Vacancies.Count;
    }

    private CircleBody Counted(ListedBody body, SeatStep? last, IEnumerable<SeatStep> future, SeatProjection projection)
    {
        List<SeatStep> steps = [new(ListedDate.Of(day), last?.Held ?? 0, []) { Indirect = last?.Indirect ?? 0 }];
        foreach (var step in future.Where(step => step.On.First >= day))
        {
            if (step.Held != steps[^1].Held || step.Indirect != steps[^1].Indirect)
                steps.Add(step with { On = projection.AsListed(step.On) });
        }
        return new(body.Name, SizeOf(body), steps[0], steps[1..]) { IsSizeAssumed = !IsSizeGiven(body) && !body.IsSizeKnown };
    }

    private SeatCircle? Linked(string appointer, List<ListedBody> reached, Dictionary<string, CircleBody> bodies, HashSet<HeldSeat> theirs)
    {
        var sitting = reached.SelectMany(body => body.SittingOn(day), (body, seat) => (Body: body.Name, Seat: seat)).ToList();
        var proteges = reached
            .SelectMany(body => body.Appointments.Where(theirs.Contains), (body, seat) => (seat.AsAppointer, body.Name))
            .Where(one => one.AsAppointer is not null && one.AsAppointer != appointer)
            .ToLookup(one => one.AsAppointer, one => one.Name);
        var doubt = new UnknownSeats(appointer, reached, _fillers, theirs, SizeOf, day);
        var links = (
            from one in sitting
            where one.Seat.AsAppointer != appointer && one.Seat.AppointedBy.Length > 0
            group one.Seat by (From: _fillers.Of(one.Seat.AppointedBy), one.Body) into named
            select new CircleLink(
                named.Key.From,
                bodies[named.Key.Body],
                named.Count(),
                named.Count(theirs.Contains),
                named.Count(doubt.Covers)
            )
            {
                SitsIn = proteges[named.Key.From].FirstOrDefault(),
            } into link
            where link.Theirs > 0 || HasTheirPeople(link.From)
            select link
        ).ToList();
        // An office of their own says more than a seat among many.
        var ownSeats = sitting
            .Where(one => one.Seat.AsAppointer == appointer && _fillers.IsBody(one.Seat.AppointedBy))
            .OrderBy(one => bodies[one.Body].Size);
        var electors = list.Electors.GetValueOrDefault(appointer)
            ?? ownSeats.Select(one => _fillers.Of(one.Seat.AppointedBy)).FirstOrDefault();
        var touched = links
            .Where(link => link.From != appointer)
            .SelectMany(link => new[] { link.SitsIn ?? link.From, link.To.Name })
            .Append(electors)
            .ToHashSet();
        var shown = reached.Where(body => touched.Contains(body.Name)).Select(body => bodies[body.Name]).ToList();
        links = [.. links.Where(link => touched.Contains(link.To.Name)).OrderBy(link => link.From != appointer)];
        return links.Count == 0 ? null : new(appointer, links, shown, shown.Find(body => body.Name == electors));

        bool HasTheirPeople(string name) => bodies.TryGetValue(name, out var body) && (body.Now.People > 0 || body.Ahead.Count > 0);
    }
}
