using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Apparat.Sentences;

/// <summary>A phrase that was found.</summary>
/// <param name="Entry">The entry that has it.</param>
/// <param name="Start">The place of its first word.</param>
/// <param name="End">The place after its last word.</param>
/// <param name="Skipped">How many words its gaps took.</param>
/// <param name="Order">Its place in the file.</param>
/// <param name="Points">The number after the name of the entry, which only clues have.</param>
internal sealed record FoundPhrase<T>(T Entry, int Start, int End, int Skipped, int Order, double Points);

/// <summary>The lists in <c>Phrases</c>. The build makes an enum of the entries of each.</summary>
internal static class PhraseList
{
    private static readonly ConcurrentDictionary<string, HashSet<string>> Stemmed = new();

    /// <summary>What questions and clauses are about.</summary>
    public static PhraseList<Subject> Subjects => field ??= new("thesaurus.txt", Subject.Find);

    /// <summary>How questions and clauses are built.</summary>
    public static PhraseList<Cue> Cues => field ??= new("cues.txt", Cue.Find);

    /// <summary>What speaks for a reading of a question.</summary>
    public static PhraseList<Clue> Clues => field ??= new("clues.txt", Clue.Find, Cues.NamedWords);

    /// <summary>What a question on the seats of a body asks.</summary>
    public static PhraseList<SeatPhrase> Seats => field ??= new("seats.txt", SeatPhrase.Find);

    /// <summary>What a valid vote needs.</summary>
    public static PhraseList<StepPhrase> Steps => field ??= new("steps.txt", StepPhrase.Find);

    /// <summary>What matters to the count of a meeting.</summary>
    public static PhraseList<MeetingPhrase> Meetings => field ??= new("meetings.txt", MeetingPhrase.Find, Cues.NamedWords);

    /// <summary>What matters to a motion.</summary>
    public static PhraseList<MotionPhrase> Motions => field ??= new("motions.txt", MotionPhrase.Find);

    /// <summary>The matters that may disprove a finding.</summary>
    public static PhraseList<TopicPhrase> Topics => field ??= new("topics.txt", TopicPhrase.Find);

    /// <summary>A word of a phrase as a text would have it. Most stand in many phrases, so each is cut once.</summary>
    public static HashSet<string> StemsOf(string word) =>
        Stemmed.GetOrAdd(word, own => [.. StemTokenizer.Read(own).Select(stem => stem.Symbol)]);
}

/// <summary>
/// Named lists of <see cref="TokenPattern"/>s that run over stems. A word stands for all its forms, a name in capitals for the words of an
/// earlier entry, and <c>@</c> for the figure that is being read. Where an "idiom" starts, no other phrase does.
/// </summary>
/// <typeparam name="T">The entries of its file.</typeparam>
internal sealed class PhraseList<T>
    where T : struct, Enum
{
    private readonly Dictionary<T, HashSet<string>> _words = [];
    private readonly HashSet<T> _marked = [];
    private readonly T _idiom;
    private readonly Dictionary<string, List<Phrase>> _byFirstWord = [];

    public PhraseList(string file, Func<string, T?> entryNamed, Dictionary<string, HashSet<string>>? sharedLists = null)
    {
        NamedWords = new(sharedLists ?? []);
        _idiom = entryNamed("idiom").GetValueOrDefault();
        var order = 0;
        foreach (var line in EmbeddedText.Entries(typeof(PhraseList), file))
        {
            var parts = line.Split(": ", 2);
            var name = parts[0].TrimEnd('!');
            var entry = entryNamed(name.Split(' ')[0])!.Value;
            var points = name.Split(' ') is [_, var number] ? double.Parse(number, CultureInfo.InvariantCulture) : 0;
            if (name != parts[0])
                _marked.Add(entry);
            foreach (var (side, texts) in parts[1].Split(" / ").Index())
            foreach (var text in texts.Split(", "))
            {
                var phrase = new Phrase(entry, points, order++, IsEveryday: side > 0, new([new(name, "", text)], Spell));
                var firstWords = FirstWordsOf(text, phrase.Pattern);
                NamedWords.TryAdd(name, firstWords);
                foreach (var word in firstWords)
                    (CollectionsMarshal.GetValueRefOrAddDefault(_byFirstWord, word, out _) ??= []).Add(phrase);
            }
            _words.TryAdd(entry, NamedWords[name]);
        }
    }

    /// <summary>What each name in capitals stands for. Another list may share them.</summary>
    public Dictionary<string, HashSet<string>> NamedWords { get; }

    public IEnumerable<TokenPattern> Patterns => _byFirstWord.Values.SelectMany(phrases => phrases, (_, phrase) => phrase.Pattern);

    public bool IsMarked(T entry) => _marked.Contains(entry);

    public bool Lists(T entry, string stem) => _words[entry].Contains(stem);

    /// <summary>The phrases in a text: those that skip the fewest words first, then in the order of the file.</summary>
    public IEnumerable<FoundPhrase<T>> In(string[] stems, bool everyday = true) =>
        Scan(stems, everyday).OrderBy(found => (found.Skipped, found.Order));

    public HashSet<T> NamesIn(string[] stems, bool everyday = true) => EntriesOf(In(stems, everyday).Where(found => !IsIdiom(found)));

    /// <summary>The place of the first phrase of an entry in a text; null if it has none.</summary>
    public int? StartOf(T entry, string[] stems) => In(stems).Where(found => IsOf(entry, found)).Min(found => (int?)found.Start);

    /// <summary>The words of each phrase of an entry in a text.</summary>
    public IEnumerable<string[]> Words(T entry, string[] stems) =>
        In(stems).Where(found => IsOf(entry, found)).Select(found => stems[found.Start..found.End]);

    /// <summary>The phrases that have the stem at a place as their <c>@</c>. Of "two (2)" both are that figure.</summary>
    public IEnumerable<FoundPhrase<T>> Around(string[] stems, int at)
    {
        var start = at > 0 && stems[at - 1] == stems[at] ? at - 1 : at;
        string[] before = stems[Math.Max(0, start - TokenPattern.WordsOfSentence)..start];
        return In([.. before, "@", .. stems.Skip(at + 1).Take(TokenPattern.WordsOfSentence)])
            .Where(found => found.Start <= before.Length && before.Length < found.End);
    }

    public HashSet<T> NamesAround(string[] stems, int at) => EntriesOf(Around(stems, at));

    private static HashSet<T> EntriesOf(IEnumerable<FoundPhrase<T>> phrases)
    {
        var entries = new HashSet<T>();
        foreach (var found in phrases)
            entries.Add(found.Entry);
        return entries;
    }

    private static bool IsOf(T entry, FoundPhrase<T> found) => EqualityComparer<T>.Default.Equals(found.Entry, entry);

    private bool IsIdiom(FoundPhrase<T> found) => IsOf(_idiom, found);

    // Every list passes over every word of a document, so a word that starts no phrase costs one look-up.
    private List<FoundPhrase<T>> Scan(string[] stems, bool everyday)
    {
        var (words, found) = (Token.From(stems), new List<FoundPhrase<T>>());
        for (var start = 0; start < stems.Length; start++)
        {
            var earlier = found.Count;
            Try(stems[start], start);
            if (StemTokenizer.Number(stems[start]) is not null)
                Try("#", start);
            if (found.Count > earlier + 1 && found[earlier..].FindAll(IsIdiom) is [_, ..] idioms)
            {
                found.RemoveRange(earlier, found.Count - earlier);
                found.AddRange(idioms);
            }
        }
        return found;

        void Try(string firstWord, int start)
        {
            foreach (var phrase in CollectionsMarshal.AsSpan(_byFirstWord.GetValueOrDefault(firstWord)))
            {
                if ((everyday || !phrase.IsEveryday) && phrase.Pattern.At(words, start) is { } match)
                    found.Add(new(phrase.Entry, start, match.End, match.End - start - match.Words.Length, phrase.Order, phrase.Points));
            }
        }
    }

    // Most phrases start with a plain word, and need no parsing until a text has that word.
    private static HashSet<string> FirstWordsOf(string text, TokenPattern pattern)
    {
        var head = text.Split(' ', 2)[0];
        var isPlain = head.All(char.IsAsciiLetterLower) && !text.Contains(" | ", StringComparison.Ordinal);
        return isPlain ? PhraseList.StemsOf(head) : pattern.First!;
    }

    private IEnumerable<string> Spell(string word) =>
        char.IsUpper(word[0]) ? NamedWords[word.ToLowerInvariant()]
        : char.IsLetter(word[0]) ? PhraseList.StemsOf(word)
        : [word];

    private sealed record Phrase(T Entry, double Points, int Order, bool IsEveryday, TokenPattern Pattern);
}
