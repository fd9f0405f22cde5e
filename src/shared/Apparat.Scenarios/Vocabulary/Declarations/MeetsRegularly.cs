namespace Apparat.Vocabulary;

/// <summary>How often a body must meet. The meetings under "bodies" count; a clause may repeat them.</summary>
[Sentence("{organ} meets/meet {rhythm}", Wording = "{organ} shall meet {rhythm}", Example = "Board meets quarterly")]
[Sentence("{organ} meets/meet at least {rhythm}")]
[Sentence("{organ} holds/hold [regular] meetings [at least] {rhythm}")]
[Sentence("[regular] meetings of {organ} are|be held [at least] {rhythm}")]
[Sentence("{organ} is|be held {rhythm}")]
internal sealed record MeetsRegularly(OrganId Organ, MeetsRegularly.Often Rhythm) : Declaration
{
    /// <summary>How often.</summary>
    public enum Often
    {
        /// <summary>Every month.</summary>
        [Spelt("every month", "each month", "once a month")]
        Monthly,

        /// <summary>Every three months.</summary>
        [Spelt("every quarter", "each quarter", "once a quarter", "four times a year")]
        Quarterly,

        /// <summary>Every six months.</summary>
        [Spelt("twice a year", "twice each year", Instead = "half-yearly")]
        HalfYearly,

        /// <summary>Every year.</summary>
        [Spelt(
            "annually",
            "every year",
            "each year",
            "once a year",
            "once each year",
            "once every year",
            "once in every year",
            "once in each year"
        )]
        Yearly,
    }

    public override OrganId Organ { get; init; } = Organ;

    public override bool RequiresMeetings => true;

    public override string Field(ImmutableArray<Organ> organs) =>
        $"meets: {(Rhythm == Often.HalfYearly ? "half-yearly" : Rhythm.ToString().ToLowerInvariant())}";

    public override bool IsDeclared(ImmutableArray<Organ> organs)
    {
        var meets = organs[Organ.Index].Meets;
        return !meets.Dates.IsEmpty || (meets.EveryMonths > 0 && meets.EveryMonths <= Months);
    }

    private int Months =>
        Rhythm switch
        {
            Often.Monthly => 1,
            Often.Quarterly => 3,
            Often.HalfYearly => 6,
            _ => 12,
        };
}
