using System.Numerics;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Apparat.Model;

/// <summary>Vector math: element-wise sums over rows, as many at a time as the machine can. Every machine gives the same bits.</summary>
internal static class Lanes
{
    private static int Width => Vector<double>.Count;

    /// <summary>Adds <c>factor * x</c> to each element.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void AddScaled(Span<double> into, double factor, ReadOnlySpan<double> x)
    {
        Same(into, x);
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
            Store(Load(into, i) + (Vector.Create(factor) * Load(x, i)), into, i);
        for (; i < into.Length; i++)
            into[i] += factor * x[i];
    }

    /// <summary>Adds <c>factor * (x + more)</c> to each element.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void AddScaled(Span<double> into, double factor, ReadOnlySpan<double> x, double more)
    {
        Same(into, x);
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
            Store(Load(into, i) + (Vector.Create(factor) * (Load(x, i) + Vector.Create(more))), into, i);
        for (; i < into.Length; i++)
            into[i] += factor * (x[i] + more);
    }

    /// <summary>Adds <c>factor * x * y</c> to each element.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void AddScaled(Span<double> into, double factor, ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        Same(into, x);
        Same(into, y);
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
            Store(Load(into, i) + (Vector.Create(factor) * Load(x, i) * Load(y, i)), into, i);
        for (; i < into.Length; i++)
            into[i] += factor * x[i] * y[i];
    }

    /// <summary>Adds <c>factor * d * d</c> to each element for each of some rows that lie one after another, d being how far a row is from its point.</summary>
    /// <exception cref="ArgumentException">There are not as many rows of that length as points.</exception>
    public static void AddSquares(Span<double> into, double factor, ReadOnlySpan<double> rows, ReadOnlySpan<double> points)
    {
        if (rows.Length != into.Length * points.Length)
            throw new ArgumentException("A row is needed for each point.", nameof(rows));
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
        {
            var sum = Load(into, i);
            var at = i;
            foreach (var point in points)
            {
                var d = Load(rows, at) - Vector.Create(point);
                sum += Vector.Create(factor) * d * d;
                at += into.Length;
            }
            Store(sum, into, i);
        }
        for (; i < into.Length; i++)
        {
            var (sum, at) = (into[i], i);
            foreach (var point in points)
            {
                var d = rows[at] - point;
                sum += factor * d * d;
                at += into.Length;
            }
            into[i] = sum;
        }
    }

    /// <summary>The sum of all elements.</summary>
    public static double Sum(ReadOnlySpan<double> x)
    {
        var (sums, i) = (Vector256<double>.Zero, 0);
        for (; i + 4 <= x.Length; i += 4)
            sums += Four(x, i);
        var sum = Vector256.Sum(sums);
        for (; i < x.Length; i++)
            sum += x[i];
        return sum;
    }

    /// <summary>The sum of <c>x * y</c> over all elements.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static double Sum(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        Same(x, y);
        var (sums, i) = (Vector256<double>.Zero, 0);
        for (; i + 4 <= x.Length; i += 4)
            sums += Four(x, i) * Four(y, i);
        var sum = Vector256.Sum(sums);
        for (; i < x.Length; i++)
            sum += x[i] * y[i];
        return sum;
    }

    /// <summary>The least and the greatest element; infinite the wrong way round if there is none.</summary>
    public static (double Least, double Greatest) Range(ReadOnlySpan<double> x)
    {
        var (least, greatest) = (Vector.Create(double.PositiveInfinity), Vector.Create(double.NegativeInfinity));
        var i = 0;
        for (; i + Width <= x.Length; i += Width)
            (least, greatest) = (Vector.Min(least, Load(x, i)), Vector.Max(greatest, Load(x, i)));
        var range = (Least: least[0], Greatest: greatest[0]);
        for (var k = 1; k < Width; k++)
            range = (Math.Min(range.Least, least[k]), Math.Max(range.Greatest, greatest[k]));
        for (; i < x.Length; i++)
            range = (Math.Min(range.Least, x[i]), Math.Max(range.Greatest, x[i]));
        return range;
    }

    /// <summary>How many elements are no greater than a value.</summary>
    public static int CountUpTo(ReadOnlySpan<double> x, double value)
    {
        var (counts, i) = (Vector<long>.Zero, 0);
        for (; i + Width <= x.Length; i += Width)
            counts -= Vector.LessThanOrEqual(Load(x, i), Vector.Create(value));
        var count = (int)Vector.Sum(counts);
        for (; i < x.Length; i++)
            count += x[i] <= value ? 1 : 0;
        return count;
    }

    /// <summary>The greatest element that is no greater than a value; minus infinity if there is none.</summary>
    public static double GreatestUpTo(ReadOnlySpan<double> x, double value)
    {
        var (none, i) = (Vector.Create(double.NegativeInfinity), 0);
        var most = none;
        for (; i + Width <= x.Length; i += Width)
        {
            var next = Load(x, i);
            most = Vector.Max(most, Vector.ConditionalSelect(Vector.LessThanOrEqual(next, Vector.Create(value)), next, none));
        }
        var greatest = most[0];
        for (var k = 1; k < Width; k++)
            greatest = Math.Max(greatest, most[k]);
        for (; i < x.Length; i++)
            greatest = x[i] <= value ? Math.Max(greatest, x[i]) : greatest;
        return greatest;
    }

    /// <summary>The first place with the greatest element.</summary>
    /// <param name="x">The row. If an element of it is NaN, any place may be given.</param>
    /// <exception cref="ArgumentException">The row is empty.</exception>
    public static int FirstOfGreatest(ReadOnlySpan<double> x)
    {
        if (x.IsEmpty)
            throw new ArgumentException("An empty row has no greatest element.", nameof(x));
        var at = 0;
        for (var i = 1; i < x.Length; i++)
            at = x[i] > x[at] ? i : at;
        return at;
    }

    /// <summary>Brings each element into a range.</summary>
    public static void Clamp(Span<double> row, double low, double high)
    {
        var i = 0;
        for (; i + Width <= row.Length; i += Width)
            Store(Vector.Min(Vector.Max(Load(row, i), Vector.Create(low)), Vector.Create(high)), row, i);
        for (; i < row.Length; i++)
            row[i] = Math.Min(Math.Max(row[i], low), high);
    }

    /// <summary>Adds the same to each element.</summary>
    public static void Add(Span<double> into, double value)
    {
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
            Store(Load(into, i) + Vector.Create(value), into, i);
        for (; i < into.Length; i++)
            into[i] += value;
    }

    /// <summary>Moves rows that lie one after another a part of the way toward the same row.</summary>
    public static void Approach(Span<double> rows, ReadOnlySpan<double> toward, double part)
    {
        // The same row over and over, as far as a vector may reach beyond its end.
        Span<double> again = stackalloc double[toward.Length + Width - 1];
        for (var k = 0; k < again.Length; k++)
            again[k] = toward[k % toward.Length];
        var (i, at) = (0, 0);
        for (; i + Width <= rows.Length; i += Width)
        {
            var old = Load(rows, i);
            Store(old + (Vector.Create(part) * (Load(again, at) - old)), rows, i);
            for (at += Width; at >= toward.Length; )
                at -= toward.Length;
        }
        for (; i < rows.Length; i++)
            rows[i] += part * (toward[i % toward.Length] - rows[i]);
    }

    /// <summary>Closes a part of the gap between each element of some rows and a point, its own part each place in a row.</summary>
    /// <param name="rows">Rows one after another.</param>
    /// <param name="numbers">Which of them, counted from 0.</param>
    /// <param name="parts">A part for each place of a row.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such row.</exception>
    public static void Close(Span<double> rows, ReadOnlySpan<int> numbers, ReadOnlySpan<double> parts, double point)
    {
        foreach (var number in numbers)
        {
            var row = rows.Slice(number * parts.Length, parts.Length);
            var i = 0;
            for (; i + Width <= parts.Length; i += Width)
            {
                var old = Load(row, i);
                Store(old + (Load(parts, i) * (Vector.Create(point) - old)), row, i);
            }
            for (; i < parts.Length; i++)
                row[i] += parts[i] * (point - row[i]);
        }
    }

    /// <summary>Writes <c>factor * x</c>.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void Scale(ReadOnlySpan<double> x, double factor, Span<double> into)
    {
        Same(into, x);
        var i = 0;
        for (; i + Width <= x.Length; i += Width)
            Store(Vector.Create(factor) * Load(x, i), into, i);
        for (; i < x.Length; i++)
            into[i] = factor * x[i];
    }

    /// <summary>Raises each element to that of another row where that is greater.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void Raise(Span<double> into, ReadOnlySpan<double> x)
    {
        Same(into, x);
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
        {
            var (old, next) = (Load(into, i), Load(x, i));
            Store(Vector.ConditionalSelect(Vector.GreaterThan(next, old), next, old), into, i);
        }
        for (; i < into.Length; i++)
            into[i] = x[i] > into[i] ? x[i] : into[i];
    }

    /// <summary>Adds <c>factor * (x - above)</c> to each element where x is above, and raises what it was above to x.</summary>
    /// <exception cref="ArgumentException">The rows differ in length.</exception>
    public static void AddRise(Span<double> into, double factor, ReadOnlySpan<double> x, Span<double> above)
    {
        Same(into, x);
        Same(into, above);
        var i = 0;
        for (; i + Width <= into.Length; i += Width)
        {
            var (old, next, sum) = (Load(above, i), Load(x, i), Load(into, i));
            var rises = Vector.GreaterThan(next, old);
            Store(Vector.ConditionalSelect(rises, sum + (Vector.Create(factor) * (next - old)), sum), into, i);
            Store(Vector.ConditionalSelect(rises, next, old), above, i);
        }
        for (; i < into.Length; i++)
        {
            if (!(x[i] > above[i]))
                continue;
            into[i] += factor * (x[i] - above[i]);
            above[i] = x[i];
        }
    }

    // Without a check of bounds: every caller has compared the lengths of its rows and stops a vector before their end.
    private static Vector<double> Load(ReadOnlySpan<double> row, int at) =>
        Vector.LoadUnsafe(ref MemoryMarshal.GetReference(row), (nuint)at);

    private static void Store(Vector<double> values, Span<double> row, int at) =>
        values.StoreUnsafe(ref MemoryMarshal.GetReference(row), (nuint)at);

    // The order of additions changes a sum, so sums always have four lanes.
    private static Vector256<double> Four(ReadOnlySpan<double> row, int at) =>
        Vector256.LoadUnsafe(ref MemoryMarshal.GetReference(row), (nuint)at);

    private static void Same(ReadOnlySpan<double> a, ReadOnlySpan<double> b)
    {
        if (a.Length != b.Length)
            throw new ArgumentException("The rows differ in length.");
    }
}
