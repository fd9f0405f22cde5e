namespace Apparat.Model;

// The hooks of version 0.1. Each answers from the effects of the word; LegacyHookAdapter reads those that a word overrides.
public abstract partial record Power
{
    /// <summary>True if it is used by motions that are put to the vote, and does not work by itself.</summary>
    public bool OffersMotions => Effect<MotionRight>()?.Propose is not null || LegacyHookAdapter.IsOverridden(Offer);

    /// <summary>What may be put forward this month.</summary>
    public virtual void Offer(Situation now, MoveList moves) => Effect<MotionRight>()?.Propose?.Invoke(now, moves);

    /// <summary>What it does if carried; also run dry, to see what is at stake.</summary>
    public virtual void Do(in Move move, WorldEdit edit) => Effect<MotionRight>()?.CarryOut(move, edit);

    /// <summary>True if it must be decided this month even if nobody wants to raise it, such as a document that was delivered.</summary>
    public virtual bool IsDue(Situation now) => Effect<DueWhen>()?.Holds(now) ?? false;

    /// <summary>What happens when it was due and nothing was carried, or when it is struck.</summary>
    public virtual void Default(Situation now, WorldEdit edit) => Effect<DefaultOutcome>()?.Happen(now, edit);

    /// <summary>True if it may be raised at every meeting of its holder besides what is contentious (how many are to be elected).</summary>
    public virtual bool IsRegular => Effect<RegularItem>() is not null;

    /// <summary>True if there is nothing for it to do, by its parameters or as things are: then it is as if it were not there.</summary>
    public virtual bool IsIdle(Situation now) => Effect<IdleWhen>()?.Holds(now) ?? false;

    /// <summary>True if it weighs on votes: see <see cref="Leans"/>.</summary>
    public virtual bool WeighsOnVotes => Effect<VoteBias>() is not null;

    /// <summary>Log-odds that it adds to every vote for a motion.</summary>
    public virtual double Leans(Situation now, in Move move) => Effect<VoteBias>()?.LogOdds(now, move) ?? 0;

    /// <summary>The decision by which its holder must agree to anyone who is chosen for a seat of an organ; null if it need not.</summary>
    public virtual Decision? Confirming(OrganId organ) => Effects().OfType<SeatConfirmation>().FirstOrDefault(c => c.Organ == organ)?.By;

    /// <summary>True if its holder decides which motions are put in the bodies it controls.</summary>
    public virtual bool PutsMotions => Effect<AgendaControl>() is not null;

    /// <summary>How soon after a petition for it there must be a vote; null if it waits for the next meeting.</summary>
    public virtual Period? VoteWithin => Effect<VoteDeadline>()?.Within;

    /// <summary>The organ whose part its holder takes while nobody there can act; null if it stands in for none.</summary>
    public virtual OrganId? StandsInFor => Effect<DeputyFor>()?.Office;

    /// <summary>True if its holder calls meetings of the organs on which it has influence, and may put them off: see <see cref="PutsOff"/>.</summary>
    public virtual bool CallsMeetings => Effect<Postponement>() is not null;

    /// <summary>The probability in [0,1] that its holder puts off a meeting that is due for a month, after some months of waiting.</summary>
    public virtual double PutsOff(Situation now, OrganId meeting, double waited) =>
        Effects().OfType<Postponement>().FirstOrDefault(p => p.Meeting == meeting)?.Probability(now, meeting, waited) ?? 0;

    /// <summary>True if its routine moves what changes slowly, opinions and membership: it is played after the routines that move people.</summary>
    public virtual bool IsSlow => Effect<RoutineWork>()?.IsSlow ?? false;

    /// <summary>Done month by month without a motion, by the head of the holder: dismissals, transfers.</summary>
    public virtual void Routine(Routine routine) => Effect<RoutineWork>()?.Work(routine);

    /// <summary>
    /// What a motion of it asks, in words that follow "a motion": "to exile Anna".
    /// </summary>
    public virtual Phrase Asks(Situation now, in Move move) => (Effect<MotionRight>()?.Wording ?? MotionRight.ByClause)(now, move);
}
