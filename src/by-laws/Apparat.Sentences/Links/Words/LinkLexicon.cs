using System.Buffers;

namespace Apparat.Sentences;

/// <summary>The words that the reader of links knows.</summary>
internal static class LinkLexicon
{
    private static readonly Dictionary<string, WordClass> Classes = [];
    private static readonly Dictionary<string, LinkVerb> Verbs = [];

    // The words that each name stands for in a pattern.
    private static readonly Dictionary<string, List<string>> Lists = [];

    private static readonly SearchValues<string> Cues = SearchValues.Create(
        [.. LinesOf("link-cues.txt")],
        StringComparison.OrdinalIgnoreCase
    );

    static LinkLexicon()
    {
        foreach (var entry in EntriesOf("link-words.txt", ": "))
        {
            var (own, words) = (Enum.Parse<WordClass>(entry[0]), entry[1].Split(' '));
            AddToList(entry[0], words);
            foreach (var word in words)
                Classes[word] = ClassOf(word) | own;
        }

        foreach (var entry in EntriesOf("link-verbs.txt", ": "))
        {
            foreach (var forms in entry[1].Split(' '))
                Add(new(Enum.Parse<VerbMeaning>(entry[0]), forms), entry[0]);
        }
    }

    public static bool Is(this Token word, WordClass any) => word.Symbol.Is(any);

    public static bool Is(this string symbol, WordClass any) => (ClassOf(symbol) & any) != WordClass.None;

    /// <summary>The verb of which a word is any form, even the noun.</summary>
    public static LinkVerb? VerbOf(string symbol) => Verbs.GetValueOrDefault(symbol);

    /// <summary>Whether a word is any form of a verb that does something.</summary>
    public static bool Does(this Token word, VerbMeaning act) => VerbOf(word.Symbol)?.Act == act;

    /// <summary>A quick test that spares most sentences of whole by-laws.</summary>
    public static bool MayBearOnLinks(string text) => text.AsSpan().ContainsAny(Cues);

    public static TokenPattern Pattern(string name, string notation) =>
        new([new(name, "", notation)], word => char.IsUpper(word[0]) ? Lists[word] : [word]);

    /// <summary>The lines of a file of words, each cut in two at a mark.</summary>
    public static List<string[]> EntriesOf(string file, string mark) => LinesOf(file).ConvertAll(line => line.Split(mark, 2));

    private static List<string> LinesOf(string file) => [.. EmbeddedText.Entries(typeof(LinkLexicon), file)];

    private static WordClass ClassOf(string symbol) => Classes.TryGetValue(symbol, out var classes) ? classes : WordClass.None;

    private static void Add(LinkVerb verb, string act)
    {
        foreach (var ending in new[] { "", "ed", "ing", "ion" })
        {
            foreach (var form in verb.Forms(ending))
                Verbs.TryAdd(form, verb);
            foreach (var list in verb.Act >= VerbMeaning.Choose ? new[] { act, "Verb", "Link" } : [act, "Verb"])
                AddToList(ending.Length == 0 ? list : $"{list}-{ending}", verb.Forms(ending));
        }
    }

    private static void AddToList(string name, string[] words)
    {
        Lists.TryAdd(name, []);
        Lists[name].AddRange(words);
    }
}
