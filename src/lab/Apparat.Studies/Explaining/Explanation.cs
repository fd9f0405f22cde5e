namespace Apparat.Studies;

/// <summary>How many versions and runs an answer used.</summary>
/// <param name="Answer">Which answer.</param>
/// <param name="Worlds">Versions it looks at.</param>
/// <param name="Histories">Runs summed over its versions; answers share runs, so these do not add up.</param>
public sealed record AnswerCost(string Answer, int Worlds, long Histories);

/// <summary>The names of the replacements of a power or factor.</summary>
/// <param name="Subject">A factor, or a provision of the charter.</param>
/// <param name="References">The names of its reference versions, the first being the default.</param>
public sealed record NamedReferences(string Subject, ImmutableArray<string> References);

/// <summary>How far an office explains an outcome: the answer, its doubts, and all a page about it prints.</summary>
public sealed record Explanation : IAnswer
{
    /// <inheritdoc/>
    public required Scenario Scenario { get; init; }

    /// <summary>The question in the reader's words.</summary>
    public required string Question { get; init; }

    /// <summary>The office asked about.</summary>
    public required string Office { get; init; }

    /// <summary>Who holds it on the first day.</summary>
    public required string Holder { get; init; }

    /// <summary>The main outcome said of the holder, for example <c>defeats(A)</c>.</summary>
    public required string Headline { get; init; }

    /// <summary>The main outcome as the scenario writes it.</summary>
    public required string HeadlineText { get; init; }

    /// <summary>The limits of the question, in the scenario's words.</summary>
    public required ImmutableArray<string> Scope { get; init; }

    /// <summary>What the scenario must tell the reader about the record.</summary>
    public required ImmutableArray<string> Notes { get; init; }

    /// <summary>The prior predictive probability of the main outcome: said first.</summary>
    public required Estimate PriorPredictive { get; init; }

    /// <summary>Provisions that are powers of the office.</summary>
    public required ImmutableArray<string> Powers { get; init; }

    /// <summary>What the powers and the factors are compared with.</summary>
    public required ImmutableArray<NamedReferences> References { get; init; }

    /// <summary>The windows side by side: forward first, then the branch if the question has one.</summary>
    public required ImmutableArray<WindowAnswer> Windows { get; init; }

    /// <summary>For each window, how its runs end with the powers and without them.</summary>
    internal ImmutableArray<(RunEndings With, RunEndings Without)> Endings { get; init; } = [];

    /// <summary>Shares under the first references, then under the second; empty if the scenario declares no factors.</summary>
    public required ImmutableArray<Shares> Shares { get; init; }

    /// <summary>Every contender in the chair, with and without its powers.</summary>
    public required OfficeOrManMatrix Matrix { get; init; }

    /// <summary>What mattered against whom, and when each fell.</summary>
    public required FactorByRivalTable Rivals { get; init; }

    /// <summary>Outcomes and measures over time in the forward window: with the current rules, then with the powers removed.</summary>
    public required ImmutableArray<TimeSeries> OverTime { get; init; }

    /// <summary>The exact terms of the other comparisons: each contender in the office, and each factor removed.</summary>
    public ImmutableArray<Passport> Passports { get; init; } = [];

    /// <summary>Where a hostile reader would attack the main outcome of each window.</summary>
    public ImmutableArray<AttackTable> Attacks { get; init; } = [];

    /// <summary>The answer looking back from the record; null if there is none, or nothing was simulated.</summary>
    public LookingBack? Retrospective { get; init; }

    /// <summary>The fit to the record; null if there is none. The answer uses its sample if it passed its checks, and else the priors.</summary>
    public FitResult? Fit { get; init; }

    /// <summary>With a fit: the effect of the powers in each window under the inputs that the answer does not use.</summary>
    public ImmutableArray<Difference> WithOtherInputs { get; init; } = [];

    /// <summary>The main outcome with and without the powers in everything tried: windows, replacements, sizes, inputs and stress tests.</summary>
    public IEnumerable<(Estimate With, Estimate Without, Estimate Change)> TestsOfThePowers =>
        Windows
            .SelectMany(w => new[] { w.PowersStruck, w.PowersStruckSecond, w.FirstSizes }.OfType<Difference>())
            .Concat(WithOtherInputs)
            .Select(d => (d.First, d.Second, d.Change))
            .Concat(Attacks.SelectMany(table => table.Attacks).Select(a => (a.AtWorst.First, a.AtWorst.Second, a.Change)));

    /// <summary>What each answer cost.</summary>
    public required ImmutableArray<AnswerCost> Costs { get; init; }

    /// <summary>Every version that was run.</summary>
    public required ImmutableArray<WorldRun> Worlds { get; init; }

    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Runs simulated in all.</summary>
    public long Histories => Worlds.Sum(w => w.Runs);

    /// <summary>The fingerprint of everything that was simulated.</summary>
    public Fingerprint Fingerprint => Fingerprint.Combine(Worlds.Select(w => w.Fingerprint));

    /// <summary>Doubts, the gravest first.</summary>
    public ImmutableArray<Warning> Cautions => Caution.AllFor(this);

    /// <summary>Path measures of the holder and the rivals, with the powers and with them removed.</summary>
    public ImmutableArray<MeanDifference> Paths => Windows[0].Detail.Measures;

    /// <inheritdoc/>
    public required bool IsComplete { get; init; }

    /// <inheritdoc/>
    public required bool IsCalibrated { get; init; }

    /// <inheritdoc/>
    public required double? Precision { get; init; }

    /// <inheritdoc/>
    public string Title => Question;

    /// <inheritdoc/>
    public bool IsForward => Windows.Any(w => w.IsForward);

    Estimate? IAnswer.PriorPredictive => PriorPredictive;

    /// <inheritdoc/>
    public IEnumerable<Difference> Differences => Windows.SelectMany(w => w.Differences);

    /// <inheritdoc/>
    public IEnumerable<(string Name, Estimate Value)> Estimates =>
        Windows
            .SelectMany(w => w.Differences.Select(d => ($"{w.Name}: {d.SecondWorld}", d.Change)))
            .Concat(Shares.SelectMany(s => s.Estimates));

    /// <inheritdoc/>
    public IEnumerable<(string Name, Estimate First, Estimate Second)> UnderBothReferences =>
        Windows
            .Select(w => (w.Name, w.PowersStruck.Change, w.PowersStruckSecond.Change))
            .Concat(
                Shares.Length < 2
                    ? []
                    : Shares[0].Parts.Zip(Shares[1].Parts, (a, b) => ($"the contribution of \"{a.Name}\"", a.Value, b.Value))
            );

    /// <inheritdoc/>
    public IEnumerable<DateOnly> Branches => Windows.Where(w => !w.IsForward).Select(w => w.From);

    /// <summary>The shares of factors, for each replacement.</summary>
    public IEnumerable<Shares> AllShares => Shares;

    IEnumerable<Caution> IAnswer.OwnCautions => [new ManyPairs(AllShares), new SharesDependOnReferences(AllShares)];

    bool IAnswer.HasFit => Fit is not null;

    /// <inheritdoc/>
    public IEnumerable<DeedCount> Deeds => DeedCount.Sum(Worlds.SelectMany(w => w.Deeds));
}
