namespace Apparat.Readers;

/// <summary>An answer with the document's words that give it.</summary>
internal sealed record SavedAnswer(string Answer, ImmutableArray<string> Quotes)
{
    public const string Yes = "yes";
    public const string No = "no";

    /// <summary>Stands before the name of a saved row whose answer the user took back. That row does not count.</summary>
    public const string Withdrawn = "withdrawn ";

    /// <summary>For a verdict, the question of the page that was put; null if it was the weak point itself.</summary>
    public string? Asked { get; init; }

    /// <summary>Marks of the sentences of its clause. Null if it has none, or was written by hand.</summary>
    public ImmutableArray<string>? Seen { get; init; }

    /// <summary>Marks of all sentences that the document had. Null if its entry names no version, as one written by hand.</summary>
    public ImmutableArray<string>? Sentences { get; init; }

    /// <summary>Marks of the sentences of a later version, if a person has said that it still holds for that.</summary>
    public ImmutableArray<string>? HoldsFor { get; init; }
}
