namespace Apparat.Simulation;

/// <summary>Which bodies meet this turn.</summary>
internal sealed class MeetingSchedule(CompiledScenario compiled, Clock clock, RunJournal journal)
{
    private const int Never = -1;

    // The last turn in which each body was called outside its calendar, and in which any was.
    private readonly int[] _calledIn = new int[compiled.Organs.Length];
    private int _anyCalledIn;

    /// <summary>The bodies whose meeting is put off.</summary>
    public bool[] PutOff { get; } = new bool[compiled.Organs.Length];

    /// <summary>The bodies that meet without a quorum.</summary>
    public bool[] Inquorate { get; } = new bool[compiled.Organs.Length];

    /// <summary>Whether any body meets this turn, late meetings included.</summary>
    public bool AnyMeets => compiled.AnyMeets[clock.Turn] || _anyCalledIn == clock.Turn;

    public void Reset()
    {
        Array.Clear(PutOff);
        Array.Clear(Inquorate);
        Array.Fill(_calledIn, Never);
        _anyCalledIn = Never;
    }

    /// <summary>Whether a body meets this turn and can act.</summary>
    public bool Meets(OrganId organ) =>
        (compiled.Meets[clock.Turn][organ.Index] || _calledIn[organ.Index] == clock.Turn)
        && !PutOff[organ.Index]
        && !Inquorate[organ.Index];

    public bool MeetsWithin(OrganId body, int days)
    {
        var calendar = compiled.Scenario.Calendar;
        var last = calendar.At(clock.Today.AddDays(days)).Index;
        for (var turn = clock.Turn; turn <= Math.Min(last, compiled.Turns - 1); turn++)
        {
            if (turn == clock.Turn ? Meets(body) : compiled.Meets[turn][body.Index])
                return true;
        }
        return false;
    }

    public void Call(OrganId meeting, Turn when)
    {
        if (when.Index == clock.Turn)
            _anyCalledIn = _calledIn[meeting.Index] = clock.Turn;
        journal.Note(FingerprintEventKind.MeetingSet, compiled.Organs[meeting.Index].Key, (ulong)when.Index);
    }

    public void Postpone(int organ) => PutOff[organ] = true;

    public void ClearPostponements() => Array.Clear(PutOff);

    public void MissQuorum(int organ) => Inquorate[organ] = true;

    public void ClearQuorums() => Array.Clear(Inquorate);
}
