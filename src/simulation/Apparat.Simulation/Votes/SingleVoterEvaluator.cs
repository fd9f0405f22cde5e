namespace Apparat.Simulation;

/// <summary>A person who weighs the motion on the floor alone, voter or not.</summary>
internal sealed class SingleVoterEvaluator(
    Clock clock,
    ChangeCounters revision,
    AssembledVoters gathering,
    Situation scene,
    Func<int, VoterTable> newVoters
)
{
    private readonly VoterTable _alone = newVoters(1);
    private readonly double[] _utility = new double[1];
    private (int Person, int Turn, int Seating, int Minds) _since = (-1, -1, -1, -1);

    /// <summary>Who looks on from now on, and the value of what they were promised.</summary>
    public void Be(int person, double promised = 0)
    {
        var now = (person, clock.Turn, revision.Seating, revision.Minds);
        if (_since != now)
            _alone.Be(person);
        _since = now;
        _alone.Promises[0] = promised;
    }

    /// <summary>The sum of some motives for this person, in log-odds.</summary>
    public double Sum(Motive[] motives, in Move move)
    {
        _utility[0] = 0;
        gathering.Deciding = _alone;
        foreach (var motive in motives)
            motive.Add(scene, move, _alone.People, _utility);
        gathering.Deciding = gathering.Voters;
        return _utility[0];
    }
}
