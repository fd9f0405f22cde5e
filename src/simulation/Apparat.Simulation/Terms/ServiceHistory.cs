namespace Apparat.Simulation;

/// <summary>Who has served where and for how many terms, of the organs at which some limit looks back.</summary>
internal sealed class ServiceHistory
{
    private const int Never = -1;
    private readonly CompiledScenario _compiled;
    private readonly Clock _clock;
    private readonly ProvisionCompliance _compliance;
    private readonly SeatTable _seats;
    private readonly StaggeredTermRotation _rotation;
    private readonly Situation _scene;

    private readonly int[] _row;
    private readonly (PartialTerms Limit, int Provision)[][] _partial;
    private readonly int[] _inAll;
    private readonly int[] _inARow;
    private readonly int[] _left;

    // The turn in which the term under way began.
    private readonly int[] _begun;

    public ServiceHistory(
        CompiledScenario compiled,
        Clock clock,
        ProvisionCompliance compliance,
        SeatTable seats,
        StaggeredTermRotation rotation,
        Situation scene
    )
    {
        _compiled = compiled;
        _clock = clock;
        _compliance = compliance;
        _seats = seats;
        _rotation = rotation;
        _scene = scene;

        _partial = _compiled.LimitsBy<PartialTerms>(p => [p.Organ]);
        var watched = _compiled.InKeyOrder.SelectMany(r => r.Effects.Own<ServiceRecord>()).Select(r => r.Organ).Distinct().ToList();
        _row = [.. _compiled.Organs.Select(o => watched.IndexOf(o.Id))];
        _inAll = new int[watched.Count * _compiled.Persons];
        _inARow = new int[_inAll.Length];
        _left = new int[_inAll.Length];
        _begun = new int[_compiled.Organs.Length];
    }

    public void Reset()
    {
        Array.Clear(_inAll);
        Array.Clear(_inARow);
        Array.Fill(_left, Never);
        Array.Clear(_begun);
    }

    /// <summary>Whether service in a body is remembered at all.</summary>
    public bool IsRecorded(int organ) => _row[organ] >= 0;

    /// <summary>Whether a person has ever held a seat of an organ; of one at which nothing looks back, whether they hold one now.</summary>
    public bool HasSat(int person, int organ) => _row[organ] < 0 ? _seats.Sits(person, organ) : _inAll[At(person, organ)] > 0;

    /// <summary>Terms a person has begun in an organ, of a lifetime or since their last break.</summary>
    public int Terms(int person, int organ, bool inARow) =>
        _row[organ] < 0 ? (_seats.Sits(person, organ) ? 1 : 0)
        : inARow ? _inARow[At(person, organ)]
        : _inAll[At(person, organ)];

    /// <summary>The turn in which a person last left an organ; null if they sit there or never did.</summary>
    public Turn? Left(int person, int organ) =>
        _row[organ] >= 0 && _left[At(person, organ)] is not Never and var turn ? new Turn(turn) : null;

    /// <summary>A person takes a seat: a term begins, and a new row of them after a break.</summary>
    public void Takes(int person, int organ)
    {
        if (_row[organ] < 0)
            return;
        var at = At(person, organ);
        if (_left[at] != Never && _clock.Turn >= _compiled.Scenario.Calendar.After(new Turn(_left[at]), 1).Index)
            _inARow[at] = 0;
        _left[at] = Never;
        Begin(at);
    }

    /// <summary>A person leaves a seat.</summary>
    public void Leaves(int person, int organ)
    {
        if (_row[organ] >= 0)
            _left[At(person, organ)] = _clock.Turn;
    }

    /// <summary>Takes back the terms of those who came too late in them for it to count.</summary>
    public void ForgetShortTerms(int organ)
    {
        var shortest = 0;
        foreach (var (limit, provision) in _partial[organ])
        {
            if (limit.Shortest(_scene, new OrganId(organ)) is { } length && _compliance.Decides(provision, _compiled.Organs[organ].Key))
                shortest = Math.Max(shortest, length.Days);
        }
        for (var k = 0; k < _seats.In(organ) && shortest > 0; k++)
        {
            var seat = _compiled.SeatOffset[organ] + k;
            if (
                _seats.Holder[seat] is not (>= 0 and var person)
                || !_rotation.Stands(organ, seat)
                || _seats.Since[seat] <= _begun[organ]
                || _compiled.Scenario.Calendar.FirstDayOf(new Turn(_seats.Since[seat])).AddDays(shortest) < _clock.Today
            )
                continue;
            _inAll[At(person, organ)]--;
            _inARow[At(person, organ)]--;
        }
    }

    /// <summary>After a renewal, a new term begins for those who have kept their seats.</summary>
    public void BeginTerm(int organ)
    {
        if (_row[organ] < 0)
            return;
        _begun[organ] = _clock.Turn;
        for (var k = 0; k < _seats.In(organ); k++)
        {
            var seat = _compiled.SeatOffset[organ] + k;
            if (_seats.Holder[seat] is >= 0 and var person && _seats.Since[seat] < _clock.Turn && _rotation.Stands(organ, seat))
                Begin(At(person, organ));
        }
    }

    private void Begin(int at)
    {
        _inAll[at]++;
        _inARow[at]++;
    }

    private int At(int person, int organ) => (_row[organ] * _compiled.Persons) + person;
}
