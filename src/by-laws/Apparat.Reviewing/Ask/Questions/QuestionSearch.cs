namespace Apparat.Reviewing;

/// <summary>Finds the sentences that come closest to a question in words.</summary>
internal static class QuestionSearch
{
    private const double OfCited = 1.3;
    private const double OfLikeMeasure = 1.5;
    private const double ForAllTopics = 0.4;

    /// <summary>A score for each sentence, by its index; 1 for the closest.</summary>
    public static double[] Relevance(this RuleIndex rules, Inquiry inquiry)
    {
        // For a count, the fit of a figure takes the place of further signs.
        if (inquiry.Kind != InquiryKind.Other)
            return rules.Search.Scores(inquiry);
        var cited = AskedRows.For(inquiry, rules).SelectMany(row => rules.Of(row)).ToHashSet();
        return rules.Search.Scores(inquiry, sentence => (cited.Contains(sentence) ? OfCited : 1) * FitOf(sentence, inquiry));
    }

    /// <summary>The sentences that score at least so much in the search, the closest first.</summary>
    public static IEnumerable<RuleSentence> Closest(this RuleIndex rules, Inquiry inquiry, double least)
    {
        var scores = rules.Relevance(inquiry);
        return rules.All.Where(p => scores[p.Index] >= least).OrderByDescending(p => scores[p.Index]);
    }

    // A question that tells of an age or a sum is mostly decided by a sentence with one.
    private static double FitOf(RuleSentence sentence, Inquiry inquiry)
    {
        var hasLikeMeasure = inquiry.Measures.Count > 0 && sentence.Measures.Overlaps(inquiry.Measures);
        var shareOfTopics = inquiry.Topics.Count(sentence.Keys.Overlaps) / Math.Max(1.0, inquiry.Topics.Length);
        return (hasLikeMeasure ? OfLikeMeasure : 1) * (1 + (ForAllTopics * shareOfTopics));
    }
}
