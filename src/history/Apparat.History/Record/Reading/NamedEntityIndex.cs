namespace Apparat.History;

/// <summary>What a name in a sentence stands for.</summary>
/// <param name="Title">The record's own name for it.</param>
/// <param name="Kind">Things of one kind can be mistaken for each other; empty if none is given.</param>
internal sealed record NamedEntity(string Title, string Kind)
{
    public const string PersonKind = "person";
    public const string OtherPerson = "other person";

    /// <summary>The kind of what is named everywhere, such as the country. It needs no fact of its own.</summary>
    public const string Background = "background";

    public string[] Keys { get; init; } = [KeyOf(Title)];

    public PersonId? Person { get; init; }

    public bool IsWoman { get; init; }

    /// <summary>Somebody of whom the record keeps no life or posts, but whom "he" can mean.</summary>
    public bool IsOutsider => Kind is "historian" or "witness" or "foreigner" or OtherPerson;

    public OrganId[] Offices { get; init; } = [];

    /// <summary>Offices that it means only in loose speech.</summary>
    public OrganId[] LooseOffices { get; init; } = [];

    /// <summary>It names the office itself, and not just what its holder leads.</summary>
    public bool IsOffice { get; init; }

    /// <summary>The days of a meeting.</summary>
    public Stretch? When { get; init; }

    public static string KeyOf(string title) => $"#{title}";
}

/// <summary>Everything a record names, found by any of its names.</summary>
internal sealed class NamedEntityIndex
{
    private static readonly HashSet<string> Skipped = WordScanner.Set("the of for - '");
    private static readonly HashSet<string> NeedCapital = WordScanner.Set("left right letter white red conquest");

    private readonly Dictionary<string, NamedEntity> _names = [];
    private readonly HashSet<string> _beginnings = [];
    private readonly Dictionary<string, HashSet<string>> _secondWords = [];

    public NamedEntityIndex(CaseTables tables)
    {
        var (record, textbook) = (tables.Record, tables.Textbook);
        var aliases = tables
            .OtherNames.Where(n => !WordClasses.Pronouns.Contains(n.Alias.ToLowerInvariant()))
            .ToLookup(n => n.Name, n => n.Alias);
        var offices = record.Offices.Select(o => o.Name).ToList();
        People =
        [
            .. record.People.Select(
                (p, i) =>
                    new NamedEntity(p, NamedEntity.PersonKind) { Person = new(i), IsWoman = textbook.Kinds.GetValueOrDefault(p) == "woman" }
            ),
        ];
        foreach (var person in People)
            Add(person.Title, _ => person);
        foreach (var thing in textbook.Kinds.Keys.Concat(record.Others).Except(record.People).Except(offices))
        {
            var when = record.Events.FirstOrDefault(e => record.EventNames[e.Event.Index] == thing)?.When;
            Add(thing, _ => new(thing, textbook.Kinds.GetValueOrDefault(thing, "")) { When = when });
        }
        foreach (var (i, office) in record.Offices.Index())
        {
            Add(office.Name, alias =>
            {
                var name = new NamedEntity(office.Name, office.Single ? "office" : "body") { Offices = [new(i)], IsOffice = true };
                return !office.Single || alias == office.Name || WordScanner.Words(alias).Any(IsTitle)
                    ? name
                    : name with
                    {
                        IsOffice = false,
                        Keys = [NamedEntity.KeyOf($"led by {office.Name}"), .. name.Keys],
                    };
            });
        }
        foreach (var (alias, office) in tables.LooseNames.Where(n => offices.Contains(n.Name)))
        {
            if (_names.GetValueOrDefault(Key(alias)) is { } name)
                _names[Key(alias)] = name with { LooseOffices = [.. name.LooseOffices, new(offices.IndexOf(office))] };
        }

        void Add(string title, Func<string, NamedEntity> make)
        {
            foreach (var alias in aliases[title].Prepend(title))
            {
                var (key, name) = (Key(alias), make(alias));
                if (!_names.TryAdd(key, name) && _names[key] is var first && first.Title != name.Title)
                    _names[key] = first with { Keys = [.. first.Keys.Union(name.Keys)], Offices = [.. first.Offices.Union(name.Offices)] };
                for (var end = key.IndexOf(' ', StringComparison.Ordinal); end > 0; end = key.IndexOf(' ', end + 1))
                    _beginnings.Add(key[..end]);
                if (key.Split(' ') is [var opening, var second, ..] && !_secondWords.TryAdd(opening, [second, .. Skipped]))
                    _secondWords[opening].Add(second);
            }
        }
    }

    public IReadOnlyList<NamedEntity> People { get; }

    /// <summary>All that <see cref="At"/> can give, in an order that follows from the tables.</summary>
    public List<NamedEntity> All => [.. _names.Values];

    /// <summary>The words of all names, as <see cref="Plain"/> gives them.</summary>
    public IEnumerable<string> Words => _names.Keys.SelectMany(key => key.Split(' '));

    /// <summary>Those in the names of people.</summary>
    public IEnumerable<string> WordsOfPeople => _names.Where(n => n.Value.Person is not null).SelectMany(n => n.Key.Split(' '));

    /// <summary>The words that can follow a word in a name that it begins, all as <see cref="Plain"/> gives them.</summary>
    public HashSet<string>? NameFollowers(string plain) => _secondWords.GetValueOrDefault(plain);

    /// <summary>The longest name that starts at a word, and how many words it takes.</summary>
    public (NamedEntity Name, int Length)? At(string[] words, int start)
    {
        (NamedEntity, int)? found = null;
        var key = "";
        for (var at = start; at < words.Length; at++)
        {
            if (Skipped.Contains(words[at].ToLowerInvariant()))
            {
                if (at == start)
                    break;
                continue;
            }
            key = key.Length == 0 ? Plain(words[at]) : $"{key} {Plain(words[at])}";
            if (_names.TryGetValue(key, out var name) && (!NeedCapital.Contains(key) || char.IsUpper(words[at][0]) || IsWing(words, at)))
                found = (name, at - start + 1);
            if (!_beginnings.Contains(key))
                break;
        }
        return found;
    }

    // "On the left" and "the right wanted", but not "the right to vote".
    private static bool IsWing(string[] words, int at) =>
        words.AsSpan(Math.Max(0, at - 1)) is ["the" or "The", "left" or "right", .. var rest]
        && (rest is [] or ["." or "," or "and" or "was" or "were", ..] || rest[0].EndsWith("ed", StringComparison.Ordinal));

    private static bool IsTitle(string word) => Thesaurus.Of(SentenceToken.Stem(word)).Contains(Thesaurus.Key("head of"));

    private static string Key(string name) =>
        string.Join(
            ' ',
            WordScanner
                .Tokens(name.Replace("&", "and", StringComparison.Ordinal))
                .Where(w => !Skipped.Contains(w.ToLowerInvariant()))
                .Select(Plain)
        );

    /// <summary>Without capitals, a final "s" or "'s", and the difference between -ise and -ize.</summary>
    public static string Plain(string word)
    {
        var plain = word.ToLowerInvariant().Replace("iz", "is", StringComparison.Ordinal);
        return plain switch
        {
            [.. var owner, '\'', 's'] => owner,
            [.. { Length: > 2 } one, 's'] when one[^1] != 's' => one,
            _ => plain,
        };
    }
}
