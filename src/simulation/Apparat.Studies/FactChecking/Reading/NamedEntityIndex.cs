namespace Apparat.Studies;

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

/// <summary>Everything a record names, found by any of its names and despite a typing mistake.</summary>
internal sealed class NamedEntityIndex
{
    private const int ShortestMended = 5;
    private const int ShortestMendedWord = 7;
    private const int LongWord = 8;

    private static readonly HashSet<string> Skipped = WordScanner.Set("the of for - '");
    private static readonly HashSet<string> NeedCapital = WordScanner.Set("left right letter white red conquest");

    private readonly Dictionary<string, NamedEntity> _names = [];
    private readonly HashSet<string> _beginnings = [];
    private readonly Dictionary<string, HashSet<string>> _secondWords = [];
    private readonly HashSet<string> _known = [];
    private readonly HashSet<string> _people;
    private readonly Dictionary<char, List<string>> _spellings = [];

    public NamedEntityIndex(DatedRecord record, ClaimLanguage language, EssayReferenceFacts textbook)
    {
        var aliases = language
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
        foreach (var (alias, office) in language.LooseNames.Where(n => offices.Contains(n.Name)))
        {
            if (_names.GetValueOrDefault(Key(alias)) is { } name)
                _names[Key(alias)] = name with { LooseOffices = [.. name.LooseOffices, new(offices.IndexOf(office))] };
        }
        _people = [.. _names.Where(n => n.Value.Person is not null).SelectMany(n => n.Key.Split(' '))];
        Learn(_names.Keys.SelectMany(key => key.Split(' ')).Concat(Thesaurus.Words));
        _known.UnionWith(
            WordClasses
                .Fillers.Concat(WordClasses.Irregular)
                .Concat(WordClasses.Subordinators)
                .Concat(WordClasses.Prepositions)
                .Concat(WordClasses.Light)
                .Select(SentenceToken.Stem)
        );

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

    /// <summary>Takes words in lower case as rightly spelt.</summary>
    public void Learn(IEnumerable<string> words)
    {
        foreach (var word in words.Distinct().Where(w => w.Length >= ShortestMended))
        {
            _known.Add(SentenceToken.Stem(word));
            if (!_spellings.TryAdd(word[0], [word]))
                _spellings[word[0]].Add(word);
        }
    }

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

    /// <summary>The word as it was probably meant. Only in a name may a consonant be wrong: else it is too often another word.</summary>
    public string Mend(string word)
    {
        var plain = Plain(word);
        if (
            plain.Length < ShortestMended
            || !plain.All(char.IsLetter)
            || _known.Contains(SentenceToken.Stem(plain))
            || _known.Contains(SentenceToken.Stem(word))
        )
            return word;
        var isName = char.IsUpper(word[0]);
        if (plain.Length < (isName ? ShortestMended : ShortestMendedWord))
            return word;

        var near = (_spellings.GetValueOrDefault(plain[0]) ?? [])
            .Where(s => plain.Length >= ShortestMendedWord || _people.Contains(s))
            .Where(s => MayBeMisspelling(plain, s))
            .Order(StringComparer.Ordinal)
            .MinBy(s => Nearest.Edits(s, plain));
        return near is null ? word : (isName ? Writing.Capital(near) : near) + (word.EndsWith("'s", StringComparison.Ordinal) ? "'s" : "");
    }

    private bool MayBeMisspelling(string typed, string known)
    {
        var hasSameShape = Math.Abs(known.Length - typed.Length) <= 1 && (known[1] == typed[1] || known[^1] == typed[^1]);
        return hasSameShape && Nearest.Edits(known, typed) <= MostSlips(typed, known);
    }

    // A word that sounds the same may have a slip, and a long one two. Another sound is allowed only in a name, or where a long word
    // gains or loses a letter.
    private int MostSlips(string typed, string known)
    {
        var isLong = typed.Length >= LongWord;
        if (Sound(known) == Sound(typed))
            return isLong ? 2 : 1;
        return _people.Contains(known) || (isLong && known.Length != typed.Length) ? 1 : 0;
    }

    // The consonants, each once: "speach" and "critisised" sound like "speech" and "criticised".
    private static string Sound(string word) =>
        string.Concat(
            word.Replace('c', 's')
                .Where((letter, at) => !"aeiouy".Contains(letter, StringComparison.Ordinal) && (at == 0 || word[at - 1] != word[at]))
        );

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
