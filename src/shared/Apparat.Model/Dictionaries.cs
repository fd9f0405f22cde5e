namespace Apparat.Model;

/// <summary>What .NET has only for its concurrent dictionary.</summary>
internal static class Dictionaries
{
    /// <summary>The value of a key, which is made and kept when it is first asked for. The making may use the same dictionary.</summary>
    public static TValue GetOrAdd<TKey, TValue>(this Dictionary<TKey, TValue> known, TKey key, Func<TKey, TValue> make)
        where TKey : notnull => known.TryGetValue(key, out var value) ? value : known[key] = make(key);
}
