namespace Apparat;

/// <summary>What would one have to believe for an office to have decided the recorded votes?</summary>
public sealed class Beliefs
{
    private readonly Scenario _scenario;
    private readonly ImmutableArray<string> _powers;

    private Beliefs(Scenario scenario, ImmutableArray<RecordedVoteWonByHolder> votes)
    {
        (_scenario, Votes) = (scenario, votes);
        _powers = OfficePowers.Of(scenario.Charter, scenario.Question!.Office);
        // Without branches, nobody can be given more support.
        Supports = scenario.Cast.Branches.IsEmpty ? [null] : [null, 0.2, 0.3, 0.4];
    }

    internal ImmutableArray<RecordedVoteWonByHolder> Votes { get; }

    internal ImmutableArray<BeliefVote> ListedVotes =>
        [.. Votes.Select(v => new BeliefVote(v.Vote.Title, v.Vote.Date, v.Needed, v.Count is not null))];

    /// <summary>Null stands for the scenario's own.</summary>
    internal ImmutableArray<double?> Supports { get; set; }

    internal ImmutableArray<double> Deferences { get; set; } = [0, 1, 2];

    internal VoteLikelihood Odds { get; set; } = new();

    private ImmutableArray<DateOnly> Starts =>
        _scenario.Question!.Branch is { } day && day > _scenario.Calendar.From && Votes.Any(v => v.Vote.Date >= day)
            ? [_scenario.Calendar.From, day]
            : [_scenario.Calendar.From];

    /// <summary>Replays the recorded votes with and without the powers of the office, as <c>apparat beliefs</c> does.</summary>
    /// <param name="scenario">One with a question, recorded seats and a folder "recount", named as everywhere.</param>
    /// <param name="order">What to believe, and how long to simulate.</param>
    /// <param name="progress">Is told when each version begins.</param>
    /// <param name="cancel">Ends the work.</param>
    /// <exception cref="ScenarioException">The scenario or its votes have errors.</exception>
    /// <exception cref="VoteChoiceException">It has no vote to replay, or the order does not fit it.</exception>
    public static BeliefAnswer About(
        string scenario,
        BeliefOrder? order = null,
        Action<string>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(scenario);
        (order ??= new()).Check();
        var beliefs = Of(Recount.Of(scenario, ScenarioFile.Load(scenario), cancel))
            ?? throw new VoteChoiceException(
                "This scenario has no vote to replay. It needs a question, recorded seats, and a folder \"recount\" with a vote that the office-holder won. "
                    + "See docs/reference/votes.md."
            );
        if (order.Support is not null && beliefs.Supports is [null])
            throw new VoteChoiceException("This scenario has no branches whose members could support anybody. Leave --support out.");

        var (file, notice) = order is { Runs: null, Seed: null } ? BeliefFile.Find(scenario, beliefs) : default;
        if (file is not null && !file.Table.Versions.Any(IsChosen))
            (file, notice) = (null, null);
        file ??= beliefs.Simulate(scenario, order, progress, cancel);
        return new(file, file.Table.Versions.First(IsChosen), notice);

        bool IsChosen(BeliefVersion version) =>
            version.HasPowers && (version.Support, version.Deference) == (order.Support, order.Deference);
    }

    /// <summary>Null if the scenario has no recorded vote that it can replay.</summary>
    internal static Beliefs? Of(Recount? recount) =>
        recount is { Scenario: { } scenario } && RecordedVoteWonByHolder.All(recount.Record, scenario) is { IsEmpty: false } votes
            ? new(scenario, votes)
            : null;

    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    internal OfficeEffectByBelief Run(
        ulong seed,
        int runs,
        int threads = 0,
        Action<string>? progress = null,
        CancellationToken cancel = default
    )
    {
        var (versions, done) = (new List<BeliefVersion>(), 0);
        foreach (var support in Supports)
        {
            var with = Replay(support, end: null);
            var without = Starts.Select(start => Replay(support, start)).ToList();
            for (var d = 0; d < Deferences.Length; d++)
            {
                var (weighted, powerless) = (new WeightedRuns(Votes, with[d], Odds), new WeightedRuns(Votes, without[0][d], Odds));
                var counterfactuals = without.Select(world => Votes.Select((_, v) => weighted.Without(v, world[d])).ToImmutableArray());
                versions.Add(Version(support, Deferences[d], weighted, [.. counterfactuals]));
                versions.Add(Version(support, Deferences[d], powerless, []));
            }
        }
        return new(_scenario[_scenario.Question!.Holder].Name, runs, Starts, ListedVotes, [.. versions]);

        double[][][][] Replay(double? support, DateOnly? end)
        {
            progress?.Invoke($"replaying version {++done} of {Supports.Length * (1 + Starts.Length)}");
            return Forecasts(support, end, seed, runs, threads, cancel);
        }
    }

    /// <summary>Changes with the evidence, and with the scenario or the model as far as two runs show it.</summary>
    internal string Basis()
    {
        var forecasts = new DateOnly?[] { null, Starts[^1] }.SelectMany(end =>
            Forecasts(null, end, seed: 0, runs: 1, threads: 1, default)[0][0]
        );
        IEnumerable<string> parts =
        [
            .. Votes.Select(v => $"{v.Vote.Title} {v.Vote.Date.DayNumber} {v.Sure} {v.Others} {v.Needed} {v.Count}"),
            .. Votes.SelectMany(v => v.Ballots).Select(b => $"{_scenario[b.Voter].Name} {b.IsYes}"),
            .. forecasts.SelectMany(f => f).Select(p => $"{BitConverter.DoubleToUInt64Bits(p)}"),
        ];
        return Fingerprint.Of(string.Join('\n', parts)).ToString();
    }

    /// <summary>By deference, run and vote: the forecast, with the powers until a day or for good.</summary>
    internal double[][][][] Forecasts(double? support, DateOnly? end, ulong seed, int runs, int threads, CancellationToken cancel)
    {
        var world = support is { } share
            ? new ChangeStartingLeaning(_scenario.Question!.Holder, new Fixed(share)).Apply(_scenario)
            : _scenario;
        if (end is { } day)
            world = new Strike(_powers, From: day > world.Calendar.From ? day : null).Apply(world);
        ImmutableArray<RecordedMotion> motions =
        [
            .. Votes.Select(v => new RecordedMotion(
                v.Vote.RosterOn,
                v.Body,
                v.Vote.Rule.AsShare,
                v.For,
                v.Against,
                [.. v.Ballots.Select(b => b.Voter)]
            )),
        ];
        var byRun = new double[runs][][][];
        Parallel.For(
            0,
            runs,
            new ParallelOptions { MaxDegreeOfParallelism = threads > 0 ? threads : Environment.ProcessorCount, CancellationToken = cancel },
            () => new RecordedMotionForecaster(world, motions),
            (run, _, replay) =>
            {
                byRun[run] = replay.Forecast(seed, run, Deferences);
                return replay;
            },
            _ => { }
        );
        return [.. Deferences.Select((_, d) => Array.ConvertAll(byRun, run => run[d]))];
    }

    // The chosen beliefs join the usual ones, since a verdict compares them all.
    private BeliefFile Simulate(string name, BeliefOrder order, Action<string>? progress, CancellationToken cancel)
    {
        var (runs, seed) = (order.Runs ?? BeliefOrder.UsualRuns, order.Seed ?? Apparat.Simulate.UsualSeed);
        var command = $"apparat beliefs {name} --runs {runs} --seed {seed}";
        if (!Supports.Contains(order.Support))
            command += Invariant($" --support {order.Support}");
        if (!Deferences.Contains(order.Deference))
            command += Invariant($" --deference {order.Deference}");
        Supports = [.. Supports.Union([order.Support]).Order()];
        Deferences = [.. Deferences.Union([order.Deference]).Order()];
        return BeliefFile.Of(this, Run(seed, runs, order.Threads, progress, cancel), command);
    }

    private static BeliefVersion Version(
        double? support,
        double deference,
        WeightedRuns runs,
        ImmutableArray<ImmutableArray<ForecastWithoutPowers>> without
    ) => new(support, deference, !without.IsEmpty, Math.Round(runs.Fit, 2), (int)runs.EffectiveRuns, without);
}
