namespace Apparat.Studies;

/// <summary>Office effect: the difference that the powers make from a given day on, under each replacement.</summary>
public sealed record WindowAnswer
{
    /// <summary>In the reader's words, for example "what the office did since ...".</summary>
    public required string Name { get; init; }

    /// <summary>The day from which the powers are struck.</summary>
    public required DateOnly From { get; init; }

    /// <summary>True if all is simulated from the first day; false if the record is forced up to <see cref="From"/>.</summary>
    public required bool IsForward { get; init; }

    /// <summary>The main outcome with the office's powers, and with each replaced by its first reference.</summary>
    public required Difference PowersStruck { get; init; }

    /// <summary>The same under the second references.</summary>
    public required Difference PowersStruckSecond { get; init; }

    /// <summary>The same with bodies at their first size; null if no size changes.</summary>
    public required Difference? FirstSizes { get; init; }

    /// <summary>
    /// The main outcome with the holder in the chair, and with another contender in it, mixed evenly; null where the past is forced.
    /// </summary>
    public required Difference? AnotherInChair { get; init; }

    /// <summary>Whether anybody satisfies the main outcome and who, version by version.</summary>
    public required ImmutableArray<WhetherAndWho> WhetherAndWho { get; init; }

    /// <summary>Every outcome and measure of every contender, with the powers and with them removed.</summary>
    public required Comparison Detail { get; init; }

    /// <summary>The exact terms of each comparison, in the order of <see cref="Differences"/>.</summary>
    public ImmutableArray<Passport> Passports { get; init; } = [];

    /// <summary>All comparisons of the main outcome.</summary>
    public IEnumerable<Difference> Differences =>
        new[] { PowersStruck, PowersStruckSecond, FirstSizes, AnotherInChair }.OfType<Difference>();
}

/// <summary>Measures the effect of an office's powers from a given day on.</summary>
internal sealed class Window : IStudy<WindowAnswer>
{
    private readonly Scenario _scenario;
    private readonly Question _question;
    private readonly Outcome _headline;
    private readonly DateOnly? _branch;
    private readonly EnsemblePlan _asItWas;
    private readonly EnsemblePlan _struck;
    private readonly EnsemblePlan _struckSecond;
    private readonly (EnsemblePlan With, EnsemblePlan Struck)? _firstSizes;
    private readonly EnsemblePlan? _another;

    /// <summary>The question from one day on.</summary>
    /// <param name="scenario">The scenario as read; it must ask a question.</param>
    /// <param name="headline">The main outcome outcome.</param>
    /// <param name="branch">The day up to which recorded seats are forced; null to play from the first day.</param>
    /// <param name="runs">Runs per version.</param>
    /// <param name="secondRuns">Runs under the second references.</param>
    /// <param name="sizeRuns">Runs with first sizes.</param>
    /// <exception cref="ArgumentException">The scenario has no question.</exception>
    public Window(Scenario scenario, Outcome headline, DateOnly? branch, ulong seed, int runs, int secondRuns, int sizeRuns)
    {
        _question = scenario.Question ?? throw new ArgumentException("The scenario has no question.", nameof(scenario));
        (_scenario, _headline, _branch) = (scenario, headline, branch);
        var powers = OfficePowers.Of(scenario);
        Amendment? replay = branch is { } day ? new Replay(day) : scenario.RealSeats;
        _asItWas = Plan([replay], runs);
        _struck = Plan([replay, new Strike(powers, 0, branch)], runs);
        _struckSecond = Plan([replay, new Strike(powers, 1, branch)], secondRuns);
        if (scenario.Events.Any(e => e.Happening is ISizeChange && (branch is null || e.Date > branch)))
        {
            Amendment sizes = branch is { } from ? new KeepSizesFrom(from) : new KeepFirstSizes();
            _firstSizes = (Plan([replay, sizes], sizeRuns), Plan([replay, sizes, new Strike(powers, 0, branch)], sizeRuns));
        }
        ImmutableArray<PersonId> others = [.. scenario.Cast.Contenders.Where(c => c != _question.Holder)];
        // Real seats would give the office back to its holder.
        if (replay is null && !others.IsEmpty)
            _another = Plan([new ChangeHolder(new HolderChange(_question.Office, others))], runs);

        EnsemblePlan Plan(IEnumerable<Amendment?> changes, int n) =>
            EnsemblePlan.Of(scenario, AmendmentListFlattener.Join(changes), seed, n);
    }

    private IEnumerable<(string Name, EnsemblePlan First, EnsemblePlan Second)> Comparisons()
    {
        yield return ("powers removed, first replacement", _asItWas, _struck);
        yield return ("powers removed, second replacement", _asItWas, _struckSecond);
        if (_firstSizes is { } sizes)
            yield return ("powers removed, bodies at their first size", sizes.With, sizes.Struck);
        if (_another is not null)
            yield return ("another contender in the office", _asItWas, _another);
    }

    private string Office => InText.The(_scenario.Charter[_question.Office].Name);

    /// <summary>In the reader's words.</summary>
    public string Name =>
        _branch is { } day
            ? Invariant($"the effect of {Office}'s powers after {day:d MMMM yyyy}")
            : Invariant($"the effect of {Office}'s powers from {_scenario.Calendar.From:d MMMM yyyy}");

    /// <summary>The scenario as it stands in this window, and with the office's powers removed.</summary>
    public (EnsemblePlan AsItWas, EnsemblePlan Struck) Pair => (_asItWas, _struck);

    /// <summary>The versions it looks at.</summary>
    public IReadOnlyList<EnsemblePlan> Plans() =>
        [.. new[] { _asItWas, _struck, _struckSecond, _firstSizes?.With, _firstSizes?.Struck, _another }.OfType<EnsemblePlan>()];

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) => soFar.Missing(Plans());

    public WindowAnswer Read(EnsembleSet ensembles)
    {
        var said = Statement.Of(_headline, _scenario[_question.Holder], _scenario);
        return new WindowAnswer
        {
            Name = Name,
            From = _branch ?? _scenario.Calendar.From,
            IsForward = _branch is null,
            PowersStruck = Difference(_asItWas, _struck),
            PowersStruckSecond = Difference(_asItWas, _struckSecond),
            FirstSizes = _firstSizes is { } sizes ? Difference(sizes.With, sizes.Struck) : null,
            AnotherInChair = _another is null ? null : Difference(_asItWas, _another),
            WhetherAndWho = [.. Plans().Select(p => WhetherAndWho.Of(_headline, _question.Holder, _scenario, ensembles.Rows(p)))],
            Detail = new Compare(_asItWas, _struck).Read(ensembles),
            Passports = [.. Comparisons().Select(Passport)],
        };

        Passport Passport((string Name, EnsemblePlan First, EnsemblePlan Second) c) =>
            Studies.Passport.Of(
                $"{c.Name}, {(_branch is { } day ? $"after {day:yyyy-MM-dd}" : $"from {_scenario.Calendar.From:yyyy-MM-dd}")}",
                said.Sentence,
                c.First,
                c.Second,
                ensembles
            );

        Difference Difference(EnsemblePlan first, EnsemblePlan second) =>
            Studies.Difference.Of(said, ensembles.Rows(first), ensembles.Rows(second));
    }
}
