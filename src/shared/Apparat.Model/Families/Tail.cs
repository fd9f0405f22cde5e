namespace Apparat.Model;

/// <summary>Qualifier: a refinement of a rule that can be struck alone: a majority, a slate, a consent, a secret ballot.</summary>
public abstract record Tail : Provision
{
    /// <summary>Everything it adds to a rule; without a rule, what it adds to any.</summary>
    public virtual IEnumerable<IEffect> EffectsOn(Rule? head) => [];

    /// <summary>This tail with what its sentence leaves to be understood from its head.</summary>
    public virtual Tail Under(Rule head) => this;

    /// <summary>True if it says what decides when the votes are even.</summary>
    public virtual bool SettlesTies => false;

    /// <summary>True if it says what a body's silence means.</summary>
    public virtual bool SettlesSilence => false;

    /// <summary>The holds that it adds to those of its rule.</summary>
    internal IEnumerable<Influence> InfluencesOn(Rule head) => EffectsOn(head).OfType<Influence>();

    /// <summary>What it lays down about its rule besides holds.</summary>
    internal IEnumerable<Norm> NormsOn(Rule head) => EffectsOn(head).OfType<Norm>();

    /// <summary>The organ whose members alone may be chosen; null if anybody may be.</summary>
    internal OrganId? OnlyFrom => Effect<CandidatePool>()?.From;

    /// <summary>The organ whose next meeting ends what the rule gave; null if nothing ends it.</summary>
    internal OrganId? Ends => Effect<InterimTenure>()?.Until;

    /// <summary>The decision of <see cref="Ends"/> by which the person who was chosen stays on; null if nothing keeps them.</summary>
    internal Decision? Keeping => Effect<InterimTenure>()?.Keeping;

    /// <summary>The most seats that one use of the rule may fill; null for any number.</summary>
    internal int? Cap => Effect<SeatCap>()?.Most;

    /// <summary>How many days before a meeting the matter must be known; null if it asks for no notice.</summary>
    internal int? NoticeDays => Effect<NoticePeriod>()?.Days;

    /// <summary>What a consent is taken to be that is not given within some days; null if it says nothing of that.</summary>
    internal (bool Granted, int Days)? OnSilence => Effect<SilenceMeans>() is var (granted, days) ? (granted, days) : null;

    /// <summary>The decision by which another body must agree to a motion, and the days that it has to do so; null if nobody need agree.</summary>
    internal (Decision By, int? Days)? Assent => Effect<MotionConsent>() is var (by, days) ? (by, days) : null;

    private TEffect? Effect<TEffect>()
        where TEffect : class, IEffect => EffectsOn(head: null).OfType<TEffect>().FirstOrDefault();
}
