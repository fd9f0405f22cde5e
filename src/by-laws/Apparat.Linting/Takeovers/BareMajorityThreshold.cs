namespace Apparat.Linting;

/// <summary>A simple majority, or the 51% that by-laws write for one.</summary>
internal static class BareMajorityThreshold
{
    public static bool Includes(Majority majority) => 100L * majority.Numerator <= 51L * majority.Denominator;
}
