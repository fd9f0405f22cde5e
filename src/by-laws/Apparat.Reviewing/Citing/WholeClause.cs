namespace Apparat.Reviewing;

/// <summary>Finds all the sentences of a clause, for those who must read it whole.</summary>
internal static class WholeClause
{
    // A document that was cut badly can have hundreds of sentences in one paragraph, or under one number.
    private const int ReachInParagraph = 40;
    private const int ReachUnderNumber = 20;

    // A section under a bare heading can run for pages. Of a longer one, only the neighbours count.
    private const int LongestSection = 10;
    private const int Neighbours = 3;

    /// <summary>The sentences of its paragraph, and those that are cited alike or are items of it.</summary>
    public static IEnumerable<RuleSentence> Of(RuleSentence own, RuleIndex rules)
    {
        var around = rules.Around(own, ReachInParagraph).ToList();
        var reach =
            !own.HasCitation ? 0
            : own.Sentence.Number.Length > 0 || around.Count <= LongestSection ? ReachUnderNumber
            : Neighbours;
        return around.Where(other =>
            ReferenceEquals(other.Sentence.Clause, own.Sentence.Clause)
            || IsItemOf(own, other)
            || (Math.Abs(other.Index - own.Index) <= reach && RuleIndex.AreOneClause(other, own) && !IsNamesake(own, other))
        );
    }

    /// <summary>The whole clauses of some sentences, and then the clauses that those cite.</summary>
    public static List<RuleSentence> WithCited(IEnumerable<RuleSentence> sentences, RuleIndex rules)
    {
        var own = sentences.SelectMany(sentence => Of(sentence, rules)).Distinct().ToList();
        var cited = own.SelectMany(sentence => CrossReferences.From(sentence, rules));
        return [.. own.Union(cited.Where(sentence => !sentence.IsFragment))];
    }

    /// <summary>Some sentences in one quotation, which is cited as one of them is.</summary>
    public static Excerpt Quote(RuleSentence cited, IEnumerable<RuleSentence> sentences)
    {
        var paragraphs = sentences.GroupBy(one => one.Sentence.Clause, one => one.Sentence.Text, ReferenceEqualityComparer.Instance);
        return cited.Excerpt with { Quote = string.Join(" … ", paragraphs.Select(texts => string.Join(' ', texts))) };
    }

    private static bool IsItemOf(RuleSentence own, RuleSentence other) =>
        other.Sentence.Number.StartsWith($"{own.Sentence.Number}(", StringComparison.Ordinal)
        && other.Sentence.Clause.Division?.Path.Contains(own.Sentence.Clause.Division) == true;

    // Where lists start again under one heading, several items have the same number.
    private static bool IsNamesake(RuleSentence own, RuleSentence other) =>
        own.Sentence.Number == other.Sentence.Number && own.Sentence.Clause.Division != other.Sentence.Clause.Division;
}
