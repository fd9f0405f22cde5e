namespace Apparat.Rulebooks;

/// <summary>When the seats of a rulebook's bodies really come up, by a list of those who sit on a day.</summary>
internal sealed record SittingTerms(DateOnly On, ImmutableArray<SittingTerm> Seats)
{
    /// <summary>Where the list and the rules disagree.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];
}

/// <summary>One seat.</summary>
/// <param name="Body">The id of its body.</param>
/// <param name="Group">Its place among the <see cref="SeatRow.Groups"/> of that body.</param>
/// <param name="Name">Who holds it; empty if nobody does.</param>
/// <param name="FreeInDays">0 if it is vacant or its term has ended; null if the end is not known.</param>
internal sealed record SittingTerm(string Body, int Group, string Name, int? FreeInDays);
