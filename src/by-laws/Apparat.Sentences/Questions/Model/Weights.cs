using System.Numerics;

namespace Apparat.Sentences;

/// <summary>The learned weights of one step: for each feature a row, with a column for each score that the step gives.</summary>
/// <remarks>
/// A file has the gaps between the keys, a bit for each weight that is not 0, and those weights in zigzag order (-1, 1, -2). Gaps and
/// weights are small numbers, so with all their first bytes together, then all their second ones, it packs a third smaller.
/// A document needs few of the rows, so they stay as the file has them.
/// </remarks>
internal sealed class Weights
{
    public const double Step = 1.0 / 128;

    private const int BucketBits = 14;

    private readonly int _width;
    private readonly uint[] _keys;
    private readonly byte[][] _masks;
    private readonly byte[][] _zigzags;
    private readonly int[] _firstOfRow;

    // Keys are hashes, so their highest bits leave only a few rows to search.
    private readonly int[] _firstOfBucket = new int[(1 << BucketBits) + 1];

    private Weights(int width, uint[] keys, byte[][] masks, byte[][] zigzags)
    {
        (_width, _keys, _masks, _zigzags, _firstOfRow) = (width, keys, masks, zigzags, new int[keys.Length]);
        for (int row = 0, next = 0; row < keys.Length; row++)
        {
            _firstOfRow[row] = next;
            _firstOfBucket[BucketOf(keys[row]) + 1]++;
            foreach (var plane in masks)
                next += BitOperations.PopCount(plane[row]);
        }
        for (var bucket = 1; bucket < _firstOfBucket.Length; bucket++)
            _firstOfBucket[bucket] += _firstOfBucket[bucket - 1];
    }

    public int Count => _keys.Length;

    /// <param name="keys">The features, in rising order.</param>
    /// <param name="steps">The rows one after the other, as multiples of <see cref="Step"/>.</param>
    /// <param name="width">The number of columns.</param>
    public static Weights Of(uint[] keys, short[] steps, int width)
    {
        var masks = Enumerable.Range(0, (width + 7) / 8).Select(plane => steps.Chunk(width).Select(row => MaskOf(row, plane)).ToArray());
        var zigzags = steps.Where(step => step != 0).Select(step => (uint)((step << 1) ^ (step >> 15)));
        return new(width, keys, [.. masks], PlanesOf(sizeof(short), [.. zigzags]));

        static byte MaskOf(short[] row, int plane) =>
            (byte)row.Skip(8 * plane).Take(8).Select((step, bit) => step == 0 ? 0 : 1 << bit).Sum();
    }

    public static Weights Read(BinaryReader file)
    {
        var (count, width) = (file.ReadInt32(), file.ReadInt32());
        var (keys, key) = (new uint[count], 0u);
        var (gaps, masks) = (ReadPlanes(sizeof(uint), count), ReadPlanes((width + 7) / 8, count));
        for (var at = 0; at < keys.Length; at++)
            keys[at] = key += (uint)(gaps[0][at] | (gaps[1][at] << 8) | (gaps[2][at] << 16) | (gaps[3][at] << 24));
        return new(width, keys, masks, ReadPlanes(sizeof(short), file.ReadInt32()));

        byte[][] ReadPlanes(int planes, int length) => [.. Enumerable.Range(0, planes).Select(_ => file.ReadBytes(length))];
    }

    public void Write(BinaryWriter file)
    {
        file.Write(_keys.Length);
        file.Write(_width);
        Array.ForEach(PlanesOf(sizeof(uint), [.. _keys.Zip(_keys.Prepend(0u), (key, before) => key - before)]), file.Write);
        Array.ForEach(_masks, file.Write);
        file.Write(_zigzags[0].Length);
        Array.ForEach(_zigzags, file.Write);
    }

    /// <summary>The sums are taken in whole numbers, so they are the same on every machine.</summary>
    public double[] Scores(Features features)
    {
        const int Grain = 4096;
        var sums = new long[_width];
        foreach (var (key, value) in features.Items)
        {
            var (first, end) = (_firstOfBucket[BucketOf(key)], _firstOfBucket[BucketOf(key) + 1]);
            if (_keys.AsSpan(first..end).IndexOf(key) is >= 0 and var at)
                AddRow(first + at, (long)(value * Grain), sums);
        }
        return Array.ConvertAll(sums, sum => sum * (Step / Grain));
    }

    private static int BucketOf(uint key) => (int)(key >> (32 - BucketBits));

    private static byte[][] PlanesOf(int planes, uint[] numbers) =>
        [.. Enumerable.Range(0, planes).Select(plane => Array.ConvertAll(numbers, number => (byte)((number >> (8 * plane)) & 0xFF)))];

    private void AddRow(int row, long times, long[] sums)
    {
        var (low, high, next) = (_zigzags[0], _zigzags[1], _firstOfRow[row]);
        for (var plane = 0; plane < _masks.Length; plane++)
        {
            for (int mask = _masks[plane][row]; mask != 0; mask &= mask - 1, next++)
            {
                var zigzag = low[next] | (high[next] << 8);
                sums[(8 * plane) + BitOperations.TrailingZeroCount(mask)] += times * ((zigzag >> 1) ^ -(zigzag & 1));
            }
        }
    }
}
