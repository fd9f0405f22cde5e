namespace Apparat.ByLaws.Questions.Model;

/// <summary>The learned weights of one step: for each feature a row, with a column for each score that the step gives.</summary>
/// <param name="keys">The features, in rising order.</param>
/// <param name="steps">The rows one after the other, as multiples of <see cref="Step"/>.</param>
/// <param name="width">The number of columns.</param>
internal sealed class Weights(uint[] keys, short[] steps, int width)
{
    public const double Step = 1.0 / 128;

    public int Count => keys.Length;

    // A file has the gaps between the keys, a bit for each step that is not 0, and those steps in zigzag order (-1, 1, -2). Gaps and steps
    // are small numbers, so with all their first bytes together, then all their second ones, it packs a third smaller.
    public static Weights Read(BinaryReader file)
    {
        var (count, width) = (file.ReadInt32(), file.ReadInt32());
        var (keys, steps) = (new uint[count], new short[count * width]);
        var (gaps, masks) = (ReadPlanes(sizeof(uint), count), ReadPlanes((width + 7) / 8, count));
        var zigzags = ReadPlanes(sizeof(short), file.ReadInt32());
        var (low, high, key) = (zigzags[0], zigzags[1], 0u);
        for (var at = 0; at < keys.Length; at++)
            keys[at] = key += (uint)(gaps[0][at] | (gaps[1][at] << 8) | (gaps[2][at] << 16) | (gaps[3][at] << 24));
        for (int row = 0, next = 0; row < count; row++)
        for (var plane = 0; plane < masks.Length; plane++)
        {
            for (int mask = masks[plane][row], at = (row * width) + (8 * plane); mask != 0; mask >>= 1, at++)
            {
                if ((mask & 1) != 0 && (low[next] | (high[next++] << 8)) is var zigzag)
                    steps[at] = (short)((zigzag >> 1) ^ -(zigzag & 1));
            }
        }
        return new(keys, steps, width);

        byte[][] ReadPlanes(int planes, int length) => [.. Enumerable.Range(0, planes).Select(_ => file.ReadBytes(length))];
    }

    public void Write(BinaryWriter file)
    {
        file.Write(keys.Length);
        file.Write(width);
        WritePlanes(sizeof(uint), [.. keys.Zip(keys.Prepend(0u), (key, before) => key - before)]);
        for (var first = 0; first < width; first += 8)
            file.Write([
                .. steps.Chunk(width).Select(row => (byte)row.Skip(first).Take(8).Select((step, bit) => step == 0 ? 0 : 1 << bit).Sum()),
            ]);
        file.Write(steps.Count(step => step != 0));
        WritePlanes(sizeof(short), [.. steps.Where(step => step != 0).Select(step => (uint)((step << 1) ^ (step >> 15)))]);

        void WritePlanes(int planes, uint[] numbers)
        {
            for (var plane = 0; plane < planes; plane++)
                file.Write(Array.ConvertAll(numbers, number => (byte)((number >> (8 * plane)) & 0xFF)));
        }
    }

    /// <summary>The sums are taken in whole numbers, so they are the same on every machine.</summary>
    public double[] Scores(Features features)
    {
        const int Grain = 4096;
        var sums = new long[width];
        foreach (var (key, value) in features.Items)
        {
            if (Array.BinarySearch(keys, key) is not (>= 0 and var row))
                continue;
            var grains = (long)(value * Grain);
            for (var column = 0; column < width; column++)
                sums[column] += grains * steps[(row * width) + column];
        }
        return Array.ConvertAll(sums, sum => sum * (Step / Grain));
    }
}
