namespace Apparat.Seats;

/// <summary>Tells which spellings are one name. A title makes no difference, unless it shows two people: Mr and Mrs Smith.</summary>
internal sealed class NameSpellingMatcher
{
    private readonly Dictionary<string, List<(string Title, Member Member)>> _byKey = [];
    private readonly Dictionary<string, Member?> _found = [];

    /// <summary>Each name is shown in its commonest spelling, so that the order of the rows does not matter.</summary>
    public NameSpellingMatcher(IEnumerable<string> spellings)
    {
        foreach (var (name, _) in spellings.CountBy(s => s).OrderByDescending(s => s.Value).ThenBy(s => s.Key, StringComparer.Ordinal))
        {
            var (title, key) = Parts(name);
            var namesakes = _byKey.TryGetValue(key, out var known) ? known : _byKey[key] = [];
            var same = Fitting(namesakes, title, other => AreManAndWoman(title, other));
            namesakes.Add((title, _found[name] = same.FirstOrDefault() ?? new(VoteReader.OnOneLine(name))));
        }
    }

    public IEnumerable<string> All => _byKey.Values.SelectMany(n => n).Select(n => n.Member.Name).Distinct();

    /// <summary>People whose names differ by one word, or by one letter that was left out.</summary>
    public IEnumerable<(Member Short, Member Long)> Alike =>
        from name in _byKey
        let words = name.Key.Split(' ')
        from shorter in words
            .Select((_, at) => string.Join(' ', words.Where((_, i) => i != at)))
            .Concat(
                name.Key.Select(
                    (c, at) =>
                        c == '-' ? name.Key[..at].Trim()
                        : char.IsLetter(c) && words.Length > 1 ? name.Key.Remove(at, 1)
                        : ""
                )
            )
            .Distinct()
        where _byKey.ContainsKey(shorter)
        select (_byKey[shorter][0].Member, name.Value[0].Member);

    /// <summary>Null if the name is nobody's, or could be either of two people's.</summary>
    public Member? Find(string name) => _found.TryGetValue(name, out var found) ? found : _found[name] = Search(name);

    /// <summary>The usual spelling of a name, or else the one that is given.</summary>
    public string Spelt(string name) => Find(name)?.Name ?? name;

    private Member? Search(string name)
    {
        var (title, key) = Parts(name);
        return Fitting(_byKey.GetValueOrDefault(key, []), title, other => AreManAndWoman(title, other)) is [var one] ? one : null;
    }

    private static (string Title, string Key) Parts(string name) =>
        PersonNameNormaliser.Parts(name) is { Key.Length: > 0 } parts ? parts : ("", name);

    private static List<Member> Fitting(List<(string Title, Member Member)> namesakes, string title, Func<string, bool> excludes)
    {
        var exact = namesakes.FindAll(n => n.Title == title);
        var others = namesakes.Where(n => title.Length > 0 && n.Title.Length > 0 && excludes(n.Title)).Select(n => n.Member);
        return [.. exact.Count > 0 ? exact.Select(n => n.Member).Distinct() : namesakes.Select(n => n.Member).Except(others)];
    }

    private static bool AreManAndWoman(string a, string b) => (a, b) is ("mr" or "sir", "mrs" or "ms") or ("mrs" or "ms", "mr" or "sir");
}
