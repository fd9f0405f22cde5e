namespace Apparat.Runs;

/// <summary>When a what-if without a date takes hold.</summary>
internal enum WhatIfTiming
{
    /// <summary>Rules are removed from the first day, and the real seats hold until the question's later day.</summary>
    Throughout,

    /// <summary>Rules are removed only on that later day, as in the second figure of a what-if.</summary>
    LaterDay,

    /// <summary>No real seats are kept. This serves saved results that lack the runs from those seats.</summary>
    WithoutRealSeats,
}

/// <summary>A what-if as it is played in the period of the scenario's question, so that it has the same baseline as the answer.</summary>
/// <param name="Words">The change, as <c>--with</c> takes it.</param>
/// <param name="Says">How the model plays it.</param>
/// <param name="Baseline">Keeps the real seats until the period starts; null if all is simulated from the first day.</param>
/// <param name="Change">The baseline and the change together.</param>
internal sealed record PeriodChange(string Words, string Says, Replay? Baseline, Amendment Change)
{
    /// <summary>The same for a scenario that replays its real seats unless it is told not to.</summary>
    public string WordsWithStart => Baseline is null ? $"{ReplayNothing.Sentence}; {Words}" : Words;

    /// <summary>The options with which <c>apparat compare</c> plays the same runs.</summary>
    public string OptionsFor(Scenario scenario) =>
        (scenario.RealSeats, Baseline) switch
        {
            (not null, null) => $"--in \"{ReplayNothing.Sentence}\" --with \"{Words}\"",
            (null, { } seats) => $"--in \"{RecordUntil(seats.Until)}\" --with \"{Words}\"",
            _ => $"--with \"{Words}\"",
        };

    /// <summary>The scenario to which the baseline and the change apply.</summary>
    public Scenario StartIn(Scenario scenario) => Baseline is null ? scenario.WithoutRealSeats() : scenario;

    /// <summary>The scenario to which a change applies: without its real seats if they would undo it, so that both versions start alike.</summary>
    public static Scenario StartOf(Scenario scenario, Amendment? change)
    {
        if (scenario.RealSeats is null || change is null or ReplayNothing)
            return scenario;
        var singles = AmendmentListFlattener.Flat(change).ToList();
        var keepsSeats = !singles.OfType<ReplayNothing>().Any() && (singles.OfType<Replay>().Any() || !RealSeatsUndo(scenario, change));
        return keepsSeats ? scenario : scenario.WithoutRealSeats();
    }

    /// <summary>Says so if <see cref="StartOf"/> gives up the real seats; else empty.</summary>
    public static string OnTheStart(Scenario scenario, Amendment? change) =>
        scenario.RealSeats is { } real
        && StartOf(scenario, change).RealSeats is null
        && !AmendmentListFlattener.Flat(change).OfType<ReplayNothing>().Any()
            ? $"The real seats of {DateText.MonthOf(real.Until)} would undo this change, so all is simulated from the first day."
            : "";

    /// <param name="scenario">It asks a question.</param>
    /// <param name="asked">The user's words.</param>
    /// <param name="reading">How they were read. It has a change.</param>
    /// <param name="timing">When it takes hold.</param>
    public static PeriodChange Of(Scenario scenario, string asked, WhatIfReading reading, WhatIfTiming timing = WhatIfTiming.Throughout)
    {
        var reader = new AmendmentReader(scenario, Apparat.Words.Of(scenario), new()) { PostponesInPart = timing == WhatIfTiming.LaterDay };
        var parts = AmendmentReader
            .Parts(reading.Change!)
            .Where(words => !string.IsNullOrWhiteSpace(words))
            .Select(words => (Words: words.Trim(), Change: reader.Read(words)!))
            .ToList();
        var singles = parts.SelectMany(part => AmendmentListFlattener.Flat(part.Change)).ToList();
        if (timing == WhatIfTiming.WithoutRealSeats || scenario.Question!.Branch is not { } day)
            return Played(reading.Change!, reading.Says, null);

        var words = string.Join("; ", parts.Select(part => InThePeriod(scenario, part.Words, part.Change, day, timing)));
        if (IsEarlier(scenario, asked, singles, day) || RealSeatsUndo(scenario, reader.Read(words)))
        {
            var both = $"The real seats of {DateText.MonthOf(day)} would undo this, so both versions are simulated from the first day.";
            return Played(reading.Change!, singles.Exists(single => single is Replay) ? reading.Says : $"{reading.Says} {both}", null);
        }
        // The seats of that day show what the event did, such as a death.
        if (singles.OfType<ChangeEvent>().Any(moved => scenario.Events.Any(e => e.Name == moved.Event && e.Date == day)))
            words += $"; {RecordUntil(day.AddDays(-1))}";
        return Played(words, Explained(scenario, reading.Says, singles, day, timing), new(day));

        PeriodChange Played(string change, string says, Replay? baseline)
        {
            var whole = AmendmentListFlattener.Join([baseline, reader.Read(change)])!;
            return new(change, $"{says} {SideEffects.Of(scenario, whole, says)}".TrimEnd(), baseline, whole);
        }
    }

    /// <summary>Of a what-if that only removes rules, powers of the office among them: the same from the question's later day. Else null.</summary>
    public static PeriodChange? FromTheLaterDay(Scenario scenario, PeriodChange played)
    {
        var changes = AmendmentListFlattener.Flat(played.Change).Where(single => single != played.Baseline).ToList();
        var removesPowers =
            changes.TrueForAll(single => single is Strike { From: null })
            && changes.OfType<Strike>().SelectMany(strike => strike.Provisions).Intersect(OfficePowers.Of(scenario)).Any();
        return played.Baseline is not null && removesPowers ? Of(scenario, "", new(played.Words, "", []), WhatIfTiming.LaterDay) : null;
    }

    /// <summary>Whether keeping the real seats until the question's later day would reverse a change, or unseat those whom it brings in.</summary>
    public static bool RealSeatsUndo(Scenario scenario, Amendment? change)
    {
        if (change is null || scenario.Question?.Branch is not { } day)
            return false;
        var free = FirstFreeDay(scenario, day);
        return change.Apply(scenario).Events.Except(scenario.Events).Any(e => e.Date < free && !IsALateFate(e))
            || AmendmentListFlattener
                .Flat(change)
                .Any(single => single is ChangeHolder or Replay or ReplayNothing || (single is Intervention deed && deed.Until < free));

        // The record seats no dead, and has no later turn in which to unseat a successor.
        bool IsALateFate(HistoricalEvent e) => e.Happening is IStandingChange && scenario.Calendar.At(e.Date) == scenario.Calendar.At(day);
    }

    private static string RecordUntil(DateOnly day) => Invariant($"the record holds until {day:yyyy-MM-dd}");

    private static DateOnly FirstFreeDay(Scenario scenario, DateOnly day) =>
        scenario.Calendar.FirstDayOf(new Turn(scenario.Calendar.At(day).Index + 1));

    // Rules can be removed under the real seats. What people do in a year that the user names needs elections that are open.
    private static bool IsEarlier(Scenario scenario, string asked, List<Amendment> singles, DateOnly day)
    {
        var namesAnEarlierYear = Enumerable
            .Range(scenario.Calendar.From.Year, Math.Max(0, day.Year - scenario.Calendar.From.Year))
            .Any(year => asked.Contains(Invariant($"{year}"), StringComparison.Ordinal));
        return FirstFreeDay(scenario, day) > scenario.Calendar.Until
            || (namesAnEarlierYear && singles.Exists(single => single is Intervention or ChangeHolder))
            || singles.OfType<ChangeHolder>().Any(holder => !CanBeSeatedLater(scenario, holder.Change, day));
    }

    private static bool CanBeSeatedLater(Scenario scenario, HolderChange post, DateOnly day)
    {
        if (post.OneOf is not [var person] || !scenario.Charter[post.Office].IsOffice)
            return false;
        var seats = scenario.Record.Tenures.Where(seat => seat.Person == person).ToList();
        return seats.Count == 0 || !seats.TrueForAll(seat => seat.Until <= day);
    }

    private static string InThePeriod(Scenario scenario, string words, Amendment change, DateOnly day, WhatIfTiming timing) =>
        change is ChangeHolder { Change: { OneOf: [var person] } post }
            ? Invariant($"{scenario[person].Name} becomes {scenario.Charter[post.Office].Name} on {FirstFreeDay(scenario, day):yyyy-MM-dd}")
        : timing != WhatIfTiming.LaterDay || PostponedChange.Of(change, day) is null ? words
        : change is KeepFirstSizes ? new KeepSizesFrom(day).Describe(scenario)
        : Invariant($"{words} from {day:yyyy-MM-dd}");

    private static string Explained(Scenario scenario, string says, List<Amendment> singles, DateOnly day, WhatIfTiming timing)
    {
        foreach (var post in singles.OfType<ChangeHolder>().Select(single => single.Change))
        {
            var (person, office) = (scenario[post.OneOf[0]].Name, scenario.Charter[post.Office].Name);
            var rest = says.Replace(CommonWhatIfs.Holds(person, office).Says, "", StringComparison.Ordinal);
            says =
                $"{person} becomes {office} on {Figures.Day(FirstFreeDay(scenario, day))}, and can be voted out like any other. {rest.Trim()}".Trim();
        }
        if (singles.Exists(single => PostponedChange.Of(single, day) is not null))
        {
            if (timing == WhatIfTiming.LaterDay)
                return $"{says} The rules change on {Figures.Day(day)}, so support gained before then is kept.";
            says = $"{says} The change holds from {DateText.MonthOf(scenario.Calendar.From)}.";
        }
        return singles.Exists(ActsEarlier)
            ? $"{says} Until {Figures.Day(day)} this can change loyalties, but not the elections on record."
            : says;

        bool ActsEarlier(Amendment single) =>
            single switch
            {
                Intervention deed => deed.From < day,
                ChangeEvent moved => scenario.Events.Any(e => e.Name == moved.Event && e.Date < day),
                Strike strike => !(strike.From >= day),
                _ => single is not (ChangeHolder or AddEvent or KeepSizesFrom),
            };
    }
}
