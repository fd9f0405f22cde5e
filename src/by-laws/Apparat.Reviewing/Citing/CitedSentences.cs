namespace Apparat.Reviewing;

/// <summary>Leads from the readers' sentences and topics to those of a review.</summary>
internal static class CitedSentences
{
    public static QuotedClause AsQuoted(this Passage passage) =>
        new(passage.Id, Writing.Capital(passage.Citation), passage.Quote, IsVerbatim: true);

    /// <summary>Whether some sentences and their lead-ins together speak of a topic.</summary>
    public static bool IsIn(this ByLawTopic topic, params IEnumerable<CitedSentence> sentences) =>
        topic.IsIn(sentences.SelectMany(sentence => new[] { sentence.LeadIn, sentence.Text }));
}
