namespace Apparat.Reviewing;

/// <summary>One way to give each number of a question a meaning.</summary>
/// <param name="Counts">What the numbers count.</param>
/// <param name="Support">The points that the words alone give to each count.</param>
/// <param name="Unplaced">The numbers without a meaning.</param>
/// <param name="Points">How well that fits their neighbours and each other.</param>
internal sealed record NumberMeaningAssignment(
    ImmutableSortedDictionary<NumberRole, int> Counts,
    ImmutableDictionary<NumberRole, double> Support,
    ImmutableArray<int> Unplaced,
    double Points
)
{
    /// <summary>See <see cref="Inquiry.Unused"/>.</summary>
    public ImmutableArray<int> Unused { get; init; } = [];

    /// <summary>See <see cref="Inquiry.Changes"/>.</summary>
    public ImmutableDictionary<NumberRole, int> Changes { get; init; } = [];

    /// <summary>The count that "three of them" would be a part of.</summary>
    public NumberRole? Last { get; init; }

    /// <summary>Whether the votes come to the number of those who took part.</summary>
    public bool AddsUp =>
        this[NumberRole.For] + this[NumberRole.Against] + (this[NumberRole.Abstaining] ?? 0) is { } votes
        && votes == (this[NumberRole.Present] - (this[NumberRole.Guests] ?? 0) ?? this[NumberRole.Cast]);

    /// <summary>The numbers that no verdict may rest on. One meaning can be told from the others, but two would be a guess.</summary>
    public ImmutableArray<int> Doubtful =>
        Counts.Keys.Where(what => Support[what] <= 0).ToList() is var guessed
        && (guessed.Count > 1 || (guessed is [NumberRole.Against or NumberRole.Abstaining] && !AddsUp))
            ? [.. Unplaced, .. guessed.Select(what => Counts[what])]
            : Unplaced;

    public int? this[NumberRole what] => Counts.TryGetValue(what, out var count) ? count : null;

    public NumberMeaningAssignment With(NumberRole what, int count, double points) =>
        this with
        {
            Counts = Counts.SetItem(what, count),
            Support = Support.SetItem(what, Math.Max(points, Support.GetValueOrDefault(what, points))),
            Points = Points + points,
        };

    /// <summary>The numbers with more or fewer in one count; null if there is no such count, or it is too small.</summary>
    public NumberMeaningAssignment? Change(NumberRole what, int by, double points) =>
        this[what] + by is >= 0 and var count
            ? With(what, count, points) with
            {
                Changes = Changes.SetItem(what, Changes.GetValueOrDefault(what) + by),
            }
            : null;

    /// <summary>The numbers with some of a count who have no vote; null if it cannot have so many.</summary>
    public NumberMeaningAssignment? Bar(NumberRole? of, int number, double points) =>
        of switch
        {
            null => null,
            _ when !(this[of.Value] > number && number > 0) => null,
            NumberRole.Present => With(NumberRole.Guests, (this[NumberRole.Guests] ?? 0) + number, points),
            NumberRole.Members => With(NumberRole.Eligible, (this[NumberRole.Eligible] ?? Counts[NumberRole.Members]) - number, points),
            NumberRole.Signed or NumberRole.Proxies => Change(of.Value, -number, points),
            _ => null,
        };

    /// <summary>Why the numbers cannot all be true; null if they can.</summary>
    public static string? Contradiction(IReadOnlyDictionary<NumberRole, int> counts)
    {
        int? Of(NumberRole what) => counts.TryGetValue(what, out var count) ? count : null;
        var tally = new MeetingTally
        {
            Members = Of(NumberRole.Members) ?? Of(NumberRole.Seats) ?? Of(NumberRole.Eligible),
            Present = Of(NumberRole.Present) + (Of(NumberRole.Remote) ?? 0),
            Guests = Of(NumberRole.Guests) ?? 0,
            Proxies = Of(NumberRole.Proxies) ?? (Of(NumberRole.ProxiesFor) ?? 0) + (Of(NumberRole.ProxiesAgainst) ?? 0),
            Yes = Of(NumberRole.For),
            No = Of(NumberRole.Against),
            // "Ballots cast" may include the blank ones.
            Abstain = Of(NumberRole.Cast) is null ? Of(NumberRole.Abstaining) : null,
            Cast = Of(NumberRole.Cast),
            Signed = Of(NumberRole.Signed),
        };
        return Of(NumberRole.Eligible) > tally.Members ? $"more people may vote than the {tally.Members} that there are"
            : tally.Present - tally.Guests + Of(NumberRole.Absent) > tally.Members
                ? $"more people came or stayed away than the {tally.Members} that there are"
            : Of(NumberRole.Vacant) >= Of(NumberRole.Seats) ? "no seat would be filled"
            : tally.FindContradiction();
    }
}
