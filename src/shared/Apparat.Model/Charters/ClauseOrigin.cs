namespace Apparat.Model;

/// <summary>Where the words of a clause stand in their document, and how they were read. Reports cite it; it changes no result.</summary>
public sealed record ClauseOrigin
{
    /// <summary>The origin of a clause that says nothing of its document.</summary>
    public static ClauseOrigin None { get; } = new();

    /// <summary>Its number as the document prints it; empty if it has none, and null if it is the id of the clause.</summary>
    public string? Number { get; init; }

    /// <summary>The nearest heading above it.</summary>
    public string Heading { get; init; } = "";

    /// <summary>Whether its words come from text recognition, which can misread a number.</summary>
    public bool IsRecognised { get; init; }

    /// <summary>For a list item, the id of the clause that opens the list.</summary>
    public string? LeadIn { get; init; }

    /// <summary>The phrases that its meaning does not carry.</summary>
    public ImmutableArray<string> LeftOut { get; init; } = [];

    /// <summary>The id of the clause whose rule it adds to.</summary>
    public string? AddsTo { get; init; }

    /// <summary>The names of the bodies whose seats, term or calendar it gives.</summary>
    public ImmutableArray<string> Describes { get; init; } = [];
}
