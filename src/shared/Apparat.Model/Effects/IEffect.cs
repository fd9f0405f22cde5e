namespace Apparat.Model.Effects;

/// <summary>
/// One thing that a sentence of a charter brings about: a hold on a body, a quorum, a way to choose, a motion. A word lists its effects in
/// <see cref="Rule.Effects"/> or <see cref="Tail.EffectsOn"/>. The engine reads the list once and hands each kind to its mechanism.
/// </summary>
public interface IEffect;

/// <summary>An effect with the rule or qualifier that states it, and with which it is struck.</summary>
internal readonly record struct Stated<TEffect>(TEffect Effect, Provision By)
    where TEffect : IEffect;
