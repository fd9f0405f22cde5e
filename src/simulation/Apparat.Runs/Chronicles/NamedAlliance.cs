namespace Apparat.Runs;

/// <summary>What a story calls some leaders when they stand together against another, between two days.</summary>
internal sealed record NamedAlliance(string Name, PersonId[] Members, PersonId Target, DateOnly From, DateOnly Until);
