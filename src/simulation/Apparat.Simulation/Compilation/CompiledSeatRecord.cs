namespace Apparat.Simulation;

/// <summary>Recorded holdings as turns, for replay.</summary>
internal sealed class CompiledSeatRecord
{
    private readonly bool[] _isBoss;

    public CompiledSeatRecord(Scenario scenario)
    {
        Bosses =
        [
            .. from tenure in scenario.Record.Tenures
            where tenure is { Branch: not null, Person.IsNone: false }
            orderby tenure.From, scenario[tenure.Person].Key
            select (tenure, new Seat(tenure.Organ, scenario.Cast.BranchCalled(tenure.Branch!))),
        ];
        _isBoss = new bool[scenario.Cast.People.Length];
        foreach (var (tenure, _) in Bosses)
            _isBoss[tenure.Person.Index] = true;
        Covers = [.. scenario.Record.Covers.Select(o => o.Index)];
        Tenures =
        [
            .. scenario
                .Record.Tenures.Where(t => !t.Person.IsNone)
                .Select(t => (t.Person.Index, t.Organ.Index, t.From, t.Until ?? DateOnly.MaxValue))
                .OrderBy(t => scenario.Cast.People[t.Item1].Key)
                .ThenBy(t => t.From),
        ];
    }

    /// <summary>Organs whose holders are known.</summary>
    public int[] Covers { get; }

    /// <summary>Person, organ, first day, day of leaving.</summary>
    public (int Person, int Organ, DateOnly From, DateOnly Until)[] Tenures { get; }

    /// <summary>The holdings that lead a named branch, each with its seat.</summary>
    public (Tenure Tenure, Seat Seat)[] Bosses { get; }

    /// <summary>Whether the record names a person as the boss of a branch.</summary>
    public bool NamesBoss(int person) => person < _isBoss.Length && _isBoss[person];

    /// <summary>Whether the record alone says how long a named person sits in an organ.</summary>
    public bool Decides(int person, int organ) =>
        person < _isBoss.Length && (Covers.Contains(organ) || (_isBoss[person] && Bosses[0].Seat.Organ.Index == organ));
}
