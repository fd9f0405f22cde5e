namespace Apparat.Linting.Reviews;

/// <summary>The rules of a document on one page, as finished sentences.</summary>
public sealed record RulesSheet(string Title, SheetLine WhoIsWho, ImmutableArray<SheetSection> Sections)
{
    internal const string PleaseCheck = "please check";

    internal const string Confirmed = "confirmed";

    internal const string ReadByModel = "read by a language model";

    internal const string Key =
        "“Sure” is Apparat's own reading, and is seldom wrong. “Please check” is its best guess. “Confirmed” was checked by a person.";

    /// <summary>Whether people may act on a name: who is who is sure or confirmed, or the name stands in a confirmed quotation.</summary>
    internal bool BearsOut(string name) =>
        WhoIsWho.Certainty != PleaseCheck
        || Sections
            .SelectMany(section => section.Lines)
            .Any(line => line.Certainty == Confirmed && line.Quotes.Any(quote => quote.Contains(name, StringComparison.OrdinalIgnoreCase)));
}

/// <summary>The answers on one subject.</summary>
public sealed record SheetSection(string Title, ImmutableArray<SheetLine> Lines);

/// <summary>One answer.</summary>
/// <param name="Id">The id of its question.</param>
/// <param name="Text">The answer as a sentence.</param>
/// <param name="Citation">Its clauses; empty if it has none.</param>
/// <param name="Certainty">"sure", "please check" or "confirmed".</param>
public sealed record SheetLine(string Id, string Text, string Citation, string Certainty)
{
    /// <summary>The document's own words.</summary>
    public ImmutableArray<string> Quotes { get; init; } = [];

    /// <summary>Whether the document has no such rule.</summary>
    public bool IsSilent { get; init; }
}
