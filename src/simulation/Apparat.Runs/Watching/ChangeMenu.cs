namespace Apparat.Runs;

/// <summary>What differs on the right side of the picture. With nothing set, the office never has its powers.</summary>
/// <param name="Question">A what-if in words.</param>
/// <param name="CardsOff">Bit i switches card i off.</param>
/// <param name="Offer">The id of a <see cref="DatedOffer"/>.</param>
/// <param name="From">The month in which that begins.</param>
internal sealed record ChangeChoice(string? Question = null, int? CardsOff = null, string? Offer = null, int? From = null);

/// <summary>A change that can begin in any month, and leaves the months before it as they were.</summary>
internal sealed record DatedOffer(string Id, string Label);

/// <summary>Two versions that have the same start, and differ by one change.</summary>
/// <param name="Title">The change in a few words.</param>
/// <param name="Says">What else the reader must know of it.</param>
/// <param name="Words">The change as <c>--with</c> takes it.</param>
/// <param name="Before">The version without it.</param>
/// <param name="After">The version with it.</param>
internal sealed record VersionPair(string Title, string Says, string Words, EnsemblePlan Before, EnsemblePlan After)
{
    public static (string Unchanged, string Changed) UsualSides => ("With nothing changed", "With the change");

    /// <summary>What the left side is called, and what the right one is where there is little room.</summary>
    public (string Unchanged, string Changed) Sides { get; init; } = UsualSides;

    /// <summary>How it was read, if it is a what-if.</summary>
    public PeriodChange? WhatIf { get; init; }
}

/// <summary>The changes that the moving picture can show.</summary>
internal sealed class ChangeMenu(Machine machine, ulong seed)
{
    public const string Unite = "unite";
    public const string LosePowers = "powers";

    /// <summary>The first month after the real seats.</summary>
    public int FirstFreeMonth => Scenario.RealSeats is { } real ? machine.MonthOf(new Turn(Scenario.Calendar.At(real.Until).Index + 1)) : 1;

    public DatedOffer[] Offers =>
        [
            .. Rivals.Count > 1 ? new DatedOffer[] { new(Unite, "The rivals unite") } : [],
            new(LosePowers, "The job loses its powers"),
            .. Rules.Select(rule => new DatedOffer(rule, rule)),
        ];

    private Scenario Scenario => machine.Scenario;

    private string Holder => Scenario[machine.Holder].Name;

    private List<string> Rivals =>
        [.. Scenario.Cast.Heads.Except(Scenario.Cast.Founders).Where(head => head != machine.Holder).Select(head => Scenario[head].Name)];

    private string StrikePowers => $"strike {string.Join(", ", machine.Powers)}";

    // Keeping the sizes of bodies can end a recorded episode that began earlier, so it is offered only from the beginning.
    private IEnumerable<string> Rules =>
        Scenario
            .Cards.Select(card => (card.Name, card.Change))
            .Concat(Scenario.Factors.Select(factor => (factor.Name, factor.References[0].Change)))
            .Where(cause => AmendmentListFlattener.Flat(cause.Change).All(part => part is Strike { From: null }))
            .DistinctBy(cause => cause.Change.Describe(Scenario))
            .Select(cause => cause.Name);

    /// <summary>The pair, or else how a what-if was refused.</summary>
    /// <exception cref="RefusedCallException">There is no such offer, or not in that month.</exception>
    public (VersionPair? Pair, WhatIfReading? Refusal) Read(ChangeChoice choice)
    {
        if (choice.Question is not { } question)
            return (choice.Offer is { } offer ? Dated(offer, choice.From ?? FirstFreeMonth) : WithoutCards(choice.CardsOff ?? 0), null);
        var reading = WhatIf.Read(Scenario, question);
        if (reading.Change is null)
            return (null, reading);
        var played = PeriodChange.Of(Scenario, question, reading);
        var before = EnsemblePlan.Of(played.StartIn(Scenario), played.Baseline, seed, 0);
        var words = Scenario.RealSeats is null ? played.Words : played.WordsWithStart;
        return (new(question, played.Says, words, before, before with { Change = played.Change }) { WhatIf = played }, null);
    }

    /// <summary>The office never has its powers.</summary>
    public VersionPair WithoutPowers() =>
        Pair(
            "The job never had its powers",
            $"{Writing.Capital(InText.Person(Holder))} keeps the title of {Scenario.Charter[machine.Office].Name}, but it gives no power.",
            StrikePowers
        ) with
        {
            Sides = ("With the job", "Without the job"),
        };

    private VersionPair WithoutCards(int off)
    {
        var cards = Scenario.Cards.Where((_, card) => (off & (1 << card)) != 0).Select(card => card.Name).ToList();
        if (cards.Count == 0)
            return WithoutPowers();
        var after = Plan(CardStudy.ChangeOf(Scenario, ((1 << Scenario.Cards.Length) - 1) & ~off));
        var kept = Scenario.Cards.Select(card => card.Name).Except(cards).ToList();
        var title =
            kept.Count == 0 ? "Without any of the causes"
            : kept.Count < cards.Count ? $"Of the causes, only {Quoted(kept)}"
            : $"Without {Quoted(cards)}";
        var words = string.Join("; ", cards.Select(card => $"without {card}"));
        var played = cards is [var only]
            ? Scenario.Cards.First(card => card.Name == only).Played
            : $"The simulation leaves out {Quoted(cards)}.";
        return new(title, $"{played} {SideEffects.Of(Scenario, after.Change, played)}".TrimEnd(), words, Plan(Scenario.RealSeats), after);
    }

    private VersionPair Dated(string offer, int month)
    {
        if (Array.TrueForAll(Offers, one => one.Id != offer))
            throw new RefusedCallException("This link names a change that the scenario does not offer.");
        if (month < FirstFreeMonth || month >= machine.Months)
            throw new RefusedCallException(
                $"This change can begin only from {DateText.MonthOf(machine.FirstDayOf(FirstFreeMonth))} to {DateText.MonthOf(Scenario.Calendar.Until)}."
            );
        var day = machine.FirstDayOf(month);
        var (when, from) = (DateText.MonthOf(day), $"from {DateText.Iso(day)}");
        return offer switch
        {
            Unite => Pair(
                $"The rivals unite in {when}",
                $"From {when} on, {Writing.List(Rivals)} side against {Holder} and do not attack each other.",
                string.Join("; ", Rivals.Select(rival => $"{rival} opposes {Holder} from {Figures.Month(day)}"))
            ),
            LosePowers => Pair(
                $"The job loses its powers in {when}",
                $"{Writing.Capital(InText.Person(Holder))} keeps the title, and the support gained by then.",
                $"{StrikePowers} {from}"
            ),
            _ => Pair($"Without {Quoted([offer])} from {when}", "Support gained before then is kept.", $"without {offer} {from}"),
        };
    }

    private VersionPair Pair(string title, string says, string words)
    {
        var change = ScenarioFile.Change(Scenario, [words], []);
        var after = Plan(AmendmentListFlattener.Join([Scenario.RealSeats, change]));
        return new(title, $"{says} {SideEffects.Of(Scenario, change)}".TrimEnd(), words, Plan(Scenario.RealSeats), after);
    }

    private EnsemblePlan Plan(Amendment? change) => EnsemblePlan.Of(Scenario, change, seed, 0);

    private static string Quoted(List<string> names) => Writing.List(names.Select(name => $"“{name}”"));
}
