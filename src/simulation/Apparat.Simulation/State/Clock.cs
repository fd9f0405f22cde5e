namespace Apparat.Simulation;

/// <summary>Where a run stands in time.</summary>
internal sealed class Clock(CompiledScenario compiled)
{
    public int Turn { get; set; }

    /// <summary>Whether the turn has been played and is only looked at now.</summary>
    public bool TurnIsOver { get; set; }

    /// <summary>The time part of every random address: the absolute month, or where turns are not months the number of their first day.</summary>
    public int Moment { get; set; }

    public DateOnly Today { get; set; }

    /// <summary>The length of the turn in months.</summary>
    public double Months { get; set; }

    /// <summary>Whether the first day has been laid out: who sat where before it is not known.</summary>
    public bool HasBegun { get; set; }

    /// <summary>Whether this turn still follows the historical record.</summary>
    public bool IsReplaying => Turn <= compiled.ReplayUntil;

    public void Reset()
    {
        Enter(0);
        (Today, Months, HasBegun) = (compiled.Scenario.Calendar.From, compiled.MonthsATick, false);
    }

    public void Enter(int turn)
    {
        Turn = turn;
        (Today, Moment) = compiled.Starts[turn];
        Months = compiled.Months[turn];
    }
}
