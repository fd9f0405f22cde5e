namespace Apparat.History;

/// <summary>What questions and essays need of a case, as plain data.</summary>
/// <param name="Name">The scenario's title.</param>
/// <param name="Period">Its years.</param>
/// <param name="Holder">The person whom it is about; null if it has no question.</param>
/// <param name="Sources">Its bibliography.</param>
/// <param name="Record">Its seats, acts, votes and events.</param>
/// <param name="Textbook">Its facts, wordings, causes and topics.</param>
/// <param name="OtherNames">What else people call the things of the record.</param>
/// <param name="LooseNames">Names that mean an office only in loose speech.</param>
internal sealed record CaseTables(
    string Name,
    Stretch Period,
    string? Holder,
    ImmutableArray<Source> Sources,
    DatedRecord Record,
    EssayReferenceFacts Textbook,
    ImmutableArray<(string Alias, string Name)> OtherNames,
    ImmutableArray<(string Alias, string Name)> LooseNames
)
{
    public static CaseTables Of(CaseOutline outline, ClaimsResult read) =>
        new(
            outline.Name,
            outline.Period,
            outline.Holder,
            outline.Sources,
            read.Record,
            read.Textbook,
            read.Language.OtherNames,
            read.Language.LooseNames
        );
}
