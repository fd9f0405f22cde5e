using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>The last line of the steps: the other clauses on the decision, and those that hold for any vote of that body.</summary>
internal static partial class FurtherReadingStep
{
    private static readonly string[] Nouns = ["clause", "the section", "Article"];

    /// <summary>A clause with so many parts to read is named whole.</summary>
    private const int ManyParts = 3;

    [GeneratedRegex(@"(?<=\S)\(\w{1,4}\)(?=”?$)|(?<=\d\.\d+)\.\d+$|, paragraph \d+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LastPart { get; }

    /// <summary>Names those of some sentences that no step cites.</summary>
    public static ProcedureStep Of(RuleIndex rules, List<ProcedureStep> steps, ImmutableArray<FurtherReading> groups)
    {
        var cited = rules.Of(steps.SelectMany(step => step.Clauses)).ToList();
        var all = groups
            .SelectMany(group => rules.Of(group.Sources).OrderBy(p => p.Index), (group, sentence) => (group.Subject, Sentence: sentence))
            .ExceptBy(cited, one => one.Sentence)
            .Where(one => !one.Sentence.Sentence.Clause.Headings.Any(IsContents))
            .ToList();
        var citer = new RuleCiter(rules);
        var named = cited.Concat(all.Select(one => one.Sentence)).Select(citer.CiteBriefly).ToHashSet();
        var parts = named.ToLookup(WholeOf);
        named.UnionWith(parts.Where(whole => whole.Count() >= ManyParts).Select(whole => whole.Key));
        var lists = all.ExceptBy(cited.Select(citer.Cite), one => citer.Cite(one.Sentence))
            .Select(one => (one.Subject, Place: citer.CiteBriefly(one.Sentence)))
            .Select(one => parts[WholeOf(one.Place)].Count() >= ManyParts ? (one.Subject, Place: WholeOf(one.Place)) : one)
            .DistinctBy(one => one.Place)
            .Where(one => !named.Any(whole => one.Place.StartsWith($"{whole.TrimEnd('”')}(", StringComparison.Ordinal)))
            .GroupBy(one => one.Subject, one => one.Place, (subject, places) => $"on {subject}, {Join([.. places])}")
            .ToList();
        return new(
            StepTiming.Reading,
            $"Read those clauses whole{(lists.Count == 0 ? "" : $", and also: {string.Join("; ", lists)}")}.",
            [.. all.Select(one => one.Sentence).OrderBy(p => p.Index).Select(p => p.Excerpt)]
        );
    }

    private static string WholeOf(string place) => LastPart.Replace(place, "");

    // "Clauses 2, 5 and the sections “Dues” and “Proxies”".
    private static string Join(List<string> places) =>
        Writing.List(
            from place in places
            group place by Array.Find(Nouns, noun =>
                place.StartsWith($"{noun} ", StringComparison.Ordinal) && !place.Contains(", ", StringComparison.Ordinal)
            ) into same
            from one in same.Index()
            select same.Key is not { } noun || same.Count() == 1
                ? one.Item
                : $"{(one.Index == 0 ? $"{noun}s " : "")}{one.Item[(noun.Length + 1)..]}"
        );

    private static bool IsContents(string heading) => heading.EndsWith("contents", StringComparison.OrdinalIgnoreCase);
}
