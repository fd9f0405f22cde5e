namespace Apparat.Studies;

/// <summary>One combination of cards, with its results.</summary>
/// <param name="On">The cards that are on: bit i for card i in the order of the scenario.</param>
/// <param name="Runs">Runs simulated.</param>
/// <param name="Held">In how many of them each statement held, in the order of <see cref="CardTable.Statements"/>.</param>
/// <param name="Following">Mean of the first measure of the holder at the end; not a number if the scenario keeps none.</param>
/// <param name="Fingerprint">Of these runs.</param>
public sealed record CardSetting(int On, long Runs, ImmutableArray<long> Held, double Following, Fingerprint Fingerprint)
{
    /// <summary>How often a statement held, with Wilson's interval.</summary>
    public Estimate this[int statement] => Proportion.Wilson(Held[statement], Runs);
}

/// <summary>What one card does. Each list has one entry per statement.</summary>
/// <param name="Card">Its place in the order of the scenario.</param>
/// <param name="Off">All cards on, against all but this one.</param>
/// <param name="Alone">This card alone on, against none.</param>
/// <param name="Late">The main outcome with the record held up to the branch: all cards, against all but this one from then on; null if that was not simulated or could change nothing any more.</param>
public sealed record CardEffect(int Card, ImmutableArray<PairedCounts> Off, ImmutableArray<PairedCounts> Alone, PairedCounts? Late);

/// <summary>Two cards compared alone. Each list has one entry per statement; above 0 the first card did more for the holder.</summary>
/// <param name="First">A card.</param>
/// <param name="Second">Another.</param>
/// <param name="Off">The version without the second, against the version without the first.</param>
/// <param name="Alone">The version with the first alone, against the version with the second alone.</param>
public sealed record CardPair(int First, int Second, ImmutableArray<PairedCounts> Off, ImmutableArray<PairedCounts> Alone);

/// <summary>A stage: some rivals, and when they were out.</summary>
/// <param name="Name">As textbooks call it.</param>
/// <param name="People">Who, by name.</param>
/// <param name="Recorded">The day the last of them left the prize by the record; null if it does not say so within the scenario's days.</param>
/// <param name="Median">With all cards on, the middle day since when they are all out for good while the holder is in, over the runs in which that is so.</param>
/// <param name="Early">Lower quartile of that day.</param>
/// <param name="Late">Upper quartile of that day.</param>
/// <param name="NeverIn">In how many of those runs one of them never had a seat. These are no defeats, and are left out of the days.</param>
public sealed record CardStage(
    string Name,
    ImmutableArray<string> People,
    DateOnly? Recorded,
    DateOnly? Median,
    DateOnly? Early,
    DateOnly? Late,
    long NeverIn
);

/// <summary>The results of the card combinations that were simulated, up to all 2^k.</summary>
public sealed record CardTable : IAnswer
{
    /// <inheritdoc/>
    public required Scenario Scenario { get; init; }

    /// <summary>The answer from the recorded votes, which comes before that of the cards; empty if the scenario has none.</summary>
    public ImmutableArray<string> Judgement { get; init; } = [];

    /// <summary>What the case's author says of the simulation, such as what was tuned; null if nothing.</summary>
    internal string? ModelLimits { get; init; }

    /// <summary>Seed of all chance.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Runs asked for in each setting with all cards, none, all but one or one alone.</summary>
    public required int Runs { get; init; }

    /// <summary>Runs asked for in each other setting.</summary>
    public required int OtherRuns { get; init; }

    /// <summary>What is counted: the main outcome first, then a statement a stage: its rivals have lost their seats in the prize and the holder is in.</summary>
    public required ImmutableArray<string> Statements { get; init; }

    /// <summary>The settings simulated, ascending.</summary>
    public required ImmutableArray<CardSetting> Settings { get; init; }

    /// <summary>What each card does, in the order of the scenario; those whose versions were not simulated are left out.</summary>
    public required ImmutableArray<CardEffect> Effects { get; init; }

    /// <summary>Two cards at a time, those whose versions were simulated.</summary>
    public required ImmutableArray<CardPair> Pairs { get; init; }

    /// <summary>The exact terms of each comparison: single cards first, then pairs.</summary>
    public required ImmutableArray<Passport> Passports { get; init; }

    /// <summary>The stages.</summary>
    public required ImmutableArray<CardStage> Stages { get; init; }

    /// <summary>The main outcome with all cards on and the record held up to the branch; null if not simulated.</summary>
    public required Estimate? LateHeadline { get; init; }

    /// <summary>The fingerprint of the first runs with all cards on and with none: another scenario or engine has another.</summary>
    public required Fingerprint Probe { get; init; }

    /// <inheritdoc/>
    public required bool IsComplete { get; init; }

    /// <summary>The cards.</summary>
    public ImmutableArray<Card> Cards => Scenario.Cards;

    /// <summary>The setting with all cards on.</summary>
    public int AllOn => (1 << Cards.Length) - 1;

    /// <summary>A setting; null if it was not simulated.</summary>
    public CardSetting? this[int on] => Settings.FirstOrDefault(s => s.On == on);

    /// <summary>Whether every setting was simulated.</summary>
    public bool IsFull => Settings.Length == 1 << Cards.Length;

    /// <summary>Runs simulated.</summary>
    public long Histories => Settings.Sum(s => s.Runs);

    /// <inheritdoc/>
    public string Title => "cards";

    /// <inheritdoc/>
    public Estimate? PriorPredictive => this[AllOn]?[0];

    /// <inheritdoc/>
    public IEnumerable<Difference> Differences =>
        Effects.Select(e => new Difference(Statements[0], "all cards", $"without \"{Cards[e.Card].Name}\"", e.Off[0]));

    /// <summary>The pair of two cards, the first asked for first; null if it was not simulated.</summary>
    public CardPair? Pair(int first, int second)
    {
        if (Pairs.FirstOrDefault(p => p.First == first && p.Second == second) is { } straight)
            return straight;
        return Pairs.FirstOrDefault(p => p.First == second && p.Second == first) is { } turned
            ? new(first, second, [.. turned.Off.Select(Turned)], [.. turned.Alone.Select(Turned)])
            : null;
    }

    /// <summary>The passports of a comparison of two cards, the one taken away or the other, and the one alone or the other.</summary>
    public IEnumerable<Passport> PassportsOf(CardPair pair)
    {
        ArgumentNullException.ThrowIfNull(pair);
        // A table has each two cards once, in the order of the scenario.
        int[] cards = [Math.Min(pair.First, pair.Second), Math.Max(pair.First, pair.Second)];
        return Named([cards]);
    }

    /// <summary>The passports of single cards.</summary>
    public IEnumerable<Passport> PassportsOfCards => Named(Enumerable.Range(0, Cards.Length).Select(c => new[] { c }));

    /// <summary>The table that a study of fewer settings gives; null if it lacks one of them.</summary>
    /// <param name="wanted">The settings.</param>
    /// <param name="late">Whether cards are also taken away only from the later day.</param>
    internal CardTable? Only(ImmutableArray<int> wanted, bool late)
    {
        if (wanted.Any(on => this[on] is null))
            return null;
        var effects = Effects.Where(effect => HasBoth(effect.Card)).Select(effect => late ? effect : effect with { Late = null }).ToList();
        var pairs = Pairs.Where(pair => HasBoth(pair.First) && HasBoth(pair.Second)).ToList();
        string[] kinds = late ? [Off, Alone, Late] : [Off, Alone];
        var compared = effects.Select(effect => new[] { effect.Card }).Concat(pairs.Select(pair => new[] { pair.First, pair.Second }));
        var names = compared.SelectMany(_ => kinds, (cards, how) => NameOf(Scenario, cards, how)).ToHashSet();
        return this with
        {
            Settings = Settings.RemoveAll(setting => !wanted.Contains(setting.On)),
            Effects = [.. effects],
            Pairs = [.. pairs],
            Passports = Passports.RemoveAll(passport => !names.Contains(passport.Comparison)),
            LateHeadline = late ? LateHeadline : null,
        };

        bool HasBoth(int card) => wanted.Contains(AllOn & ~(1 << card)) && wanted.Contains(1 << card);
    }

    // Saved tables know their comparisons by these names.
    internal const string Off = "taken away";
    internal const string Alone = "alone in play";
    internal const string Late = "taken away from the branch on";

    private static readonly (string Saved, string Shown)[] Shown =
    [
        (Off, "removed"),
        (Alone, "as the only card"),
        (Late, "removed only later"),
    ];

    internal static string NameOf(Scenario scenario, IEnumerable<int> cards, string how) =>
        $"{string.Join(" or ", cards.Select(c => scenario.Cards[c].Name))}, {how}";

    private IEnumerable<Passport> Named(IEnumerable<int[]> cards) =>
        cards
            .SelectMany(c => Shown.Select(how => (Saved: NameOf(Scenario, c, how.Saved), Shown: NameOf(Scenario, c, how.Shown))))
            .Join(Passports, name => name.Saved, p => p.Comparison, (name, p) => p with { Comparison = name.Shown });

    private static PairedCounts Turned(PairedCounts c) => new(c.Both, c.OnlySecond, c.OnlyFirst, c.Neither);
}
