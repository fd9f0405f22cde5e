namespace Apparat;

/// <summary>
/// How many runs each additional analysis gets: fewer than under its own command.
/// </summary>
internal sealed record CompanionSizes
{
    // With fewer runs an interval is not defined.
    private const int Least = 4;

    /// <summary>Runs a point of the probability as a run unfolds; as many again for what is measured once it is chosen.</summary>
    public int Turning { get; init; } = 120;

    /// <summary>Months between the points before it is looked at more closely.</summary>
    public int Step { get; init; } = 6;

    /// <summary>Turning points at which it is searched what each could still have changed.</summary>
    public int Searched { get; init; } = 2;

    /// <summary>Runs used to count each leader's supporters in each body.</summary>
    public int Seats { get; init; } = 200;

    /// <summary>Runs per version for the same person in other offices.</summary>
    public int Elsewhere { get; init; } = 200;

    /// <summary>Runs of each popular account simulated as a model.</summary>
    public int Popular { get; init; } = 150;

    /// <summary>All in proportion to the runs of the first comparison of an explanation.</summary>
    /// <param name="runs">Runs of the first comparison.</param>
    public static CompanionSizes For(int runs)
    {
        var standard = new CompanionSizes();
        var factor = (double)runs / new ExplainSizes().Pair;
        return new()
        {
            Turning = Scaled(standard.Turning),
            Seats = Scaled(standard.Seats),
            Elsewhere = Scaled(standard.Elsewhere),
            Popular = Scaled(standard.Popular),
        };

        int Scaled(int n) => Math.Max(Least, (int)Math.Min(int.MaxValue / 2, n * factor));
    }
}
