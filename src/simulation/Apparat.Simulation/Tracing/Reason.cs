namespace Apparat.Simulation;

/// <summary>What can decide a choice, or move a following. <see cref="ChoiceCause.Who"/> is the other person meant.</summary>
internal enum CauseKind
{
    /// <summary>A deed, or a rule of fixed factions, leaves no choice.</summary>
    Given,

    /// <summary>A deed that held when sides were last taken has run out.</summary>
    DeedEnded,

    /// <summary>The person lay low after a defeat, and no longer does.</summary>
    TruceEnded,

    /// <summary>The person lies low after a defeat.</summary>
    LyingLow,

    /// <summary>The last target no longer looks the greatest threat.</summary>
    NewTarget,

    /// <summary>The two disagree on issue number <see cref="ChoiceCause.Number"/>.</summary>
    Policy,

    /// <summary>Loyalty to a friend. Towards the target of an alliance it is a veto.</summary>
    Friend,

    Grudge,

    /// <summary>The target is believed to have more supporters than the average contender.</summary>
    Following,

    /// <summary>The target has more prestige than the average contender.</summary>
    Fame,

    /// <summary>The target looks less of a threat than when sides were last taken.</summary>
    Weaker,

    /// <summary>The mover sees a threat in the target.</summary>
    Fear,

    /// <summary>Mover and target stand on opposite sides of the alliance against <see cref="ChoiceCause.Who"/>.</summary>
    Alliance,

    /// <summary>The target has lost <see cref="ChoiceCause.Number"/> open votes; 0 if the record gives their fall.</summary>
    Offences,

    /// <summary>The target's defeats counted twice, under a ban on factions.</summary>
    Faction,

    /// <summary>The target backed a revolt that failed.</summary>
    Revolt,

    /// <summary>The motion answers an attack on its mover that has just failed.</summary>
    Answer,

    /// <summary>The expelled target has recanted.</summary>
    Recanted,

    /// <summary>The expelled target has not recanted.</summary>
    Unrepentant,

    /// <summary>The target is <see cref="ChoiceCause.Number"/> years old.</summary>
    Age,

    /// <summary>Supporters entered the body, or left it.</summary>
    Seats,

    /// <summary>Members broke with their leader by helping to defeat that leader.</summary>
    Desertion,

    /// <summary>Members lost their leader by death or exile.</summary>
    Heirs,

    /// <summary>The dated event with this <see cref="ChoiceCause.Number"/> changed loyalties.</summary>
    Event,

    /// <summary>Members were grateful for a seat that they were given, or allowed to keep.</summary>
    Gratitude,

    /// <summary>Month by month, loyalty grew to those with power over the seats, and other ties faded.</summary>
    Dependence,
}

internal readonly record struct ChoiceCause(CauseKind Kind, PersonId Who, int Number = 0)
{
    public ChoiceCause(CauseKind kind)
        : this(kind, PersonId.None) { }

    /// <summary>For a policy: where the chooser and the other person stand on it, from -1 to 1.</summary>
    public (double Own, double Other) Views { get; init; }

    /// <summary>For a policy: whether nobody may raise the issue yet, so that its slogans are unknown.</summary>
    public bool IsUnspoken { get; init; }
}

/// <summary>Why something happened. With the same random draws, it would not have happened without these causes.</summary>
/// <param name="Each">Causes of which each was needed: at most a motive and an occasion.</param>
/// <param name="Together">Causes that were needed only as a whole, since one could stand in for another.</param>
internal sealed record Reason(ImmutableArray<ChoiceCause> Each, ImmutableArray<ChoiceCause> Together)
{
    public Reason(ChoiceCause only)
        : this([only], []) { }

    /// <summary>Whether the draw would have led to the same choice without any cause.</summary>
    public bool IsChance => Each.IsEmpty && Together.IsEmpty;

    public bool IsSeveralThings => Each.IsEmpty && !Together.IsEmpty;

    public IEnumerable<ChoiceCause> Causes => Each.Concat(Together);
}
