using System.Collections.Frozen;

namespace Apparat.Scenarios;

/// <summary>The keys of scenario files that have two names: a plain one, which messages and new files use, and an older one, which is read as well.</summary>
internal static class KeyAliases
{
    private const string Followed = " followed";
    private const string Share = " share";

    private static readonly FrozenDictionary<string, string> ByPlain = new Dictionary<string, string>
    {
        ["bodies"] = "organs",
        ["body"] = "organ",
        ["faction leaders"] = "heads",
        ["faction leaders leave"] = "heads leave",
        ["followed"] = "share",
        ["loyalties"] = "ties",
        ["main outcome"] = "headline",
        ["other eligible people"] = "cadres",
    }.ToFrozenDictionary();

    private static readonly FrozenDictionary<string, string> ByOlder = ByPlain.ToFrozenDictionary(n => n.Value, n => n.Key);

    /// <summary>The plain name of a key; the key itself if it has no other.</summary>
    public static string Plain(string key) =>
        ByOlder.GetValueOrDefault(key) ?? (key.EndsWith(Share, StringComparison.Ordinal) ? key[..^Share.Length] + Followed : key);

    /// <summary>The older name of a key; null if it has none.</summary>
    public static string? Older(string key) =>
        ByPlain.GetValueOrDefault(key) ?? (key.EndsWith(Followed, StringComparison.Ordinal) ? key[..^Followed.Length] + Share : null);

    /// <summary>The other name of a key, plain or older; null if it has only one.</summary>
    public static string? Other(string key) => Older(key) ?? (Plain(key) is var plain && plain != key ? plain : null);
}
