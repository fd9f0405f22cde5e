using CsCheck;

namespace Apparat.Tests;

/// <summary>Four at a time gives the bits of one at a time, whatever the length.</summary>
public sealed class LanesLaws
{
    private static readonly Gen<(double[] Into, double[] X, double[] Y)> Rows = Gen.Int[0, 19]
        .SelectMany(n => Gen.Select(Number.Array[n], Number.Array[n], Number.Array[n]));

    private static Gen<double> Number => Gen.OneOf(Gen.Double[-1, 1], Gen.Const(0.0), Gen.Double[-1e9, 1e9]);

    [Fact]
    public void Rows_are_added_and_raised_as_one_by_one() =>
        Gen.Select(Rows, Number, Number)
            .Sample(
                (rows, factor, more) =>
                {
                    Same(rows, (into, x, _) => Lanes.AddScaled(into, factor, x), (u, x, _) => u + (factor * x));
                    Same(rows, (into, x, _) => Lanes.AddScaled(into, factor, x, more), (u, x, _) => u + (factor * (x + more)));
                    Same(rows, (into, x, y) => Lanes.AddScaled(into, factor, x, y), (u, x, y) => u + (factor * x * y));
                    Same(
                        rows,
                        (into, x, y) => Lanes.AddSquares(into, factor, [.. x, .. y], [more, 1]),
                        (u, x, y) => u + (factor * (x - more) * (x - more)) + (factor * (y - 1) * (y - 1))
                    );
                    Same(rows, (into, _, _) => Lanes.Add(into, more), (u, _, _) => u + more);
                    Same(rows, (into, x, _) => Lanes.Raise(into, x), (u, x, _) => x > u ? x : u);
                    Same(rows, (into, x, y) => Lanes.AddRise(into, factor, x, y), (u, x, y) => x > y ? u + (factor * (x - y)) : u);
                    Same(rows, (above, x, y) => Lanes.AddRise(y, factor, x, above), (above, x, _) => x > above ? x : above);
                }
            );

    [Fact]
    public void Rows_are_counted_and_searched_as_one_by_one() =>
        Gen.Select(Rows, Number)
            .Sample(
                (rows, value) =>
                {
                    var (x, y) = (rows.X, rows.Y);
                    Assert.Equal(x.Sum(), Lanes.Sum(x), 1e-9 * (1 + x.Sum(Math.Abs)));
                    Assert.Equal(x.Zip(y, (a, b) => a * b).Sum(), Lanes.Sum(x, y), 1e-9 * (1 + x.Zip(y, (a, b) => Math.Abs(a * b)).Sum()));
                    Assert.Equal(x.Count(u => u <= value), Lanes.CountUpTo(x, value));
                    Assert.Equal(x.Where(u => u <= value).DefaultIfEmpty(double.NegativeInfinity).Max(), Lanes.GreatestUpTo(x, value));
                    Assert.Equal(
                        (x.DefaultIfEmpty(double.PositiveInfinity).Min(), x.DefaultIfEmpty(double.NegativeInfinity).Max()),
                        Lanes.Range(x)
                    );
                    var clamped = (double[])x.Clone();
                    Lanes.Clamp(clamped, -0.5, 0.25);
                    Assert.Equal(x.Select(u => Math.Clamp(u, -0.5, 0.25)), clamped);
                }
            );

    [Fact]
    public void The_greatest_element_is_found_at_its_first_place() =>
        Gen.Int[1, 33]
            .SelectMany(places => Gen.Int[-2, 3].Array[places])
            .Sample(numbers =>
            {
                double[] x = [.. numbers.Select(n => (double)n)];
                Assert.Equal(Array.IndexOf(x, x.Max()), Lanes.FirstOfGreatest(x));
            });

    [Fact]
    public void Some_rows_of_many_close_their_gaps_and_the_others_stay()
    {
        double[] rows = [.. Enumerable.Range(0, 15).Select(i => 0.1 * i)];
        double[] parts = [0, 0.5, 1, 0.25, 0.75];
        var expected = rows.Select((x, i) => i / 5 == 1 ? x : x + (parts[i % 5] * (2 - x))).ToArray();
        Lanes.Close(rows, [2, 0], parts, 2);
        Assert.Equal(expected, rows);
    }

    [Fact]
    public void Rows_that_do_not_fit_are_refused()
    {
        Assert.ThrowsAny<ArgumentException>(() => Lanes.Close(new double[4], [1], new double[4], 1));
        Assert.Throws<ArgumentException>(() => Lanes.FirstOfGreatest([]));
        Assert.Throws<ArgumentException>(() => Lanes.Sum([1], [1, 2]));
    }

    private delegate void Fours(Span<double> into, ReadOnlySpan<double> x, Span<double> y);

    private static void Same((double[] Into, double[] X, double[] Y) rows, Fours fours, Func<double, double, double, double> one)
    {
        var (into, y) = ((double[])rows.Into.Clone(), (double[])rows.Y.Clone());
        fours(into, rows.X, y);
        Assert.Equal(
            rows.Into.Select((u, i) => BitConverter.DoubleToInt64Bits(one(u, rows.X[i], rows.Y[i]))),
            into.Select(BitConverter.DoubleToInt64Bits)
        );
    }
}
