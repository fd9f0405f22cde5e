namespace Apparat.Reviewing;

/// <summary>A sentence with its paragraph and its section, and with what it settles.</summary>
internal sealed record PlannedSentence(DocumentSentence Sentence, SectionLine Line, DocumentSection Section, HashSet<Matter> Matters)
{
    public string Id => Sentence.Id;

    public string Text => Sentence.Text;

    /// <summary>The number and the heading of its paragraph, if it begins one.</summary>
    public string Label => Id == Line.Clause.Sentences[0].Id ? Line.Label : "";

    /// <summary>The sentence that opens the list in which its paragraph is an item; mostly null.</summary>
    public DocumentSentence? LeadIn => Line.Clause.Sentences[0].LeadIn;

    /// <summary>Whether other sentences could take its place. They cannot open a list, or complete the words that open one.</summary>
    public bool StandsAlone => LeadIn is null && !Text.EndsWith(':');
}
