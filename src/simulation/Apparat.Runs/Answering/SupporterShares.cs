namespace Apparat.Runs;

/// <summary>The median of some runs in percent, and the range of their middle half.</summary>
internal sealed record MiddleHalf(int Low, int Median, int High);

/// <summary>The <see cref="SupporterColumns"/> of some runs. A run is saved as one byte for each percentage, in Base64.</summary>
internal sealed class SupporterShares(IEnumerable<string> runs)
{
    private const byte NoMembers = byte.MaxValue;

    private readonly byte[][] _runs = [.. runs.Select(Convert.FromBase64String)];

    /// <summary>In the form of one run.</summary>
    public string Medians => Pack(Enumerable.Range(0, _runs[0].Length).Select(place => At(place)?.Median));

    public static string[] Pack(SupporterColumns layout, Rows runs) =>
        Pack([.. layout.Columns.Select(column => runs[column.Name])], runs.Count);

    public static string[] Pack(double[][] columns, int runs)
    {
        return [.. Enumerable.Range(0, runs).Select(run => Pack(columns.Select(shares => Percent(shares[run]))))];

        static int? Percent(double share) => double.IsNaN(share) ? null : (int)Math.Round(100 * share, MidpointRounding.AwayFromZero);
    }

    public static bool IsWhole(string? run, int columns) =>
        Convert.TryFromBase64String(run ?? "", new byte[columns], out var length) && length == columns;

    /// <summary>Null if the body has no members in any run. Each figure is that of a run, the lower of two.</summary>
    public MiddleHalf? At(int place)
    {
        var runsWith = new int[NoMembers + 1];
        foreach (var run in _runs)
            runsWith[run[place]]++;
        var counted = _runs.Length - runsWith[NoMembers];
        return counted == 0 ? null : new(Quartile(1), Quartile(2), Quartile(3));

        int Quartile(int number)
        {
            var percent = 0;
            for (var below = ((counted * number) - 1) / 4; below >= runsWith[percent]; percent++)
                below -= runsWith[percent];
            return percent;
        }
    }

    /// <summary>The runs in which the supporters are more than half of the body.</summary>
    public Frequency MajoritiesAt(int place) => Frequency.Of(_runs, run => run[place] is > 50 and not NoMembers);

    private static string Pack(IEnumerable<int?> percents) =>
        Convert.ToBase64String([.. percents.Select(percent => (byte)(percent ?? NoMembers))]);
}
