namespace Apparat.History;

/// <summary>Keeps the few items with the highest scores, and of equal ones the first. In a browser that is much faster than sorting all.</summary>
internal sealed class TopScoredItems<T>(int most)
{
    private readonly T[] _items = new T[most];
    private readonly double[] _scores = new double[most];
    private int _count;

    public void Add(T item, double score)
    {
        if (_count == most && score <= _scores[most - 1])
            return;
        var at = _count < most ? _count++ : most - 1;
        for (; at > 0 && _scores[at - 1] < score; at--)
            (_items[at], _scores[at]) = (_items[at - 1], _scores[at - 1]);
        (_items[at], _scores[at]) = (item, score);
    }

    /// <summary>The items, the highest first.</summary>
    public List<T> ToList() => [.. _items.AsSpan(0, _count)];
}
