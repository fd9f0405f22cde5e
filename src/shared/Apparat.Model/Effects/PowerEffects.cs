namespace Apparat.Model.Effects;

/// <summary>What a motion asks, in words that follow "a motion": "to exile Anna".</summary>
public delegate Phrase MotionWording(Situation now, in Move move);

/// <summary>What a motion does if it passes. It is also tried out beforehand, to see what is at stake.</summary>
public delegate void MotionResult(in Move move, WorldEdit edit);

/// <summary>The log-odds added to every vote for a motion.</summary>
internal delegate double MotionBias(Situation now, in Move move);

/// <summary>The probability that a due meeting is put off for a month, after some months of waiting.</summary>
internal delegate double MeetingDelay(Situation now, OrganId meeting, double waited);

/// <summary>The holder votes on motions. Without a way to propose them, only the engine raises them.</summary>
public sealed record MotionRight(Action<Situation, MoveList>? Propose, MotionWording Wording, MotionResult CarryOut) : IEffect
{
    /// <summary>The policy or document that its motions are about, so that deeds can name them; null for other motions.</summary>
    public Topic? Topic { get; init; }

    /// <summary>The wording of a motion that has none of its own.</summary>
    public static Phrase ByClause(Situation now, in Move move)
    {
        if (move.Target.IsNone)
            return $"to use clause {move.Clause}";
        return $"to use clause {move.Clause} on {move.Struck}";
    }
}

/// <summary>Its motions may be raised at every meeting, before the contested ones.</summary>
internal sealed record RegularItem : IEffect;

/// <summary>When the power has nothing to do, and is passed over.</summary>
internal sealed record IdleWhen(Func<Situation, bool> Holds) : IEffect;

/// <summary>When the matter must be decided, whether anybody wants to raise it or not.</summary>
internal sealed record DueWhen(Func<Situation, bool> Holds) : IEffect;

/// <summary>What happens when the matter was due and no motion passed.</summary>
internal sealed record DefaultOutcome(Action<Situation, WorldEdit> Happen) : IEffect;

/// <summary>What the holder does every turn without a vote. Slow work, on opinions and membership, comes last.</summary>
internal sealed record RoutineWork(Action<Routine> Work, bool IsSlow = false) : IEffect;

/// <summary>The clause sways every vote on some motions.</summary>
internal sealed record VoteBias(MotionBias LogOdds) : IEffect;

/// <summary>The holder must agree to anyone chosen for a body.</summary>
internal sealed record SeatConfirmation(OrganId Organ, Decision By) : IEffect;

/// <summary>The holder picks the motions of the bodies whose agenda it holds.</summary>
internal sealed record AgendaControl : IEffect;

/// <summary>A successful petition gets a meeting of its own.</summary>
internal sealed record VoteDeadline(Period Within) : IEffect;

/// <summary>The holder acts for an office while nobody there can.</summary>
internal sealed record DeputyFor(OrganId Office) : IEffect;

/// <summary>The holder speaks for a person who cannot act, and gets this part of the loyalty to them each month. Chronicles tell of it.</summary>
internal sealed record DoorKeeping(PersonId Person, Parameter Rate) : IEffect;

/// <summary>The holder may put off the meetings of a body.</summary>
internal sealed record Postponement(OrganId Meeting, MeetingDelay Probability) : IEffect;

/// <summary>The weaker side of a vote may not organise.</summary>
internal sealed record FactionBan : IEffect;

/// <summary>The police obey the majority of a body.</summary>
/// <param name="Drift">The share of a condemned leader's ordinary supporters who fall away in a turn.</param>
/// <param name="Exile">The probability in a turn that an expelled leader who has not recanted is exiled.</param>
internal sealed record PolicePower(OrganId Body, Parameter Drift, Parameter Exile) : IEffect;
