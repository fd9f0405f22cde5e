using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Apparat.Model;

/// <summary>Philox 4x32-10, a counter-based generator: random bits as a pure function of a key and a counter (Salmon and others, SC 2011).</summary>
internal static class Philox
{
    private const uint M0 = 0xD2511F53;
    private const uint M1 = 0xCD9E8D57;
    private const uint W0 = 0x9E3779B9;
    private const uint W1 = 0xBB67AE85;

    /// <summary>The four words for a counter of four words and a key of two.</summary>
    public static (uint X0, uint X1, uint X2, uint X3) Block(uint c0, uint c1, uint c2, uint c3, uint k0, uint k1)
    {
        for (var round = 0; round < 10; round++)
        {
            var p0 = (ulong)M0 * c0;
            var p1 = (ulong)M1 * c2;
            (c0, c1, c2, c3) = ((uint)(p1 >> 32) ^ c1 ^ k0, (uint)p1, (uint)(p0 >> 32) ^ c3 ^ k1, (uint)p0);
            k0 += W0;
            k1 += W1;
        }
        return (c0, c1, c2, c3);
    }

    /// <summary>The first 64 bits and the last for a counter of two 64-bit words and a 64-bit key.</summary>
    public static (ulong First, ulong Last) Bits(ulong low, ulong high, ulong key)
    {
        var (x0, x1, x2, x3) = Block((uint)low, (uint)(low >> 32), (uint)high, (uint)(high >> 32), (uint)key, (uint)(key >> 32));
        return (x0 | ((ulong)x1 << 32), x2 | ((ulong)x3 << 32));
    }

    /// <summary>Whether <see cref="BitsOfMany"/> works here: it needs the product of 32-bit halves.</summary>
    internal static bool ManyAtOnce => Vector<ulong>.Count == 4 ? Avx2.IsSupported : Vector<ulong>.Count == 2 && Sse2.IsSupported;

    /// <summary>The same as <see cref="Bits"/> for a vector of counters: whole numbers, so identical results on every machine.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static (Vector<ulong> First, Vector<ulong> Last) BitsOfMany(Vector<ulong> low, Vector<ulong> high, ulong key)
    {
        // A word lies in the low half of each lane. What collects in the high halves, where the keys overflow too, is never read: products take
        // low halves only.
        var (c0, c1, c2, c3) = (low, low >>> 32, high, high >>> 32);
        var (m0, m1) = (Vector.Create((ulong)M0), Vector.Create((ulong)M1));
        var (k0, k1) = (Vector.Create(key), Vector.Create(key >> 32));
        for (var round = 0; round < 10; round++)
        {
            var p0 = MultiplyLowHalves(m0, c0);
            var p1 = MultiplyLowHalves(m1, c2);
            (c0, c1, c2, c3) = ((p1 >>> 32) ^ c1 ^ k0, p1, (p0 >>> 32) ^ c3 ^ k1, p0);
            k0 += Vector.Create((ulong)W0);
            k1 += Vector.Create((ulong)W1);
        }
        var half = Vector.Create((ulong)uint.MaxValue);
        return ((c0 & half) | (c1 << 32), (c2 & half) | (c3 << 32));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> MultiplyLowHalves(Vector<ulong> a, Vector<ulong> b) =>
        Vector<ulong>.Count == 4
            ? Avx2.Multiply(a.AsVector256().AsUInt32(), b.AsVector256().AsUInt32()).AsVector()
            : Sse2.Multiply(a.AsVector128().AsUInt32(), b.AsVector128().AsUInt32()).AsVector();
}
