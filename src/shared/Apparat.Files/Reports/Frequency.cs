namespace Apparat.Files;

/// <summary>So many out of so many.</summary>
internal sealed record Frequency(int Count, int OutOf)
{
    /// <summary>False if it rests on a row that nobody compared with its source.</summary>
    public bool IsChecked { get; init; } = true;

    public Estimate Share => Proportion.Wilson(Count, OutOf);

    public static Frequency Of<T>(IEnumerable<T> all, Func<T, bool> counts) => new(all.Count(counts), all.Count());

    /// <summary>The difference of two independent estimates, with the interval of Newcombe (1998, method 10).</summary>
    public static Estimate Difference(Estimate a, Estimate b) =>
        new(
            a.Value - b.Value,
            a.Value - b.Value - Length(a.Value - a.Low, b.High - b.Value),
            a.Value - b.Value + Length(a.High - a.Value, b.Value - b.Low),
            Length(a.StandardError, b.StandardError),
            a.Runs + b.Runs,
            IntervalKind.Wilson
        );

    /// <summary>"none of 9", "3 of 9", "all 9".</summary>
    public override string ToString() =>
        OutOf > 1 && Count == OutOf
            ? $"all {Figures.Count(OutOf)}"
            : $"{(OutOf > 1 && Count == 0 ? "none" : Figures.Count(Count))} of {Figures.Count(OutOf)}";

    private static double Length(double x, double y) => Math.Sqrt((x * x) + (y * y));
}
