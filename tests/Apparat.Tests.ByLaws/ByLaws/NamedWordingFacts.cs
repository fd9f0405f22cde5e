using System.Reflection;
using System.Runtime.CompilerServices;

namespace Apparat.Tests.ByLaws;

/// <summary>Every wording of the sentence reader has a name of its own, and an example in which the whole reader finds it.</summary>
public sealed class NamedWordingFacts
{
    private const int LongestLine = 140;
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly string[] Folders = ["Bodies", "Frames", "Statements", "Words"];

    private static readonly HashSet<string> TypesInTheFolders =
    [
        .. from line in Sources.SelectMany(File.ReadLines)
        where line.StartsWith("internal ", StringComparison.Ordinal)
        select line.Split(' ', '(', '<', ';').Skip(1).First(word => word is [>= 'A' and <= 'Z', ..]),
    ];

    // The families of verbs each fill their own words into the same constructions.
    private static readonly (string Name, string Example)[] All =
    [
        .. Held().Concat(Within(new VerbFamily("see", "seen", "sight", "it"))).Select(w => (w.Name, w.Example)),
    ];

    public static TheoryData<string, string> Examples => [.. All];

    private static IEnumerable<string> Sources =>
        Folders.SelectMany(folder =>
            Directory.EnumerateFiles(Path.Combine(Golden.Root, "src", "by-laws", "Apparat.Sentences", folder), "*.cs")
        );

    [Theory]
    [MemberData(nameof(Examples))]
    public void The_reader_finds_a_wording_in_its_example(string name, string example) =>
        Assert.Contains(name, Trace(example).SelectMany(sentence => sentence).Select(found => found.Name));

    [Fact]
    public void A_pattern_outside_the_frames_finds_its_example() =>
        Assert.All(
            from type in typeof(ByLawReader).Assembly.GetTypes().Concat(typeof(ByLawTopic).Assembly.GetTypes())
            where !type.ContainsGenericParameters && !IsInTheFolders(type)
            from field in type.GetFields(Any | BindingFlags.Static)
            where field.FieldType == typeof(TokenPattern)
            from wording in Within(field.GetValue(null))
            where wording.Example.Length > 0
            select wording,
            wording => Assert.True(new TokenPattern([wording]).IsIn(Tokenizer.Read(wording.Example)), wording.Name)
        );

    [Fact]
    public void No_two_wordings_have_the_same_name() => Assert.Distinct(All.Select(w => w.Name));

    [Fact]
    public void A_name_is_a_topic_and_a_few_words() => Assert.All(All, w => Assert.Matches("^[a-z-]+/[a-z-]+$", w.Name));

    [Fact]
    public void These_tests_see_every_wording_of_the_source()
    {
        var written = Sources
            .SelectMany(file => File.ReadAllText(file).Split('"'))
            .Where(text => text.Split('/') is [[_, ..], [_, ..]] && text.All(c => c is (>= 'a' and <= 'z') or '-' or '/'));

        Assert.Equal(written.Order(StringComparer.Ordinal), All.Select(w => w.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void No_line_of_code_is_too_long_to_read() =>
        Assert.DoesNotContain(Sources.SelectMany(File.ReadLines), line =>
            line.Length > LongestLine && !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
        );

    [Fact]
    public void A_list_item_is_traced_with_its_lead_in_and_apart_from_the_other_items()
    {
        var found = Trace("The Board may:\nexpel a member for cause\nbuy a boat");

        Assert.Contains(new FoundWording("qualifier/for-cause", "for cause"), found[1]);
        Assert.Contains(new FoundWording("statement/subject", "The Board"), found[1]);
        Assert.DoesNotContain(found[0].Concat(found[2]), wording => wording.Name == "qualifier/for-cause");
    }

    private static bool IsInTheFolders(Type type) =>
        type.DeclaringType is { } outer ? IsInTheFolders(outer) : TypesInTheFolders.Contains(type.Name);

    // The sentences about a club come after the example, so that its bodies are known.
    private static IEnumerable<FoundWording>[] Trace(string example)
    {
        var sentences = new List<SourceSentence>();
        int? leadIn = null;
        foreach (var line in example.Split('\n'))
        {
            sentences.Add(new(line, ["Rules"], leadIn));
            leadIn = line.EndsWith(':') ? sentences.Count - 1 : leadIn;
        }
        var found = ByLawReader.Trace(
            [.. sentences, .. WordingFacts.Club.Select(text => new SourceSentence(text, ["General"]))],
            TestContext.Current.CancellationToken
        );
        return [.. sentences.Select((_, index) => found[index])];
    }

    private static IEnumerable<PatternWording> Held() =>
        from type in typeof(ByLawReader).Assembly.GetTypes()
        where IsInTheFolders(type) && !type.ContainsGenericParameters
        from field in type.GetFields(Any | BindingFlags.Static)
        where field.FieldType != typeof(VerbFamily)
        from wording in Within(field.GetValue(null))
        select wording;

    private static IEnumerable<PatternWording> Within(object? value) =>
        value switch
        {
            PatternWording wording => [wording],
            Array array => array.Cast<object?>().SelectMany(Within),
            TokenPattern or VerbFamily or VerbConstructionWordings or ITuple => value
                .GetType()
                .GetFields(Any | BindingFlags.Instance)
                .SelectMany(field => Within(field.GetValue(value))),
            _ => [],
        };
}
