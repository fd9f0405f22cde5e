namespace Apparat.History;

/// <summary>What the check of an essay takes from a scenario and its votes, beyond the record.</summary>
/// <param name="Causes">One for each cause of the record, in the same order.</param>
/// <param name="Defeats">The stages of the struggle.</param>
internal sealed record EssayMaterial(ImmutableArray<CauseMaterial> Causes, ImmutableArray<RecordedDefeatOfRivals> Defeats)
{
    /// <param name="recountOf">Gives the recount's figure for a cause, in words, or null.</param>
    public static EssayMaterial Of(Scenario scenario, CaseTables tables, Func<StandardExplanation, string?> recountOf) =>
        new(
            [
                .. from cause in tables.Textbook.Causes
                let card = scenario.Cards.FirstOrDefault(one => one.IsCalled(cause.Name))
                select new CauseMaterial(card is null ? null : scenario.Cards.IndexOf(card), card?.Evidence ?? [], recountOf(cause)),
            ],
            [.. RecordedDefeatOfRivals.All(scenario, tables.Record)]
        );
}

/// <summary>What a pupil can use to argue a cause.</summary>
/// <param name="Card">The place of its card on the page with the answer; null if the scenario has none.</param>
/// <param name="Evidence">The facts on that card.</param>
/// <param name="Recount">The recount's figure, in words.</param>
internal sealed record CauseMaterial(int? Card, ImmutableArray<CardFact> Evidence, string? Recount);
