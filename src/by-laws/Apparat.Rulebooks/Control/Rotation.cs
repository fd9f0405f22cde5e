namespace Apparat.Rulebooks;

/// <summary>How some seats come up, counted from the day on which all their terms begin.</summary>
/// <param name="Every">The years between two rounds.</param>
/// <param name="Rounds">The seats of each round. After the last one, the first come up again.</param>
internal sealed record Rotation(int Every, ImmutableArray<int> Rounds)
{
    /// <summary>Assumed where the rules give no term: three years, by thirds.</summary>
    public const int UsualYears = 3;

    /// <summary>Assumed for seats for life. Popes and the appointers of courts needed five to ten years for a majority.</summary>
    public const int YearsOfLife = 15;

    /// <summary>The years after which every seat has come up once.</summary>
    public int Years => Every * Rounds.Length;

    /// <summary>Where seats do not divide evenly, the larger rounds come last.</summary>
    public static Rotation Evenly(int seats, int rounds, int every = 1) =>
        new(every, [.. Enumerable.Range(0, rounds).Select(round => Share(seats, round + 1, rounds) - Share(seats, round, rounds))]);

    /// <summary>The rounds that it takes for all seats to come up, if so many do each time.</summary>
    public static int RoundsFor(int seats, Quantity each) =>
        Math.Max(1, each.IsShare ? RoundUp(each.OutOf, each.Number) : RoundUp(seats, each.Number));

    public static int RoundUp(int whole, int part) => ((whole - 1) / part) + 1;

    /// <summary>The round that comes up in a year; null if none does.</summary>
    public int? RoundIn(int year) => year > 0 && year % Every == 0 ? ((year / Every) - 1) % Rounds.Length : null;

    private static int Share(int seats, int part, int whole) => (int)((long)seats * part / whole);
}
