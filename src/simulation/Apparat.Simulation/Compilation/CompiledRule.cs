namespace Apparat.Simulation;

/// <summary>A provision ready to be played: its share, what decides instead where it does not decide, from when it is struck, and what decides then.</summary>
internal sealed record CompiledProvision(
    int Index,
    string Name,
    ulong Key,
    Provision Provision,
    int ShareSlot,
    RuleEffects? Reference,
    RuleEffects? Successor,
    int StruckFrom
);

/// <summary>A rule ready to be played.</summary>
internal sealed record CompiledRule(int Index, int Provision, ClauseId Clause, int Number, Rule Rule, RuleEffects Effects, ulong Key)
{
    /// <summary>The rule as a power; null if it is none.</summary>
    public PowerEffects? Power { get; } = Effects as PowerEffects;

    /// <summary>The rule as a way of filling seats; null if it is none.</summary>
    public SelectionEffects? Selection { get; } = Effects as SelectionEffects;
}

/// <summary>An influence with the provision and rule that give it.</summary>
internal readonly record struct CompiledInfluence(int From, int To, Hold Hold, int Provision, int Rule);
