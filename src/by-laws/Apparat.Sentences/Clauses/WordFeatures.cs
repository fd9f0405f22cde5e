namespace Apparat.Sentences;

/// <summary>The signs of a sentence that need no parse. They depend on no other sentence than the one that it completes.</summary>
internal sealed class WordFeatures
{
    private const int MostWords = 120;
    private const int MostOfHeading = 10;

    private static readonly WordClass[] Nouns =
    [
        WordClass.Lesser,
        WordClass.Board | WordClass.Sitter,
        WordClass.Member,
        WordClass.Office,
        WordClass.Group,
        WordClass.Delegate | WordClass.Assembly,
        WordClass.Candidate,
        WordClass.Successor,
        WordClass.Applicant,
        WordClass.Meeting,
        WordClass.People,
        WordClass.Outsider,
        WordClass.Organisation,
        WordClass.Pronoun | WordClass.Self,
        WordClass.Anybody,
        WordClass.Seat,
        WordClass.Nobody,
    ];

    private readonly int _before;

    public WordFeatures(IReadOnlyList<SourceSentence> sentences, int index)
    {
        var text = LinkReader.TextOf(sentences, index);
        All = LinkTokenizer.Read(text);
        _before = All.Count(word => word.Start < text.Length - sentences[index].Text.Length);
        Heading = [.. sentences[index].Headings.TakeLast(2).SelectMany(line => ParsedText.Of(line).Tokens.Take(MostOfHeading))];
    }

    /// <summary>Its words, after those that it completes.</summary>
    public Token[] All { get; }

    public Token[] Heading { get; }

    public Features Describe()
    {
        var own = All.Skip(_before).Take(MostWords).Select(KeyOf).ToArray();
        var bones = BonesOf(All.Take(MostWords));
        return new Features()
            .Add("any sentence")
            .Add("length", [(uint)Math.Min(8, own.Length / 6)], 0.3)
            .Add("is an item", _before == 0 ? 0 : 0.3)
            .AddBag("word", own.ToHashSet(), 1.3)
            .AddBag("two words", Runs(own, 2), 1)
            .AddBag("lead-in", All.Take(_before).Select(KeyOf).ToHashSet(), 0.4)
            .Add("bone", bones.Distinct(), 0.25)
            .AddBag("bones", [.. Runs(bones, 2), .. Runs(bones, 3)], 1.2)
            .AddBag("bone with", Pairs(bones, bones), 0.8)
            .AddBag("heading", Heading.Select(KeyOf).ToHashSet(), 0.7)
            .AddBag("bone under", Pairs(bones, BonesOf(Heading)), 0.6);
    }

    /// <summary>A key for each run of so many keys.</summary>
    public static HashSet<uint> Runs(uint[] keys, int length)
    {
        var runs = new HashSet<uint>();
        for (var start = 0; start + length <= keys.Length; start++)
        {
            var run = (uint)length;
            foreach (var key in keys.AsSpan(start, length))
                run = Join(run, key);
            runs.Add(run);
        }
        return runs;
    }

    public static HashSet<uint> Pairs(uint[] some, uint[] others)
    {
        var pairs = new HashSet<uint>();
        foreach (var one in some.Distinct())
        foreach (var other in others)
            pairs.Add(Join(one, other));
        return pairs;
    }

    private static uint Join(uint first, uint second) => (uint.RotateLeft(first, 5) ^ second) * 2654435761;

    private static uint KeyOf(Token word) => Features.Key(word.Symbol);

    private static uint[] BonesOf(IEnumerable<Token> words) => [.. words.Select(BoneOf).Where(bone => bone != 0)];

    // What is left of a word in the skeleton of its sentence; 0 for most.
    private static uint BoneOf(Token word) =>
        LinkLexicon.VerbOf(word.Symbol) is { Act: >= VerbMeaning.Consist and var act } ? Features.Key("verb") + (uint)act
        : word.Symbol is "by" or "only" or "not" or "vote" ? KeyOf(word)
        : word.Number() is not null ? Features.Key("number")
        : Array.FindIndex(Nouns, word.Symbol.Is) is >= 0 and var kind ? Features.Key("noun") + (uint)kind
        : 0;
}
