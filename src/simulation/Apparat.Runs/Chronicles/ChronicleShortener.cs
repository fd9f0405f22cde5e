namespace Apparat.Runs;

/// <summary>
/// Shortens a chronicle. It omits consequences of events already listed, and sums up routine seat changes by year.
/// Offices, the contested body and faction leaders are always listed.
/// </summary>
internal sealed class ChronicleShortener(Trace trace, TraceEntryWording phrases)
{
    private readonly Scenario _scenario = trace.Scenario;
    private readonly ReasonWording _reasons = new(trace, phrases);
    private readonly CareerWording _careers = new(trace, phrases);
    private readonly LeaderRelations _relations = new();
    private readonly ILookup<(Turn, int), Aside> _asidesByPlace = trace.Asides.ToLookup(aside => (aside.Turn, aside.Place));
    private int _entriesBefore;

    /// <summary>Whether to leave out who spoke on a motion, passing allies, referendums that change nothing, and the lesser seats of an office.</summary>
    public bool IsBrief { get; init; }

    public NamedAlliance[] Alliances { get; init; } = [];

    private ChronicleFocus Focus => field ??= new(_scenario, phrases, IsBrief);

    private AsideWording Asides => field ??= new(trace, phrases, _reasons);

    private VoteTeller Votes => field ??= new(trace, Focus, phrases, _relations);

    private AllianceTeller Fronts => field ??= new(trace, Focus, phrases, _reasons, _relations, Alliances);

    private SeatChangeTeller Seats => field ??= new(trace, Focus, phrases, _careers, Asides);

    private RoutineSeatTeller Routine => field ??= new(Focus, phrases);

    /// <summary>The lines of the history.</summary>
    public ImmutableArray<ChronicleLine> Lines()
    {
        phrases.NumbersTheUnnamed = !Focus.HasTiers;
        var months = trace.Entries.ToLookup(e => e.Turn);
        var turns = months.Select(month => month.Key).Union(trace.Asides.Select(aside => aside.Turn)).Order();
        List<ChronicleLine?> lines = [];
        foreach (var year in turns.GroupBy(turn => _scenario.Calendar.FirstDayOf(turn).Year))
        {
            foreach (var turn in year)
                lines.AddRange(TellMonth(turn, new([.. months[turn]])));
            lines.Add(Routine.SumUp(year.Key));
        }
        return [.. lines.OfType<ChronicleLine>()];
    }

    private List<ChronicleLine?> TellMonth(Turn turn, MonthOfTrace month)
    {
        new ConsequenceSilencer(month, Focus, phrases).Silence();
        List<ChronicleLine?> lines = [.. AsidesBefore(0)];
        for (var at = 0; at < month.Entries.Length; at++)
        {
            lines.Add(Tell(month, at));
            lines.AddRange(AsidesBefore(at + 1));
        }
        _entriesBefore += month.Entries.Length;
        return lines;

        IEnumerable<ChronicleLine> AsidesBefore(int at) =>
            _asidesByPlace[(turn, _entriesBefore + at)].Select(Asides.Line).OfType<ChronicleLine>().Select(Fronts.WithEndOfAlliance);
    }

    private ChronicleLine? Tell(MonthOfTrace month, int at)
    {
        var (entry, isSilent) = (month.Entries[at], month.Silent[at]);
        var sizes = entry.Kind == TraceKind.Resized && !isSilent ? Sizes(month, at) : null;
        var tellsCareers = Focus.HasTiers && !month.Silent[at] && (entry.Kind == TraceKind.Voted || Focus.IsTold(entry));
        phrases.Career = tellsCareers ? person => _careers.Before(person, entry) : null;
        // The sentence is made in any case: some of them keep count.
        var line = phrases.Line(entry);
        if (isSilent)
            return null;
        if (entry.Kind != TraceKind.Left || Focus.IsTold(entry))
            line = line with { Reason = _reasons.Of(_entriesBefore + at) };
        return entry.Kind switch
        {
            TraceKind.Met => line.Saying(
                phrases.Meets(entry, month.Entries.Where(e => e.Kind == TraceKind.Sent && e.Organ == entry.Organ))
            ),
            TraceKind.Resized => line.Saying(sizes!),
            TraceKind.Allied => Fronts.Tell(month, at, _entriesBefore + at, line),
            TraceKind.Renewed => Routine.TellRenewal(month, at, line),
            TraceKind.Placed or TraceKind.Left => TellSeat(month, at, line),
            TraceKind.Voted => Votes.Tell(month, at, line),
            TraceKind.Policed => TellPolice(month, at, line),
            TraceKind.Stood when TraceEntryWording.IsByPolice(entry) => TellPolice(month, at, line),
            TraceKind.Happened => Seats.TellEvent(month, at, line),
            TraceKind.Appended => TellPostscript(month, at, line),
            _ => line,
        };
    }

    private string Sizes(MonthOfTrace month, int at) =>
        phrases.Sizes([.. month.Take(at, other => month.Entries[other].Kind == TraceKind.Resized)]);

    private ChronicleLine? TellSeat(MonthOfTrace month, int at, ChronicleLine line)
    {
        var seat = month.Entries[at];
        var isPlacing = seat.Kind == TraceKind.Placed;
        if (isPlacing && CareerWording.IsRealAppointment(_scenario, seat))
            return (line with { Reason = null }).Saying(phrases.Takes(line.Person!, [seat.Organ], seat.By, branch: Focus.BranchOf([seat])));
        if (Focus.IsTold(seat))
            return Seats.Tell(month, at, line);
        if (isPlacing && Focus.IsMain(seat.Organ))
            Routine.Count(seat);
        return null;
    }

    // The police deal with several people at once.
    private ChronicleLine TellPolice(MonthOfTrace month, int at, ChronicleLine line)
    {
        var first = month.Entries[at];
        var alike = month.Take(at, other => (month.Entries[other].Kind, month.Entries[other].Clause) == (first.Kind, first.Clause));
        var people = alike.ConvertAll(e => e.Person);
        var (text, sharedReason) =
            first.Kind == TraceKind.Policed
                ? (phrases.Silence(people, first.Organ), "they were condemned as a faction")
                : (phrases.Exile(people), "they have not recanted");
        return (people.Count > 1 && line.Reason is not null ? line with { Reason = sharedReason } : line).Saying(text);
    }

    // In brief, a postscript is one line with the event that adds it.
    private ChronicleLine TellPostscript(MonthOfTrace month, int at, ChronicleLine line)
    {
        if (!IsBrief || at == 0 || month.Entries[at - 1] is not { Kind: TraceKind.Happened } happened)
            return line;
        var dated = _scenario.Events[(int)happened.Value];
        return (line with { Event = dated }).Saying($"{phrases.Happens(dated)} It asks to remove {line.Person} as {line.Organ}.");
    }
}
