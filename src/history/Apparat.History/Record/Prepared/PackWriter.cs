using System.Text;

namespace Apparat.History;

/// <summary>Writes values as whole numbers, and each text once. A browser reads that many times faster than JSON or CSV.</summary>
internal sealed class PackWriter
{
    /// <summary>Stands for a text or a day that is not there.</summary>
    public const int None = -1;

    private readonly List<int> _numbers = [];
    private readonly OrderedDictionary<string, int> _texts = new(StringComparer.Ordinal);

    public void Number(int number) => _numbers.Add(number);

    public void Flag(bool flag) => Number(flag ? 1 : 0);

    public void Fraction(double number)
    {
        var bits = BitConverter.DoubleToInt64Bits(number);
        Number((int)(bits >> 32));
        Number((int)bits);
    }

    public void OptionalNumber(int? number)
    {
        if (Has(number))
            Number(number!.Value);
    }

    public void Text(string? text)
    {
        if (text is not null)
            _texts.TryAdd(text, _texts.Count);
        Number(text is null ? None : _texts[text]);
    }

    public void Texts(IEnumerable<string> texts) => Each(texts, Text);

    public void Day(DateOnly? day) => Number(day?.DayNumber ?? None);

    public void Days(Stretch? days)
    {
        Day(days?.From);
        Day(days?.Until);
    }

    /// <summary>Writes whether a value is there. If so, the caller writes it next.</summary>
    public bool Has(object? value)
    {
        Flag(value is not null);
        return value is not null;
    }

    public void Each<T>(IEnumerable<T> items, Action<T> write)
    {
        var all = items.ToList();
        Number(all.Count);
        all.ForEach(write);
    }

    /// <summary>The count of the numbers, the numbers, and then all texts in one. The first numbers are the count and lengths of the texts.</summary>
    public byte[] ToBytes()
    {
        int[] numbers = [_texts.Count, .. _texts.Keys.Select(text => text.Length), .. _numbers];
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        foreach (var number in numbers.Prepend(numbers.Length))
            writer.Write(number);
        writer.Write(Encoding.UTF8.GetBytes(string.Concat(_texts.Keys)));
        return bytes.ToArray();
    }
}
