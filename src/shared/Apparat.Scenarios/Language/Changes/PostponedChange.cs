namespace Apparat.Scenarios;

/// <summary>Lets the removal of rules and of enlargements start on a later day. Other parts of a change hold throughout.</summary>
internal static class PostponedChange
{
    /// <summary>Whether every part of a change can start later.</summary>
    public static bool IsPossible(Amendment change) =>
        change is Together all ? all.Parts.All(IsPossible) : Of(change, DateOnly.MaxValue) is not null;

    /// <summary>Null if no part of the change can start later.</summary>
    public static Amendment? Of(Amendment change, DateOnly day) =>
        change switch
        {
            Strike { From: null } strike => strike with { From = day },
            KeepFirstSizes => new KeepSizesFrom(day),
            Together all when all.Parts.Any(part => Of(part, day) is not null) => new Together([
                .. all.Parts.Select(part => Of(part, day) ?? part),
            ]),
            _ => null,
        };
}
