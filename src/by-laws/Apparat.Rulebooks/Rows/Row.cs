using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>One thing that by-laws say, with the sentences that say it.</summary>
[JsonDerivedType(typeof(RuleRow), "rule")]
[JsonDerivedType(typeof(BodyRow), "body")]
[JsonDerivedType(typeof(SizeRow), "size")]
[JsonDerivedType(typeof(TermRow), "term")]
[JsonDerivedType(typeof(TermLimitRow), "termlimit")]
[JsonDerivedType(typeof(PowerRow), "power")]
[JsonDerivedType(typeof(ProxyRow), "proxy")]
[JsonDerivedType(typeof(DeliveryRow), "delivery")]
[JsonDerivedType(typeof(MonthRow), "month")]
[JsonDerivedType(typeof(SeatRow), "seats")]
[JsonDerivedType(typeof(EntrenchmentRow), "entrenchment")]
[JsonDerivedType(typeof(GapRow), "gap")]
[JsonDerivedType(typeof(RetirementRow), "retirement")]
[JsonDerivedType(typeof(OwnSeatRow), "ownseat")]
[JsonDerivedType(typeof(MethodRow), "method")]
[JsonDerivedType(typeof(LeadRow), "lead")]
[JsonDerivedType(typeof(WaitRow), "wait")]
[JsonDerivedType(typeof(IntervalRow), "interval")]
[JsonDerivedType(typeof(FreeRow), "free")]
[JsonDerivedType(typeof(ScopeRow), "scope")]
[JsonDerivedType(typeof(OccasionRow), "occasion")]
[JsonDerivedType(typeof(RepeatRow), "repeat")]
[JsonDerivedType(typeof(WithinRow), "within")]
[JsonDerivedType(typeof(ConsentRow), "consent")]
[JsonDerivedType(typeof(NameRow), "name")]
[JsonDerivedType(typeof(OutsideRow), "outside")]
[JsonDerivedType(typeof(ElectorateRow), "electorate")]
[JsonDerivedType(typeof(FirstPeriodRow), "firstperiod")]
[JsonDerivedType(typeof(HandoverRow), "handover")]
[JsonDerivedType(typeof(VerdictRow), "verdict")]
[JsonDerivedType(typeof(UnreadRow), "unread")]
internal closed record Row(RuleKey Key)
{
    /// <summary>The chance of a guess whose reader gives none. It is set, not learned.</summary>
    public const double UsualChance = 0.65;

    /// <summary>The chance that something holds in spite of words that nobody has weighed. It is set too.</summary>
    public const double PastUnweighed = 0.35;

    public ImmutableArray<Excerpt> Sources { get; init; } = [];

    /// <summary>Those sentences, and the ones of its conditions and exceptions.</summary>
    [JsonIgnore]
    public IEnumerable<Excerpt> AllSources =>
        Sources.Concat(Conditions.SelectMany(one => one.Sources)).Concat(Exceptions.SelectMany(one => one.Sources));

    public Certainty Certainty { get; init; }

    /// <summary>How likely a guess is right. It is 1 for a power that is sure although its figure is not.</summary>
    public double Chance { get; init; } = UsualChance;

    /// <summary>What the built-in reader makes of its sentence. Commands ask <see cref="RowLimits.Leeway"/>, which weighs the other rows too.</summary>
    public Leeway LeewayAsRead { get; init; }

    /// <summary>Whether its sentence says nothing else, and no other sentence touches it.</summary>
    public bool StandsAlone { get; init; }

    /// <summary>The sentences that may narrow or contradict it, and that nobody has weighed.</summary>
    public ImmutableArray<Excerpt> Unweighed { get; init; } = [];

    /// <summary>What the built-in reader makes of its quotation. Commands ask <see cref="Trust"/>.</summary>
    public bool FailsQuoteCheck { get; init; }

    /// <summary>Whether the built-in reader found it. That reader drafts each kind of meeting by itself.</summary>
    public bool IsDraft { get; init; }

    /// <summary>The words of its sentence that set a condition which nobody has weighed.</summary>
    public ImmutableArray<string> Qualifiers { get; init; } = [];

    /// <summary>What it is for: "Change the rules".</summary>
    public string Title
    {
        get => field ?? RuleIds.TitleOf(Id);
        init;
    }

    /// <summary>What speaks against it; mostly empty.</summary>
    public string Caution { get; init; } = "";

    public ImmutableArray<RowException> Exceptions { get; init; } = [];

    public ImmutableArray<RowCondition> Conditions { get; init; } = [];

    public string Id => Key.Id;

    /// <summary>Whether a person or a language model gave it.</summary>
    public bool IsGiven => Certainty >= Certainty.ReadByModel;

    public bool IsConfirmed => Certainty == Certainty.Confirmed;

    public Trust Trust =>
        FailsQuoteCheck && !IsGiven ? Trust.Unsupported
        : Certainty == Certainty.PleaseCheck && Chance < 1 ? Trust.Guess
        : Unweighed.IsEmpty ? Trust.Sure
        : Trust.Qualified;

    public bool IsSure => Trust > Trust.Guess;

    /// <summary>The chance that it is right, and that nothing narrows it.</summary>
    public virtual double ChanceToHold => (IsSure ? 1 : Chance) * (Unweighed.IsEmpty || this is GapRow ? 1 : UsualChance);

    /// <summary>" (clause 4)", or nothing.</summary>
    public string Cited => Excerpt.Cite(Sources);

    /// <summary>The sentence that makes it depend on somebody else, if any.</summary>
    public Excerpt? Consent => Conditions.Where(condition => condition.IsConsent).SelectMany(consent => consent.Sources).FirstOrDefault();
}
