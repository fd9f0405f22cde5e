namespace Apparat.Model;

// The hooks of version 0.1. Each answers from the effects of the word; LegacyHookAdapter reads those that a word overrides.
public abstract partial record Tail
{
    /// <summary>The holds this tail adds to those of its head.</summary>
    public virtual IEnumerable<Influence> InfluencesOn(Rule head) => EffectsOn(head).OfType<Influence>();

    /// <summary>What this tail lays down about its head beside holds.</summary>
    public virtual IEnumerable<Norm> NormsOn(Rule head) => EffectsOn(head).OfType<Norm>();

    /// <summary>The organ whose members alone may be chosen under this tail; null if it bounds nobody.</summary>
    public virtual OrganId? OnlyFrom => Effect<CandidatePool>()?.From;

    /// <summary>The organ whose next meeting ends what the head gave; null if this tail ends nothing.</summary>
    public virtual OrganId? Ends => Effect<InterimTenure>()?.Until;

    /// <summary>By what decision of <see cref="Ends"/> the person who was chosen stays beyond its next meeting; null if nothing keeps them.</summary>
    public virtual Decision? Keeping => Effect<InterimTenure>()?.Keeping;

    /// <summary>The most seats one use of the head may fill; null if this tail caps nothing.</summary>
    public virtual int? Cap => Effect<SeatCap>()?.Most;

    /// <summary>How many days before a meeting the matter must be known; null if this tail asks for no notice.</summary>
    public virtual int? NoticeDays => Effect<NoticePeriod>()?.Days;

    /// <summary>True if it has a lot decide between persons with equal votes; otherwise neither is elected.</summary>
    public virtual bool DrawsLots => Effect<LotBetweenEquals>() is not null;

    /// <summary>How ballot papers that fill several seats together are counted; null where each seat is voted on by itself.</summary>
    public virtual ElectionCount? CountsBy => Effect<BallotCount>()?.Method;

    /// <summary>What a consent is taken to be that is not given within some days; null if this tail says nothing of it.</summary>
    public virtual (bool Granted, int Days)? OnSilence => Effect<SilenceMeans>() is var (granted, days) ? (granted, days) : null;

    /// <summary>
    /// The decision by which another body must agree to what a motion of the head carries, and within how many days it must meet for that to
    /// matter; null if nobody need agree, and no days if it is always asked.
    /// </summary>
    public virtual (Decision By, int? Days)? Assent => Effect<MotionConsent>() is var (by, days) ? (by, days) : null;

    /// <summary>The person this tail puts on the list for a seat, or nobody if it names none.</summary>
    public virtual PersonId Names(Ballot ballot, Seat seat) => Effect<SeatChoice>()?.Pick(ballot, seat) ?? PersonId.None;

    /// <summary>Whether this tail lets a chosen person take the seat.</summary>
    public virtual bool Lets(Ballot ballot, Seat seat, PersonId chosen) => Effect<SeatCheck>()?.Lets(ballot, seat, chosen) ?? true;

    private TEffect? Effect<TEffect>()
        where TEffect : class, IEffect => EffectsOn(head: null).OfType<TEffect>().FirstOrDefault();
}
