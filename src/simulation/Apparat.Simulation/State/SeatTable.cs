using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>The seats of a run: how many there are, who holds each and since when. Only <see cref="SeatEditor"/> changes them.</summary>
internal sealed class SeatTable(CompiledScenario compiled, ChangeCounters revision)
{
    /// <summary>Most seats one person can hold at a time.</summary>
    public const int MostAPerson = 8;

    private readonly int[] _holder = [.. Enumerable.Repeat(-1, compiled.Seats)];
    private readonly int[] _since = new int[compiled.Seats];
    private readonly int[] _size = new int[compiled.Organs.Length];
    private readonly int[] _vacant = new int[compiled.Organs.Length];
    private readonly int[] _held = new int[compiled.Persons * MostAPerson];
    private readonly int[] _count = new int[compiled.Persons];
    private readonly double[] _rank = new double[compiled.Persons];

    // The bits of the organs in which each person has a seat, and of each organ with its parts. Organs beyond 64 share bits.
    private readonly ulong[] _bitsOfPerson = new ulong[compiled.Persons];
    private readonly ulong[] _bitsOfOrgan =
    [
        .. compiled.Parts.Select((parts, organ) => parts.Aggregate(Bit(organ), (bits, p) => bits | Bit(p))),
    ];

    private readonly (double Rank, ulong Bit, bool IsOffice)[] _ofSeat =
    [
        .. compiled.SeatOrgan.Select(organ => (compiled.Rank[organ], Bit(organ), compiled.Organs[organ].IsOffice)),
    ];

    // What each further seat adds to a person's rank, as a part of its value.
    private double _furtherSeats;

    /// <summary>Who holds each seat; -1 if nobody does.</summary>
    public ReadOnlySpan<int> Holder => _holder;

    /// <summary>The turn in which its holder took each seat; of an empty one, that in which it fell empty.</summary>
    public ReadOnlySpan<int> Since => _since;

    /// <summary>How many seats each organ has now; how many delegates, where they are counted.</summary>
    public ReadOnlySpan<int> Size => _size;

    /// <summary>Empty seats of each organ.</summary>
    public ReadOnlySpan<int> Vacant => _vacant;

    /// <summary>The rank of each person: that of their best seat, and a part of the others.</summary>
    public ReadOnlySpan<double> Rank => _rank;

    /// <summary>The seats a person holds, in the order in which they took them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<int> Of(int person) => _held.AsSpan(person * MostAPerson, _count[person]);

    /// <summary>Empties all seats for the first day of a run, in which a person's best seat makes up a part of their rank.</summary>
    public void Reset(double bestSeat)
    {
        revision.LeadersChanged();
        _furtherSeats = 1 - Math.Clamp(bestSeat, 0, 1);
        foreach (var person in _holder)
        {
            if (person >= 0)
                (_count[person], _rank[person], _bitsOfPerson[person]) = (0, 0, 0);
        }
        Array.Fill(_holder, -1);
        Array.Clear(_since);
        foreach (var organ in compiled.Organs)
        {
            var o = organ.Id.Index;
            _size[o] = organ.Counted ? organ.Seats : Math.Min(organ.Seats, compiled.SeatsOf(o));
            _vacant[o] = In(o);
        }
    }

    /// <summary>Gives an empty seat to somebody who has room for it.</summary>
    public void Take(int person, int seat, int turn)
    {
        (_holder[seat], _since[seat]) = (person, turn);
        _held[(person * MostAPerson) + _count[person]++] = seat;

        _vacant[compiled.SeatOrgan[seat]] -= IsInUse(seat) ? 1 : 0;
        HolderChanged(person, seat);
    }

    /// <summary>Takes a seat from its holder.</summary>
    public void Leave(int seat, int turn)
    {
        var person = _holder[seat];
        (_holder[seat], _since[seat]) = (-1, turn);
        _vacant[compiled.SeatOrgan[seat]] += IsInUse(seat) ? 1 : 0;
        var kept = person * MostAPerson;
        foreach (var held in Of(person))
        {
            if (held != seat)
                _held[kept++] = held;
        }
        _count[person]--;

        HolderChanged(person, seat);
    }

    /// <summary>Gives an organ another number of seats; those beyond it are empty by now.</summary>
    public void Resize(int organ, int seats, int turn)
    {
        var before = In(organ);
        _size[organ] = seats;
        for (var k = before; k < In(organ); k++)
            _since[compiled.SeatOffset[organ] + k] = turn;
        _vacant[organ] = HoldersOf(organ).Count(-1);
        revision.PowersChanged();
    }

    /// <summary>Whether a person sits in an organ, or in one of those that meet jointly as this organ.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Sits(int person, int organ) =>
        (_bitsOfPerson[person] & _bitsOfOrgan[organ]) != 0 && (_bitsOfOrgan.Length <= 64 || HasSeatIn(person, organ));

    private static ulong Bit(int organ) => 1UL << (organ & 63);

    private bool HasSeatIn(int person, int organ)
    {
        if (SeatOf(person, organ) >= 0)
            return true;
        foreach (var part in compiled.Parts[organ])
        {
            if (SeatOf(person, part) >= 0)
                return true;
        }

        return false;
    }

    /// <summary>Seats of an organ that may be held now, in its first places; 0 where members are counted or shared with others.</summary>
    public int In(int organ) => Math.Min(_size[organ], compiled.SeatsOf(organ));

    /// <summary>The holders of those seats; -1 where nobody sits.</summary>
    public ReadOnlySpan<int> HoldersOf(int organ) => _holder.AsSpan(compiled.SeatOffset[organ], In(organ));

    /// <summary>The first empty seat of an organ, -1 if none is.</summary>
    public int EmptyIn(int organ) => _vacant[organ] == 0 ? -1 : compiled.SeatOffset[organ] + HoldersOf(organ).IndexOf(-1);

    /// <summary>The seat a person holds in an organ, -1 if none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int SeatOf(int person, int organ)
    {
        foreach (var seat in Of(person))
        {
            if (compiled.SeatOrgan[seat] == organ)
                return seat;
        }
        return -1;
    }

    /// <summary>The office through which an organ acts: itself, or the one that heads it; -1 for a body that has no head.</summary>
    public int OfficeOf(int organ) =>
        compiled.Organs[organ].IsOffice || (compiled.SeatsOf(organ) == 1 && _size[organ] == 1) ? organ : compiled.HeadOffice[organ];

    /// <summary>The holder of an office, or of the office that heads a body, whether they can act or not; -1 if none.</summary>
    public int HolderOf(int organ) => OfficeOf(organ) is >= 0 and var office ? _holder[compiled.SeatOffset[office]] : -1;

    /// <summary>The rank of somebody whose best seat has one value and all of whose seats have another together.</summary>
    public double RankOf(double best, double all) => best + (_furtherSeats * (all - best));

    /// <summary>Whether a seat is among those that its organ has now.</summary>
    public bool IsInUse(int seat) => seat - compiled.SeatOffset[compiled.SeatOrgan[seat]] < _size[compiled.SeatOrgan[seat]];

    private void HolderChanged(int person, int seat)
    {
        var (best, all, bits) = (0.0, 0.0, 0UL);
        foreach (var held in Of(person))
        {
            var (rank, bit, _) = _ofSeat[held];
            (best, all, bits) = (double.MaxNative(best, rank), all + rank, bits | bit);
        }
        (_rank[person], _bitsOfPerson[person]) = (RankOf(best, all), bits);
        if (compiled.HeadNumber(new(person)) >= 0)
            revision.LeadersChanged();
        else if (_ofSeat[seat].IsOffice)
            revision.PowersChanged();
        else
            revision.SeatingChanged();
    }
}
