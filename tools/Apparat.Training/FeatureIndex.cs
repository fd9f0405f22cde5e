using System.Runtime.InteropServices;

namespace Apparat.Training;

/// <summary>Features by number, with their strengths.</summary>
internal sealed record Row(int[] Numbers, float[] Values);

/// <summary>Numbers the features that occur in enough documents. Rarer ones teach nothing, and could give away a document's words.</summary>
internal sealed class FeatureIndex
{
    private readonly Dictionary<uint, (int Number, int Documents, int Last)> _seen = [];
    private readonly List<uint> _keys = [];

    public int Count => _keys.Count;

    /// <summary>Documents must be added one after the other.</summary>
    public Row Add(int document, Features features)
    {
        var row = new Row(new int[features.Items.Count], new float[features.Items.Count]);
        foreach (var (at, (key, value)) in features.Items.Index())
        {
            ref var seen = ref CollectionsMarshal.GetValueRefOrAddDefault(_seen, key, out var isKnown);
            if (!isKnown)
            {
                seen = (_keys.Count, 0, -1);
                _keys.Add(key);
            }
            if (seen.Last != document)
                seen = (seen.Number, seen.Documents + 1, document);
            (row.Numbers[at], row.Values[at]) = (seen.Number, value);
        }
        return row;
    }

    /// <summary>Forgets the rare features, and returns what renumbers a row.</summary>
    public Func<Row, Row> Keep(int documents)
    {
        var all = _keys.ToArray();
        _keys.RemoveAll(key => _seen[key].Documents < documents);
        var numbers = new int[all.Length];
        for (int old = 0, next = 0; old < all.Length; old++)
            numbers[old] = next < _keys.Count && _keys[next] == all[old] ? next++ : -1;
        _seen.Clear();
        return row =>
        {
            var kept = 0;
            for (var at = 0; at < row.Numbers.Length; at++)
            {
                if (numbers[row.Numbers[at]] is >= 0 and var number)
                    (row.Numbers[kept], row.Values[kept++]) = (number, row.Values[at]);
            }
            return new(row.Numbers[..kept], row.Values[..kept]);
        };
    }

    /// <summary>Rounds the weights to a multiple of so many steps, and leaves out those too small to matter.</summary>
    public Weights Round(float[] weights, int width, int stride, double least, int grain = 1)
    {
        var rows = Enumerable
            .Range(0, Count)
            .Select(n =>
                (
                    Key: _keys[n],
                    Steps: weights[(n * stride)..((n * stride) + width)]
                        .Select(w => Math.Abs(w) < least ? (short)0 : checked((short)(grain * Math.Round(w / Weights.Step / grain))))
                        .ToArray()
                )
            )
            .Where(row => row.Steps.Any(step => step != 0))
            .OrderBy(row => row.Key)
            .ToList();
        return Weights.Of([.. rows.Select(row => row.Key)], [.. rows.SelectMany(row => row.Steps)], width);
    }
}
