using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Apparat.Model;

/// <summary>
/// Keyed random numbers: every draw is a pure function of (seed, run, purpose, who, turn, content). It has no state, so runs can be
/// sliced, resumed and compared, and a changed rule changes nothing but its consequences.
/// </summary>
/// <param name="seed">The seed of the ensemble.</param>
/// <param name="run">The number of the run.</param>
internal readonly struct Chance(ulong seed, ulong run)
{
    private const double Unit53 = 1.0 / (1UL << 53);
    private const double Half = 0.5 * Unit53;

    // A block of random bits is enough for two draws: contents that differ in this bit alone have one half of it each.
    private const ulong Other = 4;
    private readonly ulong _key = Key.Mix(Key.Mix(seed), run);

    private static int Width => Vector<ulong>.Count;

    public ulong Run { get; } = run;

    /// <summary>Uniform in [0,1), 53 bits.</summary>
    public double Unit(Purpose purpose, ulong who, int turn, ulong content = 0) => UnitAt(Key.Mix(purpose.Key, who), turn, content);

    /// <summary>The same as <see cref="Unit"/> for many at once.</summary>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public void Units(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into) =>
        Units(purpose, who, turn, content, into, []);

    /// <summary>The same, and the draws for <c>content ^ 4</c>: a block of random bits is enough for both, so that they cost next to nothing.</summary>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public void Units(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into, Span<double> other)
    {
        if (who.Length != into.Length || (!other.IsEmpty && other.Length != into.Length))
            throw new ArgumentException("One place for each address is needed.", nameof(into));
        if (!Philox.ManyAtOnce || who.Length < Width)
        {
            for (var i = 0; i < who.Length; i++)
                into[i] = UnitAt(Key.Mix(purpose.Key, who[i]), turn, content);
            for (var i = 0; i < other.Length; i++)
                other[i] = UnitAt(Key.Mix(purpose.Key, who[i]), turn, content ^ Other);
            return;
        }
        var high = Vector.Create(Key.Mix((ulong)(uint)turn, content & ~Other));
        for (var i = 0; i < who.Length; i += Width)
        {
            // The last vector may hold some of those before it: drawn again, they are the same.
            var at = Math.Min(i, who.Length - Width);
            var (a, b) = (Key.Mix(purpose.Key, who[at]), Key.Mix(purpose.Key, who[at + 1]));
            var low = Width == 2 ? VectorOf(a, b) : VectorOf(a, b, Key.Mix(purpose.Key, who[at + 2]), Key.Mix(purpose.Key, who[at + 3]));
            var (first, last) = Philox.BitsOfMany(low, high, _key);
            AsUnits((content & Other) == 0 ? first : last).CopyTo(into[at..]);
            if (!other.IsEmpty)
                AsUnits((content & Other) == 0 ? last : first).CopyTo(other[at..]);
        }
    }

    /// <summary>The same as <see cref="Unit"/> for the contents <paramref name="first"/>, first + 1, ... of one address.</summary>
    public void Units(Purpose purpose, ulong who, int turn, ulong first, Span<double> into)
    {
        var low = Key.Mix(purpose.Key, who);
        var month = (ulong)(uint)turn;
        var i = 0;
        // Of eight contents, the first four give the blocks. The other four are their second halves.
        while (Philox.ManyAtOnce && first % (2 * Other) == 0 && i + 4 <= into.Length)
        {
            var hasEight = i + 8 <= into.Length;
            for (var at = i; at < i + 4; at += Width)
            {
                var content = first + (ulong)at;
                var (a, b) = (Key.Mix(month, content), Key.Mix(month, content + 1));
                var high = Width == 2 ? VectorOf(a, b) : VectorOf(a, b, Key.Mix(month, content + 2), Key.Mix(month, content + 3));
                var (own, others) = Philox.BitsOfMany(Vector.Create(low), high, _key);
                AsUnits(own).CopyTo(into[at..]);
                if (hasEight)
                    AsUnits(others).CopyTo(into[(at + 4)..]);
            }
            i += hasEight ? 8 : 4;
        }
        for (; i < into.Length; i++)
            into[i] = UnitAt(low, turn, first + (ulong)i);
    }

    /// <summary>The same as <see cref="Open"/> for the contents <paramref name="first"/>, first + 1, ... of one address.</summary>
    public void Opens(Purpose purpose, ulong who, int turn, ulong first, Span<double> into)
    {
        Units(purpose, who, turn, first, into);
        Lanes.Add(into, Half);
    }

    /// <summary>The same as <see cref="Normal"/> for many at once.</summary>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public void Normals(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into)
    {
        Opens(purpose, who, turn, content, into);
        StableMath.NormalQuantile(into);
    }

    /// <summary>The same as <see cref="Gumbel"/> for many at once.</summary>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public void Gumbels(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into)
    {
        Exponentials(purpose, who, turn, content, into);
        StableMath.Log(into);
        Lanes.Scale(into, -1, into);
    }

    /// <summary>The same as <see cref="Exponential"/> for many at once.</summary>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public void Exponentials(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into)
    {
        Opens(purpose, who, turn, content, into);
        StableMath.Log(into);
        Lanes.Scale(into, -1, into);
    }

    private void Opens(Purpose purpose, ReadOnlySpan<ulong> who, int turn, ulong content, Span<double> into)
    {
        Units(purpose, who, turn, content, into);
        Lanes.Add(into, Half);
    }

    private double UnitAt(ulong low, int turn, ulong content)
    {
        var (first, last) = Philox.Bits(low, Key.Mix((ulong)(uint)turn, content & ~Other), _key);
        return (((content & Other) == 0 ? first : last) >> 11) * Unit53;
    }

    private static Vector<ulong> VectorOf(ulong a, ulong b) => Vector128.Create(a, b).AsVector();

    private static Vector<ulong> VectorOf(ulong a, ulong b, ulong c, ulong d) => Vector256.Create(a, b, c, d).AsVector();

    // Below 2^53, so that the conversion is exact.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> AsUnits(Vector<ulong> bits) =>
        Vector.ConvertToDouble((bits >>> 11).As<ulong, long>()) * Vector.Create(Unit53);

    /// <summary>Uniform in (0,1), never 0.</summary>
    public double Open(Purpose purpose, ulong who, int turn, ulong content = 0) => Opened(Unit(purpose, who, turn, content));

    /// <summary>The same of a draw in [0,1) that was made before.</summary>
    public static double Opened(double unit) => unit + Half;

    /// <summary>Exponential with mean 1.</summary>
    public double Exponential(Purpose purpose, ulong who, int turn, ulong content = 0) =>
        -StableMath.Log(Open(purpose, who, turn, content));

    /// <summary>Standard normal, by inversion.</summary>
    public double Normal(Purpose purpose, ulong who, int turn, ulong content = 0) =>
        StableMath.NormalQuantile(Open(purpose, who, turn, content));

    /// <summary>Standard Gumbel: adding it to utilities and taking the largest is a logit choice (McFadden 1974).</summary>
    public double Gumbel(Purpose purpose, ulong who, int turn, ulong content = 0) =>
        -StableMath.Log(-StableMath.Log(Open(purpose, who, turn, content)));

    /// <summary>True with the given probability; nothing is drawn at 0 and 1.</summary>
    public bool Happens(double probability, Purpose purpose, ulong who, int turn, ulong content = 0) =>
        probability >= 1 || (probability > 0 && Unit(purpose, who, turn, content) < probability);

    /// <summary>Uniform over 0 .. n-1.</summary>
    public int Below(int n, Purpose purpose, ulong who, int turn, ulong content = 0) => (int)(Unit(purpose, who, turn, content) * n);

    /// <summary>Poisson, by inversion of one uniform draw.</summary>
    public int Poisson(double mean, Purpose purpose, ulong who, int turn, ulong content = 0)
    {
        var u = Unit(purpose, who, turn, content);
        var term = StableMath.Exp(-mean);
        var sum = term;
        var k = 0;
        while (u >= sum && k < 10_000)
        {
            k++;
            term *= mean / k;
            sum += term;
        }
        return k;
    }

    /// <summary>
    /// The binomial number of successes that a number in (0,1), drawn before, stands for: by inversion; above 400 trials by the normal quantile
    /// with continuity correction.
    /// </summary>
    public static int Binomial(int n, double p, double u)
    {
        if (n <= 0 || p <= 0)
            return 0;
        if (p >= 1)
            return n;
        // From the rarer side: from the other the first term would underflow.
        return p <= 0.5 ? Successes(n, p, u) : n - Successes(n, 1 - p, 1 - u);
    }

    private static int Successes(int n, double p, double u)
    {
        if (n > 400)
        {
            var x = (n * p) + (StableMath.NormalQuantile(u) * Math.Sqrt(n * p * (1 - p)));
            return (int)Math.Clamp(Math.Floor(x + 0.5), 0, n);
        }
        var odds = p / (1 - p);
        var term = StableMath.Pow(1 - p, n);
        var sum = term;
        var k = 0;
        while (u >= sum && k < n)
        {
            term *= odds * (n - k) / (k + 1);
            sum += term;
            k++;
        }
        return k;
    }
}
