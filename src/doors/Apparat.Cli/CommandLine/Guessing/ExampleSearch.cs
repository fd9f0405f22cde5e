using System.Text.RegularExpressions;

namespace Apparat.Cli;

/// <summary>Finds examples by their title or their people.</summary>
internal static partial class ExampleSearch
{
    [GeneratedRegex(@"[\p{L}\p{N}]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Word { get; }

    /// <summary>
    /// The examples that fit some words best. A name counts most, then a contender, then the title, then any other person: so a leader leads to
    /// their own story, and not to one whose title mentions their death.
    /// </summary>
    public static List<ShippedExample> Find(string typed, IReadOnlyList<ShippedExample> examples)
    {
        var words = WordsOf(typed);
        if (words.Length == 0)
            return [];
        var peopled = examples.Where(example => example.Kind.IsScenario && words.Any(example.Mentions));
        IEnumerable<ShippedExample>[] tries =
        [
            examples.Where(example => example.Name == typed || WordsOf(Path.GetFileName(example.Name)).SequenceEqual(words)),
            MostNamed(words, peopled.Where(example => example.Kind == InputKind.Question)),
            examples.Where(example => !words.Except(WordsOf($"{example.Name} {example.Title}")).Any()),
            peopled.Where(example => example.Scenario.Cast.People.Any(person => TimesNamed(person.Name, words) > 0)),
        ];
        return tries.Select(found => found.ToList()).FirstOrDefault(found => found.Count > 0) ?? [];
    }

    /// <summary>Whether some words do nothing but name an example.</summary>
    public static bool OnlyName(string[] typed, ShippedExample example)
    {
        return example.Kind.IsScenario
            ? AreAmong(example.Contenders) || AreAmong(example.Scenario.Cast.People.Select(person => person.Name))
            : AreAmong([]);

        bool AreAmong(IEnumerable<string> people) =>
            !typed.SelectMany(WordsOf).Except(people.Append(example.Name).Append(example.Title).SelectMany(WordsOf)).Any();
    }

    /// <summary>The scenarios whose contenders a text names most often; none if it names no contender.</summary>
    public static IEnumerable<ShippedExample> MostNamed(string[] words, IEnumerable<ShippedExample> scenarios) =>
        scenarios
            .GroupBy(scenario => TimesNamed(scenario, words))
            .Where(equal => equal.Key > 0)
            .OrderByDescending(equal => equal.Key)
            .Take(1)
            .SelectMany(equal => equal);

    public static int TimesNamed(ShippedExample scenario, string[] words) => scenario.Contenders.Sum(name => TimesNamed(name, words));

    public static int TimesNamed(string person, string[] words) => words.AsSpan().Count(WordsOf(person));

    public static string[] WordsOf(string text) => [.. Word.Matches(text).Select(word => word.Value.ToLowerInvariant())];
}
