namespace Apparat.Seats;

/// <summary>A number from a date on.</summary>
internal sealed record DatedCount(ListedDate On, int Count);

/// <summary>The seats of each appointer over time.</summary>
internal sealed class AppointerHistory
{
    public List<MajoritySpell> Majorities { get; } = [];

    public Dictionary<string, List<DatedCount>> Lines { get; } = [];

    /// <summary>The majority at every change.</summary>
    public List<DatedCount> Needed { get; } = [];

    /// <summary>The days of change after which more than one member sat.</summary>
    public List<DateOnly> DaysWithSeveral { get; } = [];

    public ListedDate Begins => Needed[0].On;
}
