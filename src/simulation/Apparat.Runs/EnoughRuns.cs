namespace Apparat.Runs;

/// <summary>When a command stops simulating, unless it was told a number of runs. It depends on the runs alone, and on no clock or thread.</summary>
internal static class EnoughRuns
{
    /// <summary>Runs are added so many at a time.</summary>
    public const int Step = 100;

    /// <summary>So many are enough for any share.</summary>
    public const int Most = 400;

    private const double FivePoints = 0.05;

    /// <summary>Whether the interval of a share stays within five percentage points of it.</summary>
    public static bool For(Estimate share) => share.High - share.Value <= FivePoints && share.Value - share.Low <= FivePoints;
}
