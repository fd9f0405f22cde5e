namespace Apparat.Sentences;

/// <summary>What the reader notices of something: named signs with their strengths. Only a hash of each name is kept.</summary>
internal sealed class Features
{
    public List<(uint Key, float Value)> Items { get; } = [];

    /// <summary>The 32-bit FNV-1a hash of a name: the same on every machine.</summary>
    public static uint Key(string name)
    {
        var hash = 2166136261;
        foreach (var sign in name)
            hash = (hash ^ sign) * 16777619;
        return hash;
    }

    public Features Add(string name, double value = 1)
    {
        Items.Add((Key(name), (float)value));
        return this;
    }

    /// <summary>Adds signs whose weights are learned apart for each context, such as a question.</summary>
    public Features Add(string context, IEnumerable<string> names, double value) => Add(context, names.Select(Key), value);

    public Features Add(string context, IEnumerable<uint> keys, double value)
    {
        var start = Key(context);
        foreach (var key in keys)
            Items.Add((((start ^ key) * 2654435761) + start, (float)value));
        return this;
    }

    /// <summary>Adds many signs that together weigh the same in a long sentence as in a short one.</summary>
    public Features AddBag(string context, IReadOnlyCollection<uint> keys, double value) =>
        Add(context, keys, value / Math.Sqrt(keys.Count + 8));

    public Features AddBag(string context, IEnumerable<string> names, double value) =>
        AddBag(context, [.. names.Select(Key).Distinct()], value);
}
