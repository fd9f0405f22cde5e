using System.Collections.Immutable;

namespace Apparat.Reviewing.Asking;

/// <summary>One way to give each number of a question a meaning.</summary>
/// <param name="Counts">What the numbers count.</param>
/// <param name="Support">The points that the words alone give to each count.</param>
/// <param name="Unplaced">The numbers without a meaning.</param>
/// <param name="Points">How well that fits their neighbours and each other.</param>
internal sealed record Tally(
    ImmutableSortedDictionary<Counted, int> Counts,
    ImmutableDictionary<Counted, double> Support,
    ImmutableArray<int> Unplaced,
    double Points
)
{
    /// <summary>See <see cref="Inquiry.Unused"/>.</summary>
    public ImmutableArray<int> Unused { get; init; } = [];

    /// <summary>The numbers that no verdict may rest on. One meaning can be told from the others, but two would be a guess.</summary>
    public ImmutableArray<int> Doubtful =>
        Counts.Where(count => Support[count.Key] <= 0).Select(count => count.Value).ToList() is [_, _, ..] guessed
            ? [.. Unplaced, .. guessed]
            : Unplaced;

    public int? this[Counted what] => Counts.TryGetValue(what, out var count) ? count : null;

    /// <summary>Why the numbers cannot all be true; null if they can.</summary>
    public static string? Contradiction(IReadOnlyDictionary<Counted, int> counts)
    {
        int? Of(Counted what) => counts.TryGetValue(what, out var count) ? count : null;
        var tally = new MeetingTally
        {
            Members = Of(Counted.Members) ?? Of(Counted.Seats) ?? Of(Counted.Eligible),
            Present = Of(Counted.Present) + (Of(Counted.Remote) ?? 0),
            Guests = Of(Counted.Guests) ?? 0,
            Proxies = Of(Counted.Proxies) ?? (Of(Counted.ProxiesFor) ?? 0) + (Of(Counted.ProxiesAgainst) ?? 0),
            Yes = Of(Counted.For),
            No = Of(Counted.Against),
            // "Ballots cast" may include the blank ones.
            Abstain = Of(Counted.Cast) is null ? Of(Counted.Abstaining) : null,
            Cast = Of(Counted.Cast),
            Signed = Of(Counted.Signed),
        };
        return Of(Counted.Eligible) > tally.Members ? $"more people may vote than the {tally.Members} that there are"
            : Of(Counted.Vacant) >= Of(Counted.Seats) ? "no seat would be filled"
            : tally.FindContradiction();
    }
}
