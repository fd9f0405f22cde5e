namespace Apparat.Readers;

/// <summary>Asks a language model for the rulebook of a document. Its reply cites sentences by number, so it can make up no quotation.</summary>
internal static class RulebookRequest
{
    /// <summary>Stands in the request and in the reply, so that no reply is taken for another document or version.</summary>
    public static string CodeOf(ImmutableArray<string> marks) =>
        PassageIndex.MarkOf(ImportedDocument.Digest(string.Concat(marks.Select(mark => SentenceHash.Parse(mark).Words))));

    public static string For(ImportedDocument document) => Fill(document, string.Join('\n', Number(document)).Trim());

    /// <summary>The request with the sentences apart, for an assistant that takes them page by page.</summary>
    public static (string Form, string[] Sentences) PartsFor(ImportedDocument document) =>
        (Fill(document, "(It is in sentences_quote.)"), [.. Number(document)]);

    private static string Fill(ImportedDocument document, string sentences)
    {
        // The document comes last, so that nothing in it is taken for a blank.
        return EmbeddedText
            .Of(typeof(RulebookRequest), "request.md")
            .Replace("{code}", CodeOf(new PassageIndex(document).Marks), StringComparison.Ordinal)
            .Replace("{sentences}", sentences, StringComparison.Ordinal);
    }

    private static IEnumerable<string> Number(ImportedDocument document)
    {
        var (lastHeading, lastNumber) = ("", "");
        foreach (var (index, sentence) in document.Sentences.Where(sentence => !sentence.Clause.IsNote).Index())
        {
            var heading = string.Join(" > ", sentence.Clause.Headings.Where(one => one != document.Document.Title));
            var above = heading != lastHeading && heading.Length > 0 ? $"\n{heading}\n" : "";
            var number = sentence.Number != lastNumber && sentence.Number.Length > 0 ? $"({sentence.Number}) " : "";
            yield return $"{above}[{index + 1}] {number}{sentence.Text}";
            (lastHeading, lastNumber) = (heading, sentence.Number);
        }
    }
}
