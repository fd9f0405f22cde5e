namespace Apparat.Simulation;

/// <summary>What each document does in this run to those it harms, who hears it, and whether what it asks for is still to be moved.</summary>
internal sealed class DocumentStates(CompiledScenario compiled, Clock clock, RandomDraws draws, SeatTable seats, OrdinaryMemberCounts rolls)
{
    private readonly double[] _damage = new double[Math.Max(1, compiled.Scenario.Documents.Length) * Math.Max(1, compiled.People)];
    private readonly uint[] _harming = new uint[compiled.Persons];
    private readonly int[] _named = new int[compiled.Scenario.Documents.Length];
    private readonly bool[] _awaits = new bool[compiled.Scenario.Documents.Length];
    private readonly bool[] _asks = new bool[compiled.Scenario.Documents.Length];
    private readonly int[] _listeners = new int[compiled.Scenario.Documents.IsEmpty ? 0 : compiled.Seats + compiled.Persons];

    /// <summary>Whether a document (row) has reached a body (column).</summary>
    public bool[] Heard { get; } = new bool[Math.Max(1, compiled.Scenario.Documents.Length) * compiled.Organs.Length];

    /// <summary>Documents that have been handed over.</summary>
    public bool[] Delivered { get; } = new bool[compiled.Scenario.Documents.Length];

    /// <summary>Documents whose custodian has decided who hears them.</summary>
    public bool[] Settled { get; } = new bool[compiled.Scenario.Documents.Length];

    /// <summary>Documents whose call for a removal is still to be written.</summary>
    public bool[] LacksPostscript { get; } = new bool[compiled.Scenario.Documents.Length];

    public void Reset()
    {
        Array.Clear(Heard);
        Array.Clear(Delivered);
        Array.Clear(Settled);
        foreach (var dated in compiled.Scenario.Events)
        {
            if (dated.Happening.Completes is { } document)
                LacksPostscript[document.Index] = true;
        }
    }

    /// <summary>Works out this run's damage of each document to each person it harms.</summary>
    public void AssessDamage()
    {
        if (_asks.Length == 0)
            return;
        Array.Clear(_damage);
        Array.Clear(_harming);
        Array.Clear(_awaits);
        Array.Clear(_asks);
        Array.Fill(_named, -1);
        foreach (var document in compiled.Scenario.Documents)
        {
            foreach (var (person, damage) in document.Harms)
                Harm(document, person.Index, draws[damage]);
            if (!LacksPostscript[document.Id.Index])
                Accuse(document);
        }
    }

    /// <summary>Has a document ask for the removal of the present holder of an office, and adds the damage of that accusation.</summary>
    public void Accuse(HarmfulPaper document)
    {
        LacksPostscript[document.Id.Index] = false;
        if (document.AsksToRemove is not { } office || seats.HolderOf(office.Index) is not (>= 0 and var holder))
            return;
        _named[document.Id.Index] = holder;
        if (document.AgainstHolder is { } extra && holder < compiled.People)
            Harm(document, holder, 1 - ((1 - Damage(document.Id.Index, holder)) * (1 - draws[extra])));
    }

    /// <summary>Whom a document asks to remove: the person who held the office when that was written; -1 if nobody did.</summary>
    public int Named(int document) => _named[document];

    /// <summary>Whether a document was read to its widest audience, and the motion it asks for has not been put since.</summary>
    public bool Asks(int document) => _asks[document];

    /// <summary>Whether a document is to be read to its widest audience as soon as that meets.</summary>
    public bool Awaits(int document) => _awaits[document];

    public void Await(int document) => Settled[document] = _awaits[document] = true;

    /// <summary>A document is read to an audience: if it is the widest, what it asks for is to be moved.</summary>
    public void Read(HarmfulPaper document, OrganId audience)
    {
        var d = document.Id.Index;
        // The first telling hands it over; every later one is its custodian's decision.
        Settled[d] |= Delivered[d];
        Delivered[d] = true;
        if (audience != document.Audiences[^1])
            return;
        _awaits[d] = false;
        if (LacksPostscript[d])
            return;
        // What was written while nobody held the office is meant for the person who holds it now.
        if (_named[d] < 0)
            Accuse(document);
        // What was read in a time that is replayed was answered in it.
        _asks[d] = _named[d] >= 0 && !clock.IsReplaying;
    }

    /// <summary>The motion a document asks for has been put, or cannot be.</summary>
    public void Answer(int document) => _asks[document] = false;

    /// <summary>
    /// Everyone who hears what is read to a body or a joint meeting. Members and delegates who are only counted are listed as classes.
    /// </summary>
    public ReadOnlySpan<int> Listeners(int organ)
    {
        var n = 0;
        AddThoseOf(organ, ref n);
        foreach (var part in compiled.Parts[organ])
            AddThoseOf(part, ref n);
        return _listeners.AsSpan(0, n);
    }

    /// <summary>A document reaches a body; false if it had before.</summary>
    public bool Reach(int document, int organ)
    {
        ref var heard = ref Heard[(document * compiled.Organs.Length) + organ];
        var isNews = !heard;
        heard = true;
        return isNews;
    }

    private void AddThoseOf(int organ, ref int n)
    {
        foreach (var person in seats.HoldersOf(organ))
        {
            if (person >= 0)
                _listeners[n++] = person;
        }
        for (var k = 0; k < 2 * (compiled.HeadCount + 1) && (compiled.Organs[organ].Counted || rolls.Is(organ)); k++)
            _listeners[n++] = compiled.ClassOffset[organ] + k;
    }

    /// <summary>The documents that harm a person, a bit each.</summary>
    public uint Harming(int person) => _harming[person];

    public double Damage(int document, int person) => person < compiled.People ? _damage[(document * compiled.People) + person] : 0;

    private void Harm(HarmfulPaper document, int person, double damage)
    {
        _damage[(document.Id.Index * compiled.People) + person] = damage;
        _harming[person] |= 1u << document.Id.Index;
    }
}
