namespace Apparat.Readers;

/// <summary>The law that seems to apply to a document.</summary>
/// <param name="Reason">Why, as a sentence.</param>
internal sealed record LawProposal(ShippedLaw Law, string Reason)
{
    /// <summary>The sentence of the document that says so.</summary>
    internal string Sentence { get; init; } = "";
}

/// <summary>The laws that come with Apparat, and which of them a document points to.</summary>
internal static class Laws
{
    private const int MostQuoted = 40;

    /// <summary>All of them, by short name.</summary>
    public static ImmutableArray<ShippedLaw> All => ShippedLaw.All;

    /// <summary>The law under which the sentences of a document, its title included, put the organisation; null if none or several.</summary>
    public static LawProposal? Propose(IEnumerable<string> sentences) => Propose([.. sentences.Select(ParsedText.Of)]);

    internal static LawProposal? Propose(List<ParsedText> sentences)
    {
        if (LegalFormPattern.Choose(sentences) is not var (id, sentence))
            return null;
        var quoted = sentence.Split(' ') is { Length: > MostQuoted } words ? $"{string.Join(' ', words[..MostQuoted])} …" : sentence;
        return new(ShippedLaw.Read(id), $"The document says: “{quoted.TrimEnd('.')}”.") { Sentence = sentence };
    }
}
