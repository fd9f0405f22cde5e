namespace Apparat.Rulebooks;

/// <summary>The check that seats add up: the groups must give the size of the board, and those left over are asked about.</summary>
/// <remarks>A board without a fixed size is counted at its largest.</remarks>
internal sealed class SeatSumCheck
{
    /// <param name="row">The groups.</param>
    /// <param name="size">The fewest and the most seats; null where there is no bound.</param>
    public SeatSumCheck(SeatRow row, (int? Least, int? Most) size)
    {
        var counted = row.Groups.Sum(group => group.Seats);
        var open = row.Groups.Where(group => !group.IsCounted).ToList();
        Total =
            open is [] ? Math.Max(counted, size.Least ?? 0)
            : size.Most > counted ? size.Most
            : null;
        IsFixed = open is [] ? row.Sum is not null : size.Least == size.Most;
        Excess = Math.Max(
            0,
            row.Groups.Where(group => group.Amount == SeatCountQualifier.Exactly).Sum(group => group.Seats) - (size.Most ?? int.MaxValue)
        );
        var rest =
            open.DistinctBy(group => group.By).Count() == 1
            && open.Exists(group => group.Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most)
                ? Total - counted
                : null;
        Shares =
        [
            .. row
                .Groups.Where(group => group.By != SeatChooser.Unknown)
                .GroupBy(group => group.By)
                .Select(same => new Share(
                    same.Key,
                    same.Intersect(open).Any() ? rest + same.Sum(group => group.Seats) : same.Sum(group => group.Seats),
                    [.. same]
                ))
                .OrderByDescending(share => share.Seats),
        ];
    }

    /// <summary>Null if the board has no largest size.</summary>
    public int? Total { get; }

    /// <summary>Whether the board always has that size.</summary>
    public bool IsFixed { get; }

    /// <summary>Each filler once, the one with most seats first.</summary>
    public ImmutableArray<Share> Shares { get; }

    /// <summary>The seats for which no number accounts.</summary>
    public int LeftOver => Math.Max(0, (Total ?? 0) - Shares.Sum(share => share.Seats ?? 0));

    /// <summary>How many more seats the groups have than the board.</summary>
    public int Excess { get; }

    /// <summary>The shares that those who govern fill without anybody else's consent.</summary>
    public List<Share> OfInsiders => [.. Shares.Where(share => share.By.IsInsider && share.Groups.All(IsUnchecked))];

    public bool InsidersHaveMajority =>
        Total is { } total ? 2 * OfInsiders.Sum(share => share.Seats ?? 0) > total : OfInsiders.Exists(share => share.HasTheRest);

    /// <summary>Whether the seats that are not accounted for could give those who govern a majority.</summary>
    public bool IsInDoubt =>
        !InsidersHaveMajority
        && (OfInsiders.Exists(share => share.Seats is null) || 2 * (OfInsiders.Sum(share => share.Seats ?? 0) + LeftOver) > Total)
        && Shares.Any(share => share.By.IsInsider || share.Seats is not null);

    private static bool IsUnchecked(SeatGroup group) => group.Consent is null or { IsInsider: true };

    /// <summary>All seats of one filler; null if their number is not known.</summary>
    internal sealed record Share(SeatChooser By, int? Seats, ImmutableArray<SeatGroup> Groups)
    {
        public bool HasTheRest => Groups.Any(group => group.Amount == SeatCountQualifier.Rest);

        public bool IsLimit => Groups.Any(group => group.Amount == SeatCountQualifier.AtMost);
    }
}
