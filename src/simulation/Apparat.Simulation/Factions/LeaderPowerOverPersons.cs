using System.Numerics;

namespace Apparat.Simulation;

/// <summary>
/// Person by head: the share of the powers over a person's seats that lies with each head, weighed over the seats by their value.
/// Worked out when asked for, and kept until that person's seats change or anybody's powers.
/// </summary>
internal sealed class LeaderPowerOverPersons(
    CompiledScenario compiled,
    RandomDraws draws,
    ProvisionCompliance compliance,
    SeatTable seats,
    LeaderPowerOverOrgans dependenceTable
)
{
    // A row per organ, for anyone who holds a seat of it and no other, and a row per person for all else.
    private readonly double[] _shares = new double[(compiled.Organs.Length + compiled.Persons) * compiled.HeadCount];
    private readonly CachedRow[] _known = new CachedRow[compiled.Persons];
    private int _filled;

    // How far all seats count, not only the best.
    private double _allSeats;

    public void Reset()
    {
        dependenceTable.Reset();
        _filled++;
    }

    /// <summary>A person's seats have changed.</summary>
    public void SeatsChanged(int person) => _known[person].At = 0;

    /// <summary>The share, in [0,1], of the powers over a person's seats that lies with a head; 0 for the head in person.</summary>
    public double Of(int person, int head)
    {
        Bring(person);
        if ((_known[person].Marked >> head & 1) == 0 && !compliance.LooksOnly)
            MarkUsed(person, head);
        return _shares[_known[person].Row + head];
    }

    /// <summary>Writes the same of several persons.</summary>
    public void Of(ReadOnlySpan<PersonId> persons, int head, Span<double> into)
    {
        BringTable();
        for (var k = 0; k < persons.Length; k++)
            into[k] = Of(persons[k].Index, head);
    }

    /// <summary>The shares of all heads, and a bit per head of those who have any.</summary>
    public ReadOnlySpan<double> Of(int person, out uint over)
    {
        Bring(person);
        ref readonly var known = ref _known[person];
        over = known.Over;
        for (var unmarked = compliance.LooksOnly ? 0 : over & ~known.Marked; unmarked != 0; unmarked &= unmarked - 1)
            MarkUsed(person, BitOperations.TrailingZeroCount(unmarked));
        return _shares.AsSpan(known.Row, compiled.HeadCount);
    }

    /// <summary>Organs over whose seats some head has any power.</summary>
    public ReadOnlySpan<int> OrgansUnderHeads
    {
        get
        {
            BringTable();
            return dependenceTable.UnderHeads;
        }
    }

    /// <summary>
    /// The shares of all heads over anyone who holds a seat of one of those organs and no other, and a bit per head of those who have any.
    /// </summary>
    public ReadOnlySpan<double> OfHolders(int organ, out uint over)
    {
        over = dependenceTable.Reaching(organ);
        if (!compliance.LooksOnly)
            dependenceTable.MarkUsed(organ);
        return _shares.AsSpan(organ * compiled.HeadCount, compiled.HeadCount);
    }

    /// <summary>One bit for each other head with any power over a person's seats.</summary>
    public uint Over(int person)
    {
        Bring(person);
        return _known[person].Over;
    }

    private void BringTable()
    {
        if (!dependenceTable.IsStale)
            return;
        _allSeats = draws[compiled.Scenario.Constants.AllSeats];
        if (!dependenceTable.Fill())
            return;
        dependenceTable.Alone.CopyTo(_shares);
        _filled++;
    }

    private void Bring(int person)
    {
        BringTable();
        if (_known[person].At != _filled)
            WorkOut(person);
    }

    private void WorkOut(int person)
    {
        var held = seats.Of(person);
        var self = compiled.HeadNumber(new(person));
        if (held.Length == 1 && self < 0)
        {
            var organ = compiled.SeatOrgan[held[0]];
            _known[person] = new(_filled, organ * compiled.HeadCount, dependenceTable.Reaching(organ), MarkedOver(organ));
            return;
        }
        var over = 0u;
        var marked = ~0u;
        foreach (var seat in held)
        {
            var organ = compiled.SeatOrgan[seat];
            over |= dependenceTable.Reaching(organ);
            marked &= MarkedOver(organ);
        }
        var row = (compiled.Organs.Length + person) * compiled.HeadCount;
        var shares = _shares.AsSpan(row, compiled.HeadCount);
        if (held.Length == 1)
            _shares.AsSpan(compiled.SeatOrgan[held[0]] * compiled.HeadCount, compiled.HeadCount).CopyTo(shares);
        else
            Weigh(held, shares);
        if (self >= 0)
        {
            shares[self] = 0;
            over &= ~(1u << self);
        }
        _known[person] = new(_filled, row, over, marked);
    }

    private uint MarkedOver(int organ) => dependenceTable.Reaching(organ) == 0 || dependenceTable.IsMarked(organ) ? ~0u : 0;

    private void Weigh(ReadOnlySpan<int> held, Span<double> row)
    {
        row.Clear();
        double weight = 0,
            best = 0;
        ReadOnlySpan<double> ofBest = default;
        foreach (var seat in held)
        {
            var organ = compiled.SeatOrgan[seat];
            var rank = compiled.Rank[organ];
            if (rank == 0)
                continue;
            var shares = dependenceTable.Of(organ);
            for (var h = 0; h < row.Length; h++)
                row[h] += rank * shares[h];
            weight += rank;
            if (rank <= best)
                continue;
            best = rank;
            ofBest = shares;
        }
        if (weight == 0)
            return;
        for (var h = 0; h < row.Length; h++)
            row[h] = Math.Min(1, _allSeats >= 1 ? row[h] / weight : ofBest[h] + (_allSeats * ((row[h] / weight) - ofBest[h])));
    }

    private void MarkUsed(int person, int head)
    {
        _known[person].Marked |= 1u << head;
        if (compiled.HeadNumber(new(person)) == head)
            return;
        foreach (var seat in seats.Of(person))
        {
            var organ = compiled.SeatOrgan[seat];
            if (compiled.Rank[organ] != 0 && dependenceTable.Of(organ)[head] > 0)
                dependenceTable.MarkUsed(organ);
        }
    }

    // When it was worked out, where the row begins, a bit per head with any power, and a bit per head whose power is marked as used.
    private record struct CachedRow(int At, int Row, uint Over, uint Marked);
}
