namespace Apparat.Reviewing;

/// <summary>The rules of a document on one page, as finished sentences.</summary>
public sealed record RulesSheet(string Title, SheetLine WhoIsWho, ImmutableArray<SheetSection> Sections)
{
    internal const string PleaseCheck = "please check";

    internal const string Confirmed = "confirmed";

    internal const string ReadByModel = "read by a language model";

    internal const string Key = "“Read” is Apparat's own reading. “Please check” is its best guess. “Confirmed” was checked by a person.";

    /// <summary>The sections without the lines that <see cref="NotFound"/> lists.</summary>
    internal IEnumerable<SheetSection> Found =>
        Sections
            .Select(section => section with { Lines = section.Lines.RemoveAll(line => line.UnfoundTopic is not null) })
            .Where(section => !section.Lines.IsEmpty);

    /// <summary>One line on all that no clause was found on; empty if there is nothing.</summary>
    internal string NotFound =>
        string.Join("; ", Sections.SelectMany(section => section.Lines).Select(line => line.UnfoundTopic).OfType<string>())
            is [_, ..] topics
            ? $"Apparat found no clause on: {topics}."
            : "";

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

    /// <summary>Whether its text only quotes the sentences, since they are no plain rule.</summary>
    public bool IsOnlyQuoted { get; init; }

    /// <summary>Its certainty as people see it. Programs know Apparat's own reading as "sure", which claims too much.</summary>
    internal string Label => Certainty == "sure" ? "read" : Certainty;

    /// <summary>Its topic, if all that it says is that Apparat found no clause on that.</summary>
    internal string? UnfoundTopic { get; init; }
}
