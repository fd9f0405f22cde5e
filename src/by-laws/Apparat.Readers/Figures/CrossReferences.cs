using System.Text.RegularExpressions;

namespace Apparat.Readers;

/// <summary>Follows words such as "in accordance with clauses 17 and 18".</summary>
internal static partial class CrossReferences
{
    private const int MostSentences = 12;

    [GeneratedRegex(@"^((,|,? and|,? or| to) (?<numeral>\d+(\.\d+)*)\b)*", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex RestOfList { get; }

    /// <summary>The first sentences of each part that a sentence names. Of several parts with one number, the nearest is meant.</summary>
    public static IEnumerable<RuleSentence> From(RuleSentence sentence, RuleIndex rules)
    {
        var text = sentence.Sentence.Text;
        var parts = rules.All.OrderBy(p => Math.Abs(p.Index - sentence.Index)).SelectMany(PartsOf).Distinct();
        return from reference in CitedNumber.In(text, "")
            where reference.Target != ReferencedDocument.AnotherDocument || !sentence.Says.Contains(StepPhrase.Statute)
            let rest = RestOfList.Match(text[(text.IndexOf(reference.Text, StringComparison.Ordinal) + reference.Text.Length)..])
            from numerals in rest.Groups["numeral"].Captures.Select(more => more.Value.Split('.')).Prepend(reference.Numerals)
            from part in parts
                .Where(part =>
                    NumeralsOf(part).AsSpan().EndsWith(numerals) && (numerals.Length > 1 || part.Word == reference.Word || part.Word == "")
                )
                .Take(1)
            from referred in rules.All.Where(p => PartsOf(p).Contains(part)).Take(MostSentences)
            select referred;
    }

    private static IEnumerable<NumberedDivision> PartsOf(RuleSentence sentence) => sentence.Sentence.Clause.Division?.Path ?? [];

    // Outermost first: IV, 3, a.
    private static string[] NumeralsOf(NumberedDivision part) =>
        [.. part.IsDotted || part.Parent is null ? [] : NumeralsOf(part.Parent), .. ClauseNumerals.Split(part.Numeral)];
}
