using System.Numerics;
using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Who is loyal to which head, and who bears a grudge.</summary>
internal sealed class LoyaltyTable(CompiledScenario compiled, ChangeCounters revision, Population population)
{
    private const sbyte NotWorkedOut = -2;

    // Numbers stay far from the smallest there are, however long a run and however fast its ties fade.
    private const double LeastFaded = 1e-100;

    // A row per person and a column per head.
    private readonly double[] _loyalty = new double[compiled.Persons * compiled.HeadCount];
    private readonly double[] _hostility = new double[compiled.Persons * compiled.HeadCount];
    private readonly uint[] _tiedTo = new uint[compiled.Persons];

    // The head to whom each person's tie is the strongest, or -1, and who was alive when that was worked out.
    private readonly sbyte[] _strongest = new sbyte[compiled.Persons];
    private uint _living;

    // What a tick leaves of a tie, and how many have passed.
    private double _kept;

    private int _tick;

    /// <summary>What is left by now of a tie of 1 on the first day.</summary>
    public double Faded { get; private set; }

    /// <summary>What a tie of 1 would have been on the first day, to be 1 now.</summary>
    public double Full { get; private set; }

    /// <summary>For each person, one bit per head they have any tie to. Heads are tied to themselves.</summary>
    public ReadOnlySpan<uint> TiedTo => _tiedTo;

    /// <summary>A tie below this does not make a client.</summary>
    public double WeakestTie { get; private set; }

    public void Reset(double weakestTie)
    {
        WeakestTie = weakestTie;
        Forget(0, compiled.Persons);
        for (var h = 0; h < compiled.HeadCount; h++)
            _tiedTo[compiled.Heads[h].Index] = 1u << h;
    }

    /// <summary>Asks the loyalty rules how fast ties fade in this run.</summary>
    public void PrepareFading(Situation now)
    {
        (_tick, _kept, Faded, Full) = (0, 1, 1, 1);
        foreach (var bond in compiled.Bonds)
            _kept *= 1 - Math.Clamp(bond.Fading(now), 0, 1);
    }

    /// <summary>A tie as it stands now. Heads follow themselves.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double LoyaltyTo(int person, int head) =>
        compiled.Heads[head].Index == person ? 1 : _loyalty[(person * compiled.HeadCount) + head] * Faded;

    /// <summary>Loyalty less hostility.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double LeaningTo(int person, int head) => LoyaltyTo(person, head) - HostilityTo(person, head);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double HostilityTo(int person, int head) => _hostility[(person * compiled.HeadCount) + head];

    /// <summary>A person's ties divided by <see cref="Faded"/>. All ties fade alike, so time changes only that one factor.</summary>
    public ReadOnlySpan<double> Unfaded(int person) => Row(_loyalty, person);

    /// <summary>Loyalty less hostility of each of several persons to a head; 0 where there is nobody.</summary>
    public void Leanings(ReadOnlySpan<PersonId> from, int head, Span<double> into)
    {
        for (var k = 0; k < from.Length; k++)
            into[k] = from[k].Index is >= 0 and var person ? LeaningTo(person, head) : 0;
    }

    /// <summary>The head a person follows, as a head number; -1 for nobody.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int PatronOf(int person)
    {
        int head = _strongest[person];
        if (head == NotWorkedOut || _living != population.LivingHeads)
            head = WorkOut(person);
        return head >= 0 && LoyaltyTo(person, head) >= WeakestTie ? head : -1;
    }

    /// <summary>
    /// The head who gets the credit when somebody gives away a seat, and how much of it: the giver's patron, by the strength of that tie.
    /// </summary>
    public int CreditOf(int maker, out double part)
    {
        var head = PatronOf(maker);
        part = head < 0 ? 0 : LoyaltyTo(maker, head);
        return head;
    }

    /// <summary>Has all ties fade until a tick.</summary>
    public void FadeUntil(int tick)
    {
        for (; _tick < tick; _tick++)
            Faded *= _kept;
        if (Faded < LeastFaded)
        {
            for (var i = 0; i < _loyalty.Length; i++)
                _loyalty[i] *= Faded;
            Array.Fill(_strongest, NotWorkedOut);
            Faded = 1;
        }
        Full = 1 / Faded;
    }

    public void Set(int person, int head, double strength)
    {
        Row(_loyalty, person)[head] = strength * Full;
        Changed(person, 1u << head);
    }

    public void Resent(int person, int head, double amount)
    {
        Row(_hostility, person)[head] = Math.Min(1, HostilityTo(person, head) + amount);
        revision.MindsChanged();
    }

    /// <summary>Replaces a tie and a grudge as they are stored, and gives the old ones.</summary>
    public (double Unfaded, double Hostility) Exchange(int person, int head, (double Unfaded, double Hostility) tie)
    {
        var at = (person * compiled.HeadCount) + head;
        var old = (_loyalty[at], _hostility[at]);
        (_loyalty[at], _hostility[at]) = tie;
        Changed(person, 0);
        return old;
    }

    /// <summary>A tie of the first day, which is a grudge if it is below 0.</summary>
    public void Start(int person, int head, double strength)
    {
        Row(strength < 0 ? _hostility : _loyalty, person)[head] = Math.Min(1, Math.Abs(strength));
        Changed(person, 1u << head);
    }

    /// <summary>Closes, for each head, a part of the gap between some people's ties and full ones.</summary>
    public void Grow(ReadOnlySpan<int> persons, ReadOnlySpan<double> parts, uint heads)
    {
        Lanes.Close(_loyalty, persons, parts, Full);
        foreach (var person in persons)
            Changed(person, heads);
    }

    /// <summary>Moves part of a tie from one head to another, if that to the first is the stronger.</summary>
    public void Pass(int person, int from, int to, double part)
    {
        var ties = Row(_loyalty, person);
        var more = ties[from] - ties[to];
        if (more <= 0)
            return;
        ties[to] += part * more;
        ties[from] *= 1 - part;
        Changed(person, 1u << to);
    }

    /// <summary>Adds a voter's ties and grudges to those of a class of electors.</summary>
    public void AddTo(int electors, PersonId voter)
    {
        Lanes.AddScaled(Row(_loyalty, electors), 1, Row(_loyalty, voter.Index));
        Lanes.AddScaled(Row(_hostility, electors), 1, Row(_hostility, voter.Index));
        if (compiled.HeadNumber(voter) is >= 0 and var self)
            Row(_loyalty, electors)[self] += Full;
        Changed(electors, _tiedTo[voter.Index]);
    }

    public void Scale(int person, double factor)
    {
        Lanes.Scale(Row(_loyalty, person), factor, Row(_loyalty, person));
        Lanes.Scale(Row(_hostility, person), factor, Row(_hostility, person));
        Changed(person, 0);
    }

    public void Forget(int first, int count)
    {
        Array.Clear(_loyalty, first * compiled.HeadCount, count * compiled.HeadCount);
        Array.Clear(_hostility, first * compiled.HeadCount, count * compiled.HeadCount);
        Array.Clear(_tiedTo, first, count);
        Array.Fill(_strongest, NotWorkedOut, first, count);
        revision.MindsChanged();
    }

    private Span<double> Row(double[] table, int person) => table.AsSpan(person * compiled.HeadCount, compiled.HeadCount);

    private void Changed(int person, uint heads)
    {
        _tiedTo[person] |= heads;
        _strongest[person] = NotWorkedOut;
        revision.MindsChanged();
    }

    private int WorkOut(int person)
    {
        if (_living != population.LivingHeads)
        {
            _living = population.LivingHeads;
            Array.Fill(_strongest, NotWorkedOut);
        }
        return _strongest[person] = (sbyte)StrongestOf(person);
    }

    // The last among equals. Which tie is the stronger cannot be predicted, so no branch turns on it.
    private int StrongestOf(int person)
    {
        if (compiled.HeadNumber(new PersonId(person)) is >= 0 and var self && (population.LivingHeads >> self & 1) != 0)
            return self;
        var ties = Unfaded(person);
        var (strongest, most) = (-1, double.Epsilon);
        for (var tied = _tiedTo[person] & population.LivingHeads; tied != 0; tied &= tied - 1)
        {
            var head = BitOperations.TrailingZeroCount(tied);
            strongest += (head - strongest) * (ties[head] >= most ? 1 : 0);
            most = double.MaxNative(most, ties[head]);
        }
        return strongest;
    }
}
