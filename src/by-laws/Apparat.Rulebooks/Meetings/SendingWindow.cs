namespace Apparat.Rulebooks;

/// <summary>The days on which something may be sent.</summary>
/// <param name="Safe">The last day that is in time however the days are counted.</param>
/// <param name="Last">The last day if that day itself counts.</param>
/// <param name="LastOnAnyReading">The same by the shortest period that the rule may mean.</param>
/// <param name="First">The first day, if the rule has a longest period.</param>
/// <param name="FirstOnAnyReading">The same by the longest period that the rule may mean.</param>
/// <param name="IsDelayed">Whether it counts as given only some time after it was sent.</param>
internal sealed record SendingWindow(
    DateOnly Safe,
    DateOnly Last,
    DateOnly LastOnAnyReading,
    DateOnly? First,
    DateOnly? FirstOnAnyReading,
    bool IsDelayed
);
