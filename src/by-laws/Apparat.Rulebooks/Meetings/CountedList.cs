namespace Apparat.Rulebooks;

/// <summary>What a list says of who came to a meeting.</summary>
/// <param name="Tally">The numbers.</param>
/// <param name="Notes">The lines that stand beside the verdict.</param>
internal sealed record CountedList(MeetingTally Tally, string[] Notes)
{
    /// <summary>The names of the members who came.</summary>
    public string[] Present { get; init; } = [];
    public string[] Guests { get; init; } = [];
    public string[] Apologies { get; init; } = [];
}
