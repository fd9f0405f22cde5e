namespace Apparat.Files;

/// <summary>Readers keep their parse of a sentence with its string. Two versions that share their strings are thus parsed once.</summary>
internal static class UnchangedSentences
{
    /// <summary>The new version, in which each unchanged sentence has the very string of the old one. No two get the same.</summary>
    public static Document Share(Document old, Document now)
    {
        var known = old.Sentences.ToLookup(sentence => sentence.Text, sentence => sentence.Text);
        var texts = new Dictionary<string, string>(ReferenceEqualityComparer.Instance);
        foreach (var (own, shared) in now.Sentences.GroupBy(sentence => sentence.Text).SelectMany(copies => copies.Zip(known[copies.Key])))
            texts[own.Text] = shared;
        return now with { Clauses = [.. now.Clauses.Select(clause => clause with { Sentences = [.. clause.Sentences.Select(Shared)] })] };

        DocumentSentence Shared(DocumentSentence sentence) =>
            sentence with
            {
                Text = texts.GetValueOrDefault(sentence.Text, sentence.Text),
                LeadIn = sentence.LeadIn is { } leadIn ? Shared(leadIn) : null,
            };
    }
}
