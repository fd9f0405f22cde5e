namespace Apparat.Simulation;

/// <summary>Decides whether the meetings that are due are held, or put off by their convener.</summary>
internal sealed class MeetingConvener(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    MeetingSchedule sittings,
    Situation scene
)
{
    private static readonly Purpose Delay = Purpose.Of("put off");
    private readonly int[] _waited = new int[compiled.Organs.Length];
    private readonly int[] _due = new int[compiled.Organs.Length];
    private readonly int[] _met = new int[compiled.Organs.Length];
    private readonly bool[] _special = new bool[compiled.Organs.Length];

    // For each organ, the rules by which somebody calls its meetings.
    private readonly (Postponement Effect, CompiledRule Rule)[][] _calling = compiled.EffectsBy<Postponement>(p => p.Meeting);
    private readonly bool _mayPostpone = compiled.Has<Postponement>();

    /// <summary>The turn of the last meeting that was due and held, the first turn if there was none.</summary>
    public int LastMet(int organ) => _met[organ];

    public void Reset()
    {
        Array.Clear(_met);
        Array.Clear(_waited);
        Array.Clear(_special);
    }

    /// <summary>Decides which due meetings are held this turn; those put off stay due until they are.</summary>
    public void Decide()
    {
        if (clock.IsReplaying)
            return;
        if (_mayPostpone)
            sittings.ClearPostponements();
        foreach (var organ in compiled.ElectionOrder)
        {
            var due = compiled.Meets[clock.Turn][organ] || _waited[organ] > 0;
            _special[organ] &= !due;
            // What the record dates is held on its day.
            if (!due || !compiled.Organs[organ].Meets.Dates.IsEmpty)
                continue;
            if (_waited[organ] == 0)
                _due[organ] = clock.Turn;
            if (_mayPostpone && PutOff(organ))
            {
                Postpone(organ);
                continue;
            }
            _met[organ] = clock.Turn;
            if (_waited[organ] == 0)
                continue;
            _waited[organ] = 0;
            Call(organ);
        }
    }

    private void Postpone(int organ)
    {
        sittings.Postpone(organ);
        _waited[organ]++;
        journal.Note(FingerprintEventKind.PutOff, compiled.Organs[organ].Key, (ulong)_waited[organ]);
        journal.Tell(new TraceEntry(new(clock.Turn), TraceKind.PutOff, PersonId.None, PersonId.None, new(organ), default, _waited[organ]));
    }

    private bool PutOff(int organ)
    {
        var o = compiled.Organs[organ];
        foreach (var (postponement, rule) in _calling[organ])
        {
            if (!rulebook.IsInForce(rule.Index))
                continue;
            var p = postponement.Probability(scene, o.Id, compiled.MonthsGone[clock.Turn] - compiled.MonthsGone[_due[organ]]);
            // A readiness to wait a month is one to wait each part of it: its power.
            if (p is > 0 and < 1 && compiled.Months[clock.Turn] is not 1 and var months)
                p = StableMath.Pow(p, months);
            if (
                p > 0
                && compliance.Decides(rule.Provision, Key.Mix(rule.Key, o.Key))
                && draws.Chance.Happens(p, Delay, o.Key, clock.Moment)
            )
                return true;
        }
        return false;
    }

    /// <summary>Whether an organ holds a meeting this turn at which terms end that last until it meets: one called for a motion alone is none.</summary>
    public bool EndsTerms(OrganId organ) => sittings.Meets(organ) && !_special[organ.Index];

    /// <summary>Has an organ meet this turn for what is put down and nothing else, also while its regular meeting is put off.</summary>
    public void CallSpecially(int organ)
    {
        (_special[organ], sittings.PutOff[organ]) = (true, false);
        sittings.Call(new OrganId(organ), new Turn(clock.Turn));
    }

    /// <summary>Has an organ meet this turn. A body elected by a late meeting meets with it, as it does after one held in time.</summary>
    public void Call(int organ)
    {
        sittings.Call(new OrganId(organ), new Turn(clock.Turn));
        foreach (var next in compiled.Organs)
        {
            if (next.Term.Until?.Index == organ && !next.IsOffice)
                sittings.Call(next.Id, new Turn(clock.Turn));
        }
    }
}
