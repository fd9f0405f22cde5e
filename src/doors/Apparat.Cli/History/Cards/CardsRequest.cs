namespace Apparat.Cli;

/// <summary>What was typed after <c>apparat cards</c>.</summary>
internal sealed record CardsRequest
{
    public required string Scenario { get; init; }
    public required bool IsEveryCombination { get; init; }
    public required string[] Compared { get; init; }
    public required int Runs { get; init; }
    public required ulong Seed { get; init; }
    public required int Threads { get; init; }
    public required bool IsFresh { get; init; }
    public required bool SavesBesideScenario { get; init; }
    public required string? TableToRead { get; init; }
    public required string? TableToSave { get; init; }
    public required string? Page { get; init; }
    public required string? SiteResults { get; init; }
    public required bool Force { get; init; }
    public required bool IsFull { get; init; }
    public required string? Progress { get; init; }
    public required bool IsJson { get; init; }

    /// <summary>The places of the two cards to compare; null if none are named.</summary>
    public (int First, int Second)? PairAmong(ImmutableArray<Card> cards)
    {
        if (Compared.Length == 0)
            return null;
        var known = string.Join("; ", cards.Select(card => card.Name));
        if (Compared.Length != 2 || Compared[0] == Compared[1])
            throw new UsageException($"--compare takes two cards. Cards: {known}.");
        return (PlaceOf(Compared[0]), PlaceOf(Compared[1]));

        int PlaceOf(string name) =>
            cards.ToList().FindIndex(card => card.IsCalled(name)) is >= 0 and var place
                ? place
                : throw new UsageException($"There is no card \"{name}\". Cards: {known}.");
    }
}
