namespace Apparat.Rulebooks;

/// <summary>The groups of a body's seats after a person has named or struck a chooser.</summary>
internal static class SeatChanges
{
    /// <summary>A chooser without a number takes the seats that nobody fills. Failing those, it takes all, unless it has most already.</summary>
    public static ImmutableArray<SeatGroup> WithChooser(this ImmutableArray<SeatGroup> groups, SeatChooser by)
    {
        var own = groups.FirstOrDefault(group => group.By.Id == by.Id);
        var open = groups.FirstOrDefault(group => group.By == SeatChooser.Unknown);
        if (own is null && open is not null)
            return groups.Replace(open, open with { By = by });
        if (
            own is { Amount: SeatCountQualifier.Rest or SeatCountQualifier.Most }
            && groups.Remove(own).All(other => other is { IsCounted: true, By.IsBody: true })
        )
            return groups;
        return [new(by, SeatCountQualifier.Rest) { Consent = own?.Consent }];
    }

    /// <summary>The other choosers keep their seats, as far as that share leaves them any.</summary>
    public static ImmutableArray<SeatGroup> WithShare(this ImmutableArray<SeatGroup> groups, SeatGroup share)
    {
        var own = share with { Consent = groups.FirstOrDefault(group => group.By.Id == share.By.Id)?.Consent };
        var others = groups.RemoveAll(group => group.By.Id == share.By.Id || (group.By == SeatChooser.Unknown && group.IsCounted));
        if (share.Amount == SeatCountQualifier.Rest)
            return [.. others.Where(group => group.Amount != SeatCountQualifier.Rest), own];
        if (share.Amount == SeatCountQualifier.Most)
            others = [.. others.Select(AsMinority)];
        return others.IsEmpty ? [own, new(SeatChooser.Unknown, SeatCountQualifier.Rest)] : [own, .. others];
    }

    public static ImmutableArray<SeatGroup> Without(this ImmutableArray<SeatGroup> groups, SeatChooser by) =>
        [.. groups.Select(group => group.By.Id == by.Id ? new(SeatChooser.Unknown, group.Amount, group.Seats) : group)];

    private static SeatGroup AsMinority(SeatGroup group) => group.IsCounted ? group : group with { Amount = SeatCountQualifier.Few };
}
