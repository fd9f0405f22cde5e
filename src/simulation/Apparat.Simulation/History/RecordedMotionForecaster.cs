namespace Apparat.Simulation;

/// <summary>A motion that was really put, with the leaders who stood on each side.</summary>
/// <param name="Day">The day whose members voted.</param>
/// <param name="Body">Where it was put.</param>
/// <param name="Majority">What it needed.</param>
/// <param name="For">The mover first.</param>
/// <param name="Against">Those whom it hit, and their allies.</param>
/// <param name="Named">Other voters whose own chance of a yes is wanted.</param>
internal sealed record RecordedMotion(
    DateOnly Day,
    OrganId Body,
    Majority Majority,
    ImmutableArray<PersonId> For,
    ImmutableArray<PersonId> Against,
    ImmutableArray<PersonId> Named
);

/// <summary>Replays the recorded seats, and forecasts the recorded motions on the way. A forecast leaves no mark on the run.</summary>
internal sealed class RecordedMotionForecaster
{
    // What speaks against any removal, in log-odds.
    private const double Bias = -0.5;

    private readonly TurnLoop _loop;
    private readonly ImmutableArray<RecordedMotion> _motions;

    /// <summary>The motions are in order of date.</summary>
    public RecordedMotionForecaster(Scenario scenario, ImmutableArray<RecordedMotion> motions) =>
        (_loop, _motions) = (new(new CompiledScenario(new Replay(scenario.Calendar.Until).Apply(scenario))), motions);

    private SimulationState State => _loop.State;

    /// <summary>
    /// For each deference (log-odds that everybody adds) and each motion: the mean chance of a yes among the voters who lead no side,
    /// then that of each named voter.
    /// </summary>
    public double[][][] Forecast(ulong seed, int run, IReadOnlyList<double> deferences)
    {
        var calendar = State.Compiled.Scenario.Calendar;
        double[][][] forecasts = [.. deferences.Select(_ => new double[_motions.Length][])];
        State.Reset(seed, run);
        var turn = 0;
        for (var m = 0; m < _motions.Length; m++)
        {
            // A turn shows the seats of its last day, so the one in which the vote falls may already show its result.
            var last = Math.Max(0, calendar.At(_motions[m].Day.AddDays(1)).Index - 1);
            for (; turn <= last && turn < State.Compiled.Turns; turn++)
                _loop.PlayTurn(turn, seed, run);
            State.Compliance.StartLooking();
            for (var d = 0; d < deferences.Count; d++)
                forecasts[d][m] = Weigh(_motions[m], deferences[d]);
            State.Compliance.StopLooking();
        }
        return forecasts;
    }

    private double[] Weigh(RecordedMotion motion, double deference)
    {
        var by = new Decision(motion.Body, motion.Majority, Open: true);
        (State.Sides.Given, State.ClauseLeanings.Deference) = ((Bits(motion.For), Bits(motion.Against)), deference);
        State.Tally.WeighUnhindered(new(default, 0, motion.For[0], PersonId.None, motion.Body.Index, 0, by) { Bias = Bias }, null);
        (State.Sides.Given, State.ClauseLeanings.Deference) = (null, 0);
        var (voters, sum, votes) = (State.Gathering.Voters, 0.0, 0);
        for (var v = 0; v < voters.Count; v++)
        {
            if (State.Scene.Stand(voters[v]) == 0)
                (sum, votes) = (sum + (voters.Weights[v] * State.Tally.ChanceOfYes(v)), votes + voters.Weights[v]);
        }
        var mean = votes == 0 ? 0.5 : sum / votes;
        return [mean, .. motion.Named.Select(p => voters.PlaceOf(p.Index) is >= 0 and var v ? State.Tally.ChanceOfYes(v) : mean)];
    }

    private uint Bits(ImmutableArray<PersonId> heads) =>
        heads.Aggregate(0u, (bits, head) => bits | (1u << State.Compiled.HeadNumber(head)));
}
