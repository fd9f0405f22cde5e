using System.Runtime.InteropServices;
using System.Text;

namespace Apparat.History;

/// <summary>Reads what a <see cref="PackWriter"/> wrote, in the same order.</summary>
internal sealed class PackReader
{
    private readonly int[] _numbers;
    private readonly string[] _texts;
    private int _next;

    public PackReader(byte[] bytes)
    {
        var endOfNumbers = sizeof(int) * (1 + BitConverter.ToInt32(bytes));
        _numbers = MemoryMarshal.Cast<byte, int>(bytes.AsSpan(sizeof(int)..endOfNumbers)).ToArray();
        var allTexts = Encoding.UTF8.GetString(bytes.AsSpan(endOfNumbers));
        _texts = new string[Number()];
        for (int at = 0, start = 0; at < _texts.Length; start += _texts[at++].Length)
            _texts[at] = allTexts.Substring(start, Number());
    }

    public int Number() => _numbers[_next++];

    public bool Flag() => Number() == 1;

    public double Fraction() => BitConverter.Int64BitsToDouble(((long)Number() << 32) | (uint)Number());

    public int? OptionalNumber() => Flag() ? Number() : null;

    public string Text() => _texts[Number()];

    public string? OptionalText() => Number() is not PackWriter.None and var at ? _texts[at] : null;

    public string[] Texts()
    {
        var texts = new string[Number()];
        for (var at = 0; at < texts.Length; at++)
            texts[at] = Text();
        return texts;
    }

    public DateOnly Day() => DateOnly.FromDayNumber(Number());

    public DateOnly? OptionalDay() => Number() is not PackWriter.None and var day ? DateOnly.FromDayNumber(day) : null;

    public Stretch Days() => new(Day(), Day());

    public Stretch? OptionalDays() => (OptionalDay(), OptionalDay()) is ({ } from, { } until) ? new(from, until) : null;

    public ImmutableArray<T> Each<T>(Func<T> read)
    {
        var items = new T[Number()];
        for (var at = 0; at < items.Length; at++)
            items[at] = read();
        return items.Length == 0 ? [] : ImmutableCollectionsMarshal.AsImmutableArray(items);
    }
}
