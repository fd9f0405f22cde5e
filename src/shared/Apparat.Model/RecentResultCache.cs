namespace Apparat.Model;

/// <summary>The last few results of some slow work, by what they were made from. Safe for several threads.</summary>
internal sealed class RecentResultCache<T>(int most)
    where T : class
{
    private ImmutableList<KeyValuePair<string, T>> _kept = [];

    public T? Find(string key) => _kept.Find(kept => kept.Key == key).Value;

    public T Add(string key, T result)
    {
        ImmutableInterlocked.Update(ref _kept, kept => [new(key, result), .. kept.Take(most - 1)]);
        return result;
    }
}
