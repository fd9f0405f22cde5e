namespace Apparat.Simulation.Steering;

/// <summary>
/// One run, played turn by turn, in which deeds can be given between turns. It is identical to the run of the same seed and number that
/// has those deeds from the start. Looking at it changes nothing.
/// </summary>
public sealed class SteeredRun
{
    private readonly TurnLoop _loop;
    private readonly PlayerViewBuilder _outlook;
    private List<TraceEntry> _entries = [];
    private ulong _seed;
    private int _number;
    private int _next;

    /// <summary>Prepares a scenario for any number of runs, and starts run 0 of seed 0.</summary>
    public SteeredRun(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        _loop = new TurnLoop(new CompiledScenario(scenario));
        _outlook = State.NewOutlook();
        Start(0, 0);
    }

    /// <summary>The scenario, without the deeds given here.</summary>
    public Scenario Scenario => State.Compiled.Scenario;

    /// <summary>The first day of the next turn; the last day of the scenario once the run is over.</summary>
    public DateOnly Today => IsOver ? Scenario.Calendar.Until : Scenario.Calendar.FirstDayOf(new Turn(_next));

    /// <summary>Whether the last turn has been played.</summary>
    public bool IsOver => _next == State.Compiled.Turns;

    /// <summary>The true state of the run, which is more than any one person knows.</summary>
    public WorldView View => State.Scene;

    /// <summary>Everything that has happened so far; empty if the run is not traced.</summary>
    public IReadOnlyList<TraceEntry> Entries => _entries;

    /// <summary>What has become of each deed so far, those of the scenario first.</summary>
    public ImmutableArray<DeedResult> Results => State.Deeds.Results;

    private SimulationState State => _loop.State;

    /// <summary>Goes to the first day of a run. A run that is not traced is faster, but has no <see cref="Entries"/>.</summary>
    public void Start(ulong seed, int number, IEnumerable<Intervention>? deeds = null, bool traced = true)
    {
        (_seed, _number, _next, _entries) = (seed, number, 0, []);
        (State.Journal.Trace, State.Clock.TurnIsOver) = (null, false);
        State.Reset(seed, number);
        State.Journal.Trace = traced ? _entries : null;
        foreach (var deed in deeds ?? [])
            Do(deed);
    }

    /// <summary>Gives a deed. If the rules turn out not to allow it, <see cref="Results"/> says why.</summary>
    /// <exception cref="ArgumentException">It begins in a turn that has been played.</exception>
    public void Do(Intervention deed)
    {
        ArgumentNullException.ThrowIfNull(deed);
        if (_next > 0 && Scenario.Calendar.At(deed.From).Index < _next)
            throw new ArgumentException($"{deed.InWords(Scenario)} begins in the past.", nameof(deed));
        if (!Results.Any(r => r.Deed == deed))
            State.Deeds.Add(deed);
    }

    /// <summary>Plays one turn, unless the run is over.</summary>
    public void Advance() => AdvanceThrough(Today);

    /// <summary>Plays all turns that begin by a day.</summary>
    public void AdvanceThrough(DateOnly day)
    {
        while (!IsOver && Today <= day)
        {
            State.Clock.TurnIsOver = false;
            _loop.PlayTurn(_next++, _seed, _number);
            State.Clock.TurnIsOver = true;
        }
    }

    /// <summary>The deeds that the rules offer a person from today until a day; none if they cannot act.</summary>
    public ImmutableArray<Offer> Offers(PersonId who, DateOnly until) =>
        IsOver || until < Today
            ? []
            : Look(() => _outlook.Offers(who, Today, until < Scenario.Calendar.Until ? until : Scenario.Calendar.Until));

    /// <summary>The chance of the motion that a deed asks for, if some contenders back it; null if it is not known.</summary>
    public double? ChanceWith(Intervention motion, IEnumerable<PersonId> backers) => Look(() => _outlook.ChanceWith(motion, backers));

    /// <summary>Whether a person could be chosen for a seat of a body today.</summary>
    internal bool IsEligible(PersonId who, OrganId body) => Look(() => State.Candidates.Eligible(who.Index, body.Index));

    /// <summary>The seats of a body as they are, or as one person can know them.</summary>
    public ImmutableArray<SeatView> Seats(OrganId body, PersonId? seenBy = null) => Look(() => _outlook.SeatsOf(body, seenBy));

    /// <summary>What everybody knows of each contender.</summary>
    public ImmutableArray<ContenderView> Contenders() => Look(_outlook.Contenders);

    /// <summary>Whether an outcome holds for a contender now.</summary>
    public bool Holds(Outcome outcome, PersonId who) => Look(() => outcome.Condition.Holds(State.Scene, who));

    /// <summary>The run so far from one of its <see cref="Entries"/> on, with the outcomes as they stand now.</summary>
    public Trace Trace(int fromEntry = 0) =>
        Histories.TraceOf(State, _seed, _number, _entries[fromEntry..]) with
        {
            Scenario = Scenario with { Deeds = [.. Results.Select(r => r.Deed)] },
            Values =
            [
                .. from outcome in Scenario.Outcomes
                from who in Scenario.Cast.Contenders
                select new TracedValue(View.Now, outcome.Name, who, Holds(outcome, who) ? 1 : 0),
            ],
        };

    private T Look<T>(Func<T> look)
    {
        State.Compliance.StartLooking();
        var seen = look();
        State.Compliance.StopLooking();
        return seen;
    }
}
