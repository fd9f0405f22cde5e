using System.Numerics;

namespace Apparat.Simulation;

/// <summary>Whose standing the motion on the floor would change: what a dry run shows, and for heads what it costs to be seen on a side.</summary>
internal sealed class MotionStakes(
    CompiledScenario compiled,
    RandomDraws draws,
    Population population,
    AllianceState blocs,
    MotionDryRun dryRun,
    OffenceLedger sanctions,
    LeaderSides sides,
    Situation scene
)
{
    private readonly (PersonId Head, double Change)[] _heads = new (PersonId, double)[compiled.Heads.Length + 1];
    private readonly double[] _changes = new double[compiled.Heads.Length];
    private int _count;

    /// <summary>The heads at stake.</summary>
    public ReadOnlySpan<(PersonId Head, double Change)> OfHeads => _heads.AsSpan(0, _count);

    // Anyone who takes a side in public has their standing at stake with it; the target loses at least as much.
    public void Prepare(in Move move, PowerEffects? power)
    {
        dryRun.Reset();
        power?.Motion.CarryOut(move, dryRun);
        if (power?.IsDue(scene) == true)
        {
            dryRun.Otherwise = true;
            power.Default?.Happen(scene, dryRun);
            dryRun.Otherwise = false;
        }
        sanctions.Assess(move);
        sides.Take(move);
        var stake = draws[compiled.Scenario.Pace.Stake];
        dryRun.ChangesOfHeads(_changes);
        _count = 0;
        for (var left = population.LivingHeads; left != 0; left &= left - 1)
        {
            var h = BitOperations.TrailingZeroCount(left);
            var person = compiled.Heads[h];
            var stand = move.Sponsor.IsNone ? -(int)(sanctions.Hit >> h & 1) : sides.StandOf(h);
            var change = stand < 0 ? Math.Min(_changes[h], -stake) : _changes[h] + (stand * stake);
            if (change != 0)
                _heads[_count++] = (person, Math.Clamp(change, -1, 1));
        }
    }

    /// <summary>Leaves of a prepared sanction what its mover sees: the victims' loss and a rival's gain. False if it wins nothing.</summary>
    public bool AsSeenBy(PersonId mover, in Move move)
    {
        var (own, gain, resents) = (compiled.HeadNumber(mover), 0.0, false);
        // Only the strongest leader pursues those who are already out, as by exile.
        if (sanctions.Hit == 0)
            return move.Target.IsNone || !dryRun.Expels(move.Target.Index) || (own >= 0 && blocs.IsStrongest(own));
        _count = 0;
        for (var left = sanctions.Hit; left != 0; left &= left - 1)
        {
            var head = BitOperations.TrailingZeroCount(left);
            var victim = compiled.Heads[head];
            var harm = dryRun.LowersRank(victim.Index) || move.Object == compiled.Scenario.Question?.Office.Index ? 0.5 : 0.25;
            _heads[_count++] = (victim, Math.Max(-1, Math.Min(_changes[head], -draws[compiled.Scenario.Pace.Stake])));
            var areRivals = compiled.IsContender(mover.Index) && head < compiled.Contenders;
            if (areRivals && Needs(own, head))
                return false;
            gain += areRivals && sanctions.Unearned == 0 ? harm * Fear(own, head) : 0;
            resents |= scene.Hostility(mover, victim) > 0;
        }
        if (gain != 0)
            _heads[_count++] = (mover, Math.Clamp(gain, -1, 1));
        return (gain > 0 || resents) && !sanctions.IsPointless;
    }

    // How much a contender fears another, against the one they fear most.
    private double Fear(int mover, int other)
    {
        var threats = blocs.Threat.AsSpan(mover * compiled.Contenders, compiled.Contenders);
        return threats[Lanes.FirstOfGreatest(threats)] is > 0 and var most ? Math.Max(0, threats[other]) / most : 1;
    }

    // Whether a contender needs another's help against an opponent who holds the prize.
    private bool Needs(int mover, int other)
    {
        if (blocs.AreOpposed(mover, other))
            return false;
        for (var k = 0; k < compiled.Contenders; k++)
        {
            if (blocs.AreOpposed(mover, k) && scene.Sits(compiled.Heads[k], new OrganId(compiled.Question.Prize)))
                return true;
        }
        return false;
    }

    /// <summary>Writes the own stake of each of several people.</summary>
    public void WriteOwn(ReadOnlySpan<PersonId> of, Span<double> own)
    {
        own.Clear();
        for (var i = 0; i < dryRun.Count; i++)
        {
            if (PersonId.Find(of, new PersonId(dryRun.Person(i))) is >= 0 and var at)
                own[at] = dryRun.Change(i);
        }
        foreach (var (head, change) in OfHeads)
        {
            if (PersonId.Find(of, head) is >= 0 and var at)
                own[at] = change;
        }
    }
}
