namespace Apparat.Simulation;

/// <summary>What is remembered of attacks and defeats, and which of the expelled have offered to recant: one entry a head.</summary>
internal sealed class ConflictMemory(CompiledScenario compiled, Clock clock)
{
    private const int Never = -1;
    private readonly int[] _attacked = new int[compiled.Heads.Length];
    private readonly int[] _defeated = new int[compiled.Heads.Length];
    private readonly int[] _inFaction = new int[compiled.Heads.Length];
    private readonly bool[] _recants = new bool[compiled.Heads.Length];

    public void Reset()
    {
        Array.Fill(_attacked, Never);
        Array.Fill(_defeated, Never);
        Array.Fill(_inFaction, Never);
        Array.Clear(_recants);
    }

    /// <summary>Months since a head was attacked; infinitely many if they never were.</summary>
    public double SinceAttacked(int head) => Since(_attacked[head]);

    /// <summary>Months since a challenge of a head's was defeated; infinitely many if none was.</summary>
    public double SinceDefeated(int head) => Since(_defeated[head]);

    /// <summary>Months since a head lost an open vote in a faction; infinitely many if they never did.</summary>
    public double SinceInFaction(int head) => Since(_inFaction[head]);

    public void LostInFaction(int head) => _inFaction[head] = clock.Turn;

    public ref bool Recants(int head) => ref _recants[head];

    public void After(in Deed deed)
    {
        if (HeadOf(deed.Person) is not (>= 0 and var head))
            return;
        if (deed.Kind == DeedKind.Attacked)
            _attacked[head] = clock.Turn;
        else if (deed.Kind == DeedKind.Defeated)
            _defeated[head] = clock.Turn;
    }

    private double Since(int turn) => turn == Never ? double.PositiveInfinity : compiled.MonthsGone[clock.Turn] - compiled.MonthsGone[turn];

    private int HeadOf(PersonId person) => person.Index >= 0 && person.Index < compiled.People ? compiled.HeadOf[person.Index] : -1;
}
