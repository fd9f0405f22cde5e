using System.Text;

namespace Apparat.Scenarios;

/// <summary>The names a scenario declares, found in sentences longest first; a leading "the" is silent.</summary>
internal sealed class DeclaredNames
{
    private static readonly string[] Determiners = ["a", "an", "any", "each", "every", "all", "A", "An", "Any", "Each", "Every", "All"];
    private readonly Dictionary<Type, Dictionary<string, int>> _byKind = [];
    private readonly Dictionary<string, int> _members = [];
    private readonly Dictionary<int, string> _memberOf = [];
    private readonly Dictionary<Type, List<string>> _inOrder = [];
    private readonly Dictionary<Type, int> _longest = [];

    // Organs and members, found whatever their capitals.
    private ILookup<string, string>? _declared;

    /// <summary>What the organs declare of themselves; empty where only their names are known.</summary>
    public ImmutableArray<Organ> Organs { get; set; } = [];

    public static DeclaredNames Of(Scenario scenario)
    {
        var names = new DeclaredNames { Organs = scenario.Charter.Organs };
        foreach (var organ in scenario.Charter.Organs)
            names.Declare(typeof(OrganId), organ.Name, organ.Id.Index);
        foreach (var organ in scenario.Charter.Organs.Where(o => o.Member is not null))
            names.DeclareMember<OrganId>(organ.Member!, organ.Id.Index);
        foreach (var person in scenario.Cast.People)
            names.Declare(typeof(PersonId), person.Name, person.Id.Index);
        foreach (var document in scenario.Documents)
            names.Declare(typeof(DocumentId), document.Name, document.Id.Index);
        for (var i = 0; i < scenario.Issues.Length; i++)
            names.Declare(typeof(IssueId), scenario.Issues[i].Name, i);
        for (var i = 0; i < scenario.Charter.Clauses.Length; i++)
            names.Declare(typeof(ClauseId), scenario.Charter.Clauses[i].Id.Text, i);
        for (var i = 0; i < scenario.Attributes.Length; i++)
            names.Declare(typeof(AttributeId), scenario.Attributes[i].Id.Name, i);
        return names;
    }

    /// <summary>Declares a name of a kind; false if it is taken.</summary>
    public bool Declare(Type kind, string name, int index)
    {
        _declared = null;
        var names = _byKind.GetOrAdd(kind, _ => new());
        var order = _inOrder.GetOrAdd(kind, _ => []);
        var free = names.TryAdd(AsRead(Bare(name)), index);
        // What is called as another keeps its place, so that those after it keep their names.
        if (free || order.Count == index)
            order.Add(name);
        _longest[kind] = Math.Max(_longest.GetValueOrDefault(kind), Length(Bare(name)));
        return free;
    }

    /// <summary>Declares what one member of an organ is called, unless the name is an organ's or another organ's member's.</summary>
    public void DeclareMember<TOrgan>(string name, int index)
    {
        if (Find(typeof(TOrgan), name) >= 0 || !_members.TryAdd(AsRead(name), index))
            return;
        _memberOf[index] = name;
        if (Find(typeof(TOrgan), Inflection.Plural(name)) < 0)
            _members.TryAdd(AsRead(Inflection.Plural(name)), index);
        _longest[typeof(TOrgan)] = Math.Max(_longest.GetValueOrDefault(typeof(TOrgan)), Length(name));
    }

    /// <summary>What one member of an organ is called; null if the charter has no word.</summary>
    public string? Member(int organ) => _memberOf.GetValueOrDefault(organ);

    /// <summary>What some members of an organ are called; null if the charter has no word, or uses it for another organ.</summary>
    public string? Members(int organ) =>
        Member(organ) is { } member
        && Inflection.Plural(member) is var many
        && _members.TryGetValue(AsRead(many), out var whose)
        && whose == organ
            ? many
            : null;

    /// <summary>All names of a kind, in declared order.</summary>
    public IReadOnlyList<string> Of(Type kind) => _inOrder.TryGetValue(kind, out var names) ? names : [];

    /// <summary>The index of a name; -1 if it is not declared.</summary>
    public int Find(Type kind, string name) =>
        _byKind.TryGetValue(kind, out var names) && names.TryGetValue(AsRead(Bare(name.Trim())), out var i) ? i : -1;

    /// <summary>The longest name of a kind that starts at a token, and the token after it; -1 if none does.</summary>
    public (int Index, int End) Match(Type kind, List<ScenarioToken> tokens, int at)
    {
        if (!_byKind.TryGetValue(kind, out var names))
            return (-1, at);
        if (at < tokens.Count && (tokens[at].Text is "the" or "The" || (kind == typeof(OrganId) && tokens[at].Text is "a" or "an")))
            at++;
        return Match(names, _longest[kind], tokens, at);
    }

    /// <summary>The organ whose member is named at a token ("any Director", "the remaining Directors"), and the token after it; -1 if none is.</summary>
    public (int Index, int End) MatchMember(Type organ, List<ScenarioToken> tokens, int at)
    {
        if (_members.Count == 0 || at >= tokens.Count)
            return (-1, at);
        if (Array.IndexOf(Determiners, tokens[at].Text) >= 0 || tokens[at].Text is "the" or "The")
            at++;
        if (at < tokens.Count && tokens[at].Text == "remaining")
            at++;
        return Match(_members, _longest[organ], tokens, at);
    }

    /// <summary>
    /// The organ named at a token, and the token after it; -1 if none is. It may be named by its own name, by that of its members, or as theirs
    /// ("any member of the Board"); the longest name counts, so that a Committee Member is one name and not two.
    /// </summary>
    public (int Index, int End) Organ(List<ScenarioToken> tokens, int at)
    {
        var (body, member) = (Match(typeof(OrganId), tokens, at), MatchMember(typeof(OrganId), tokens, at));
        var found = member.Index >= 0 && (body.Index < 0 || member.End > body.End) ? member : body;
        // "The Board members" are the members of the Board.
        if (found.Index >= 0 && found.End < tokens.Count && tokens[found.End].Text is "member" or "members")
            return (found.Index, found.End + 1);
        var of = found.Index >= 0 ? found.End : AfterMembers(tokens, at);
        return
            of < tokens.Count
            && tokens[of].Text == "of"
            && Match(typeof(OrganId), tokens, of + 1) is (>= 0, _) whole
            && (whole.Index == found.Index || AfterMembers(tokens, at) == of)
            ? whole
            : found;
    }

    // "Any member", "the members": of a body that is named after it. Without such words the token at hand.
    private static int AfterMembers(List<ScenarioToken> tokens, int at)
    {
        var noun = at;
        while (noun < tokens.Count && (Array.IndexOf(Determiners, tokens[noun].Text) >= 0 || tokens[noun].Text is "the" or "The"))
            noun++;
        return noun < tokens.Count && tokens[noun].Text is "member" or "members" or "Member" or "Members" ? noun + 1 : tokens.Count;
    }

    /// <summary>The organ named at a place of a text, and where its name ends; null if none is.</summary>
    public (OrganId Organ, int End)? OrganAt(string text, int start)
    {
        var tokens = ScenarioToken.Of(text[start..]);
        return Organ(tokens, 0) is (>= 0 and var organ, var end) ? (new OrganId(organ), start + tokens[end - 1].End) : null;
    }

    /// <summary>The first organ that a text names; null if it names none.</summary>
    public OrganId? FirstOrgan(string text)
    {
        var tokens = ScenarioToken.Of(text);
        return Enumerable
            .Range(0, tokens.Count)
            .Select(i => Organ(tokens, i).Index)
            .Where(i => i >= 0)
            .Select(i => (OrganId?)new OrganId(i))
            .FirstOrDefault();
    }

    /// <summary>A text in which organs and their members are written as they are declared: "the directors" as "the Directors".</summary>
    public string AsDeclared(string text)
    {
        _declared ??= (_byKind.GetValueOrDefault(typeof(OrganId)) ?? [])
            .Keys.Concat(_members.Keys)
            .ToLookup(n => n, StringComparer.OrdinalIgnoreCase);
        var tokens = ScenarioToken.Of(text);
        var (written, copied) = (new StringBuilder(), 0);
        for (var at = 0; at < tokens.Count; at++)
        {
            // "Its members" are nobody's name.
            if (at > 0 && tokens[at - 1].Text is "its" or "their" or "own")
                continue;
            for (var n = Math.Min(_longest.GetValueOrDefault(typeof(OrganId)), tokens.Count - at); n > 0; n--)
            {
                if (_declared[string.Join(' ', tokens.GetRange(at, n).Select(t => t.Text))].FirstOrDefault() is not { } name)
                    continue;
                written.Append(text, copied, tokens[at].Start - copied).Append(name);
                (at, copied) = (at + n - 1, tokens[at + n - 1].End);
                break;
            }
        }
        return written.Append(text, copied, text.Length - copied).ToString();
    }

    private static (int Index, int End) Match(Dictionary<string, int> names, int longest, List<ScenarioToken> tokens, int at)
    {
        for (var n = Math.Min(longest, tokens.Count - at); n > 0; n--)
        {
            var text = n == 1 ? tokens[at].Text : string.Join(' ', tokens.GetRange(at, n).Select(t => t.Text));
            // The full stop of a sentence is not read; a name at its end may have had it: Acme Inc.
            if (names.TryGetValue(text, out var index) || (at + n == tokens.Count && names.TryGetValue(text + ".", out index)))
                return (index, at + n);
        }
        return (-1, at);
    }

    private static int Length(string name) => ScenarioToken.Of(name).Count;

    // A sentence is read by words and commas: "Finance, Audit" is "Finance , Audit" there, and an apostrophe that of a keyboard.
    private static string AsRead(string name) =>
        name.AsSpan().ContainsAny(",;") || name.AsSpan().ContainsAnyExceptInRange(' ', '~') || name.Contains("  ")
            ? string.Join(' ', ScenarioToken.Of(name).Select(t => t.Text))
            : name;

    private static string Bare(string name) => name.StartsWith("the ", StringComparison.OrdinalIgnoreCase) ? name[4..] : name;
}
