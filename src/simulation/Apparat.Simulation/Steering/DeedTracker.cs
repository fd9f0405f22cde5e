using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>The deeds of a run, and what has become of each.</summary>
internal sealed class DeedTracker(CompiledScenario compiled, Clock clock, Population population)
{
    private readonly List<TrackedDeed> _all = [];
    private readonly List<TrackedDeed> _inForce = [];
    private int _turn = -1;

    public ReadOnlySpan<TrackedDeed> All => CollectionsMarshal.AsSpan(_all);

    /// <summary>Whether any deed has been given so far. A run that is steered gets more as it goes.</summary>
    public bool Any => _all.Count > 0;

    public ImmutableArray<DeedResult> Results => [.. _all.Select(b => b.Result)];

    /// <summary>The deeds of this turn, in the order in which they were given.</summary>
    public ReadOnlySpan<TrackedDeed> InForce
    {
        get
        {
            if (_turn != clock.Turn)
                FindInForce();
            return CollectionsMarshal.AsSpan(_inForce);
        }
    }

    public void Reset()
    {
        _all.Clear();
        _turn = -1;
        foreach (var deed in compiled.Scenario.Deeds)
            Add(deed);
    }

    public void Add(Intervention deed)
    {
        _all.Add(new TrackedDeed(deed, clock));
        _turn = -1;
    }

    /// <summary>Replaces the deeds in force for this turn.</summary>
    public void PutInForce(TrackedDeed[] deeds)
    {
        _turn = clock.Turn;
        _inForce.Clear();
        _inForce.AddRange(deeds);
    }

    /// <summary>Whether the person of a deed can act now; if not, that is noted.</summary>
    public bool CanAct(TrackedDeed booked)
    {
        var can = booked.Deed.Person.IsNone || population.IsActive(booked.Deed.Person.Index);
        if (!can)
            booked.Hinder(Obstacle.CannotAct);
        return can;
    }

    /// <summary>A person's deed of some kind in this turn, if there is one.</summary>
    public TrackedDeed? Of(int person, InterventionKind kind)
    {
        foreach (var booked in InForce)
        {
            if (booked.Deed.Kind == kind && booked.Deed.Person.Index == person)
                return booked;
        }
        return null;
    }

    /// <summary>Whether the model may start nothing for a person.</summary>
    public bool IsPassive(int person) => Of(person, InterventionKind.TakesNoInitiative) is not null;

    /// <summary>The person who has a power over the seats of a body, or -1 if they leave it unused.</summary>
    public int IfUsed(int person, int organ) => LeavesSeats(person, organ) ? -1 : person;

    /// <summary>Whether a person leaves the seats of a body to others: they are passive, and no deed has them fill any there.</summary>
    private bool LeavesSeats(int person, int organ)
    {
        foreach (var booked in InForce)
        {
            var deed = booked.Deed;
            var fills = deed.Kind is InterventionKind.PlacesSupporters or InterventionKind.Appoints;
            if (fills && deed.Person.Index == person && (deed.Body?.Index ?? organ) == organ)
                return false;
        }
        return IsPassive(person);
    }

    /// <summary>A bit for each head who is passive and places no supporters, so that nobody has them to thank for keeping a seat.</summary>
    public uint IdleHeads()
    {
        var idle = 0u;
        foreach (var booked in InForce)
        {
            var (kind, person) = (booked.Deed.Kind, booked.Deed.Person);
            if (kind == InterventionKind.TakesNoInitiative && compiled.HeadNumber(person) is >= 0 and var head)
                idle |= Of(person.Index, InterventionKind.PlacesSupporters) is null ? 1u << head : 0;
        }
        return idle;
    }

    private void FindInForce()
    {
        var calendar = compiled.Scenario.Calendar;
        _turn = clock.Turn;
        _inForce.Clear();
        foreach (var booked in _all)
        {
            if (calendar.At(booked.Deed.From).Index <= _turn && _turn <= calendar.At(booked.Deed.Until).Index)
                _inForce.Add(booked);
        }
    }
}

/// <summary>A deed in the course of a run.</summary>
internal sealed class TrackedDeed(Intervention deed, Clock clock)
{
    private DateOnly? _first;
    private bool _wasPutOff;

    public Intervention Deed => deed;

    public int Occasions { get; private set; }

    public Obstacle Obstacle { get; set; } = Obstacle.NoOccasion;

    /// <summary>Whether it is an alliance that was made and still holds.</summary>
    public bool IsPact => deed.Kind is InterventionKind.OffersAlliance or InterventionKind.Allies && Obstacle == Obstacle.None;

    public DeedResult Result => new(deed, Occasions, _first, Obstacle) { WasPutOff = _wasPutOff };

    public TrackedDeed Copy() => (TrackedDeed)MemberwiseClone();

    public void Applied() => (Occasions, _first, Obstacle) = (Occasions + 1, _first ?? clock.Today, Obstacle.None);

    /// <summary>Notes why it has not applied yet. A later member of <see cref="Obstacle"/> says more, and is kept.</summary>
    public void Hinder(Obstacle obstacle)
    {
        _wasPutOff |= obstacle == Obstacle.KeptOffAgenda;
        if (Occasions == 0 && obstacle > Obstacle)
            Obstacle = obstacle;
    }
}
