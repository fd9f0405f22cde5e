using System.Numerics;

namespace Apparat.Simulation;

/// <summary>Who follows whom in the decisive body, turn by turn: what is known of each head's real power, and later seen by others.</summary>
internal sealed class FollowingHistory(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    Population population,
    LoyaltyTable loyalties,
    AssembledVoters gathering,
    Situation scene
)
{
    // A row per voter: e to each tie over the temperature.
    private readonly double[] _shares = new double[gathering.Voters.Most * compiled.HeadCount];

    // As it is once a turn is over, and in which turn it was looked at.
    private readonly double[] _seen = new double[compiled.HeadCount];
    private int _seenIn = -1;

    // A bit per head who is dead.
    private uint Dead => ~population.LivingHeads & (uint)((1UL << compiled.HeadCount) - 1);

    /// <summary>The share of the decisive body that follows each head (column), turn by turn (row).</summary>
    public double[] Following { get; } = new double[(compiled.Turns + 1) * compiled.HeadCount];

    public void Reset() => Array.Clear(Following);

    /// <summary>Has the contenders look who follows whom in the decisive body now.</summary>
    public void Count() => Count(Following.AsSpan(clock.Turn * compiled.HeadCount, compiled.HeadCount));

    /// <summary>The part of the decisive body that follows a head: as last seen, and as it is once the turn is over. Looking leaves no mark.</summary>
    public double Of(int head)
    {
        if (!clock.TurnIsOver || compiled.Contenders == 0)
            return Following[(clock.Turn * compiled.HeadCount) + head];
        if (_seenIn != clock.Turn)
        {
            _seenIn = clock.Turn;
            compliance.StartLooking();
            Count(_seen);
            compliance.StopLooking();
        }
        return _seen[head];
    }

    /// <summary>Writes the share of the decisive body whose patron each head is.</summary>
    public void CountClients(Span<double> row)
    {
        row.Clear();
        CountPatrons(gathering.Gather(compiled.Question.DecisiveBody), row);
    }

    // Each member's loyalties, softened with the temperature.
    private void Count(Span<double> row)
    {
        row.Clear();
        var voters = gathering.Gather(compiled.Question.DecisiveBody);
        var temperature = compiled.Scenario.Alliances.Temperature(scene);
        if (temperature <= 0)
        {
            CountPatrons(voters, row);
            return;
        }
        ReadTies(voters, temperature);
        var (weight, dead) = (0.0, BitOperations.PopCount(Dead));
        for (var v = 0; v < voters.Length; v++)
        {
            var shares = _shares.AsSpan(v * compiled.HeadCount, compiled.HeadCount);
            var n = gathering.Voters.Weights[v];
            // No tie gives a weight of exp(0) = 1. Dead heads get that weight too, so it is subtracted.
            var sum = 0.0 - dead;
            foreach (var share in shares[..compiled.HeadCount])
                sum += share;
            Lanes.AddScaled(row, n / sum, shares);
            weight += n;
        }
        for (var h = 0; h < row.Length && weight > 0; h++)
            row[h] = (population.LivingHeads >> h & 1) != 0 ? row[h] / weight : 0;
    }

    // As many heads are read of every voter, tied to them or not: to find out which costs more than it saves.
    private void ReadTies(ReadOnlySpan<PersonId> voters, double temperature)
    {
        var scale = loyalties.Faded / temperature;
        for (var v = 0; v < voters.Length; v++)
        {
            var shares = _shares.AsSpan(v * compiled.HeadCount, compiled.HeadCount);
            Lanes.Scale(loyalties.Unfaded(voters[v].Index), scale, shares);
            if (compiled.HeadNumber(voters[v]) is >= 0 and var self)
                shares[self] = scale * loyalties.Full;
            // Nothing is left of a tie to the dead.
            for (var dead = Dead; dead != 0; dead &= dead - 1)
                shares[BitOperations.TrailingZeroCount(dead)] = 0;
        }
        StableMath.Exp(_shares.AsSpan(0, voters.Length * compiled.HeadCount));
    }

    private void CountPatrons(ReadOnlySpan<PersonId> voters, Span<double> row)
    {
        var all = 0.0;
        for (var v = 0; v < voters.Length; v++)
        {
            var n = gathering.Voters.Weights[v];
            all += n;
            if (loyalties.PatronOf(voters[v].Index) is >= 0 and var head)
                row[head] += n;
        }
        for (var h = 0; h < compiled.HeadCount && all > 0; h++)
            row[h] /= all;
    }

    /// <summary>Until it is counted again the following is that of the turn before; on the first day it is counted at once.</summary>
    public void Recall()
    {
        _seenIn = -1;
        if (clock.Turn > 0)
            Following
                .AsSpan((clock.Turn - 1) * compiled.HeadCount, compiled.HeadCount)
                .CopyTo(Following.AsSpan(clock.Turn * compiled.HeadCount, compiled.HeadCount));
        else if (compiled.Contenders > 0)
            Count();
    }
}
