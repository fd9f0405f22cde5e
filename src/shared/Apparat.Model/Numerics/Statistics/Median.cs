namespace Apparat.Model;

/// <summary>The middle of several numbers.</summary>
internal static class Median
{
    /// <summary>The middle number, of an even count the mean of the two in the middle.</summary>
    /// <param name="numbers">The numbers, none of them infinite.</param>
    /// <exception cref="ArgumentException">There are no numbers.</exception>
    public static double Of(ReadOnlySpan<double> numbers)
    {
        if (numbers.IsEmpty)
            throw new ArgumentException("Without numbers there is no median.", nameof(numbers));
        var middle = numbers.Length / 2;
        var upper = InPlace(numbers, middle);
        if (numbers.Length % 2 != 0)
            return upper;
        var below = Math.BitDecrement(upper);
        return Lanes.CountUpTo(numbers, below) == middle ? (0.5 * Lanes.GreatestUpTo(numbers, below)) + (0.5 * upper) : upper;
    }

    // The number of a given rank: the range in which it lies is halved until nothing else lies there. To count is faster than to sort.
    private static double InPlace(ReadOnlySpan<double> numbers, int place)
    {
        var (low, high) = Lanes.Range(numbers);
        low = Math.BitDecrement(low);
        var (upToLow, upToHigh) = (0, numbers.Length);
        while (upToHigh - upToLow > 1)
        {
            // Each halved alone: numbers far apart have no difference.
            var half = (0.5 * low) + (0.5 * high);
            if (half <= low || half >= high)
                break;
            var n = Lanes.CountUpTo(numbers, half);
            if (n > place)
                (high, upToHigh) = (half, n);
            else
                (low, upToLow) = (half, n);
        }
        return Lanes.GreatestUpTo(numbers, high);
    }
}
