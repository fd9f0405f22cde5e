namespace Apparat.Readers;

/// <summary>A sentence of the document, as the page cites and quotes it.</summary>
/// <param name="Key">Made from its words, so that it stays the same when the sentence is moved.</param>
/// <param name="Id">The id of its clause in the scenario.</param>
/// <param name="Citation">"clause 4.2", or else its heading or first words.</param>
/// <param name="Quote">Its exact words. A list item follows its lead-in, and a lead-in its items, joined by " … ".</param>
internal sealed record Passage(string Key, string Id, string Citation, string Quote)
{
    /// <summary>Those words with the rest of their clause, as far as that stays short.</summary>
    public string InContext { get; init; } = Quote;

    /// <inheritdoc cref="Excerpt.Heading"/>
    public string Heading { get; init; } = "";

    /// <summary>Its words as the readers take them.</summary>
    public ParsedText Words
    {
        get => field ??= ParsedText.Of(Quote);
        init;
    }

    public Token[] Tokens => Words.Tokens;

    /// <summary>The sentence that a row cites, where its document is not at hand.</summary>
    public static Passage Of(Excerpt cited) => new("", cited.Id, cited.Citation, cited.Quote) { Heading = cited.Heading };

    /// <summary>As a row cites it.</summary>
    public Excerpt Excerpt => new(Id, Citation, Quote) { Heading = Heading };

    /// <summary>Two passages are the same if they are the same words of the same sentence.</summary>
    public bool Equals(Passage? other) => (Key, Id, Quote) == (other?.Key, other?.Id, other?.Quote);

    public override int GetHashCode() => HashCode.Combine(Key, Id);
}
