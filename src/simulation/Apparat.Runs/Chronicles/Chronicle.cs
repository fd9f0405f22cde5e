namespace Apparat.Reporting;

/// <summary>One thing that happened, in a sentence.</summary>
/// <param name="Day">The day if it is known, else the first day of the month or year.</param>
/// <param name="When">As printed: "17 April 1923", "April 1923" or "During 1923".</param>
/// <param name="Kind">What kind of thing, in lower case; "summary" for routine summed up.</param>
/// <param name="Text">The sentence.</param>
/// <param name="Act">The line of the trace it tells; null for one that sums up several.</param>
public sealed record ChronicleLine(DateOnly Day, string When, string Kind, string Text, TraceEntry? Act = null)
{
    /// <summary>Of whom, or against whom; null if of nobody.</summary>
    public string? Person { get; init; }

    /// <summary>By whose hand or motion; null if by nobody's.</summary>
    public string? By { get; init; }

    /// <summary>Where; null if nowhere.</summary>
    public string? Organ { get; init; }

    /// <summary>Under which clause; null if under none.</summary>
    public string? Clause { get; init; }

    /// <summary>Why it happened, in a clause. Null if it needs no reason, or the run was not told by <see cref="Histories.TellWithReasons"/>.</summary>
    public string? Reason { get; init; }

    /// <summary>The sentence and its reason, as they are printed.</summary>
    public string WithReason => Reason is null ? Text : $"{Text} Why: {Reason}.";

    /// <summary>What it tells, if that is no entry of the trace.</summary>
    internal Aside? Aside { get; init; }

    /// <summary>Whether it tells of former allies who become enemies, or of an alliance with a name.</summary>
    internal bool IsBreak { get; init; }

    /// <summary>The dated event that it tells, if any.</summary>
    internal HistoricalEvent? Event { get; init; }

    /// <summary>Whether it only leads up to another line, or leads to nothing.</summary>
    internal bool IsMinor { get; init; }

    /// <summary>Whether it tells who gets the highest title, and who has the votes.</summary>
    internal bool IsAboutTitle { get; init; }

    /// <summary>Whether it tells of somebody who first turns against another, or of an alliance with a name.</summary>
    internal bool IsNewFront { get; init; }

    /// <summary>Whether it tells a vote by which somebody is expelled, readmitted or exiled.</summary>
    internal bool ChangesStanding { get; init; }

    /// <summary>Whether it tells a vote together with the referendum that cancelled it.</summary>
    internal bool IsOverturned { get; init; }

    /// <summary>The seats that are won or lost by it.</summary>
    internal ImmutableArray<OrganId> Seats { get; init; } = [];

    internal ChronicleLine Saying(string text) => this with { Text = Writing.Capital(text) };
}

/// <summary>One run as a historian would list it.</summary>
/// <param name="Title">The scenario.</param>
/// <param name="World">The version in the reader's words.</param>
/// <param name="Lead">Who sat where on the first day.</param>
/// <param name="Entries">What happened, in order.</param>
/// <param name="Outcomes">What came of it: each outcome and of whom it holds on the last day.</param>
/// <param name="Trace">The history it tells.</param>
public sealed record Chronicle(
    string Title,
    string World,
    ImmutableArray<string> Lead,
    ImmutableArray<ChronicleLine> Entries,
    ImmutableArray<(string Outcome, ImmutableArray<string> People)> Outcomes,
    Trace Trace
)
{
    /// <summary>The version of the rules, for people.</summary>
    public string Version { get; init; } = World;

    /// <summary>Finished lines that stand right below the heading.</summary>
    internal string Opening { get; init; } = "";

    /// <summary>Finished lines that follow the events.</summary>
    internal string Closing { get; init; } = "";

    /// <summary>The events that really happened, which are marked so.</summary>
    internal ImmutableArray<HistoricalEvent> RealEvents { get; init; } = [];

    /// <summary>What really happened instead, the earliest first. Each follows the events of its month.</summary>
    internal ImmutableArray<(DateOnly Day, string Text)> Corrections { get; init; } = [];

    internal bool IsOnePage { get; init; }

    /// <summary>Who holds the prize on the last day; null if the scenario names none, or nobody named does.</summary>
    internal string? LastHolders()
    {
        if (Trace.Scenario.Question?.Prize is not { } prize || Trace.FirstHeld.IsDefaultOrEmpty)
            return null;
        var people = Trace.FirstSeats.Where(s => s.Organ == prize).Select(s => s.Person).ToList();
        var held = Trace.FirstHeld[prize.Index];
        foreach (var e in Trace.Entries.Where(e => e.Organ == prize && e.Kind is TraceKind.Placed or TraceKind.Left))
        {
            people.Remove(e.Person);
            held += e.Kind == TraceKind.Placed ? 1 : -1;
            if (e.Kind == TraceKind.Placed && e.Person.Index < Trace.Scenario.Cast.People.Length)
                people.Add(e.Person);
        }
        // In a large organisation, the lot has a great part in who else gets there.
        if (IsOnePage && !Trace.Scenario.Cast.Branches.IsEmpty)
            people.RemoveAll(person => !Trace.Scenario.Cast.Heads.Contains(person));
        var names = string.Join(", ", people.OrderBy(p => !Trace.Scenario.Cast.Contenders.Contains(p)).Select(p => Trace.Scenario[p].Name));
        return people.Count == 0
            ? null
            : $"{Trace.Scenario.Charter[prize].Name}: {names}{(held > people.Count ? $", and {held - people.Count} more" : "")}";
    }

    /// <summary>Tells a run.</summary>
    /// <param name="trace">The history.</param>
    /// <param name="world">The version in the reader's words.</param>
    /// <param name="everything">True for a line for each line of the trace; false to sum up what is routine.</param>
    public static Chronicle Of(Trace trace, string world = "as it was", bool everything = false)
    {
        ArgumentNullException.ThrowIfNull(trace);
        return Of(trace, world, phrases => everything ? [.. Everything(trace, phrases)] : new ChronicleShortener(trace, phrases).Lines());
    }

    /// <summary>Its start and end alone, for a page that picks its own entries.</summary>
    internal static Chronicle Outline(Trace trace, string world) => Of(trace, world, _ => []);

    private static Chronicle Of(Trace trace, string world, Func<TraceEntryWording, ImmutableArray<ChronicleLine>> entries)
    {
        var phrases = new TraceEntryWording(trace);
        return new(
            trace.Scenario.Name,
            world,
            [
                .. Start(trace, phrases, _ => true),
                .. new BodyIntroductions(trace.Scenario, phrases).JointBodies.Select(body => $"{body.Name}: {body.Meaning}"),
            ],
            entries(phrases),
            End(trace),
            trace
        );
    }

    /// <summary>The same run on one page.</summary>
    /// <param name="alliances">Those that have a name.</param>
    /// <param name="words">The meanings of hard words.</param>
    internal Chronicle OnOnePage(NamedAlliance[] alliances, IEnumerable<(string Name, string Meaning)>? words = null) =>
        new OnePage(this, alliances, words ?? []).Make();

    /// <summary>The dated events of a real case that have a source.</summary>
    internal static ImmutableArray<HistoricalEvent> RealEventsOf(Scenario scenario) =>
        scenario.RealSeats is null ? [] : scenario.Events.RemoveAll(e => e.Source.Keys is [] or ["declared"]);

    /// <summary>The highest office that a leader holds on the first day, besides the one that the question is about.</summary>
    internal static OrganId? TitleIn(Trace trace) =>
        trace
            .FirstSeats.Where(seat => seat.Organ != trace.Scenario.Question?.Office && trace.Scenario.Cast.Heads.Contains(seat.Person))
            .Select(seat => trace.Scenario.Charter[seat.Organ])
            .Where(organ => organ.IsOffice)
            .MaxBy(organ => organ.Rank)
            ?.Id;

    private static IEnumerable<ChronicleLine> Everything(Trace trace, TraceEntryWording phrases)
    {
        var reasons = new ReasonWording(trace, phrases);
        var (wording, asides) = (new AsideWording(trace, phrases, reasons), trace.Asides.ToLookup(aside => aside.Place));
        for (var place = 0; place <= trace.Entries.Length; place++)
        {
            foreach (var line in asides[place].Select(wording.Line).OfType<ChronicleLine>())
                yield return line;
            if (place < trace.Entries.Length)
                yield return phrases.Line(trace.Entries[place]) with
                {
                    Reason = reasons.Of(place),
                };
        }
    }

    internal static ImmutableArray<string> Start(Trace trace, TraceEntryWording phrases, Func<Organ, bool> isTold)
    {
        var scenario = trace.Scenario;
        var lines = ImmutableArray.CreateBuilder<string>();
        foreach (var organ in scenario.Charter.Organs.Where(o => o.IsOffice || o.Id == scenario.Question?.Prize).Where(isTold))
        {
            var people = trace
                .FirstSeats.Where(s => s.Organ == organ.Id)
                .OrderBy(s => s.Person.Index)
                .Select(s => phrases.Name(s.Person))
                .ToList();
            if (people.Count == 0)
                continue;
            var held = trace.FirstHeld.IsDefaultOrEmpty ? organ.Seats : trace.FirstHeld[organ.Id.Index];
            if (held > people.Count)
                people.Add($"and {held - people.Count} more");
            var vacant = organ.Seats - held;
            lines.Add($"{organ.Name}: {string.Join(", ", people)}{(vacant > 0 ? $"; {vacant} vacant" : "")}");
        }
        return lines.ToImmutable();
    }

    private static ImmutableArray<(string, ImmutableArray<string>)> End(Trace trace)
    {
        if (trace.Values.IsEmpty)
            return [];
        var last = trace.Values[^1].Turn;
        return
        [
            .. trace.Scenario.Outcomes.Select(o =>
                (
                    o.Name,
                    trace
                        .Values.Where(v => v.Turn == last && v.Name == o.Name && v.Value > 0)
                        .Select(v => trace.Scenario[v.Subject].Name)
                        .ToImmutableArray()
                )
            ),
        ];
    }
}
