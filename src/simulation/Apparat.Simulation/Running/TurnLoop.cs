namespace Apparat.Simulation;

/// <summary>Plays a run turn by turn, always in the same order of phases.</summary>
internal sealed class TurnLoop
{
    private readonly Action[] _phases;

    private readonly bool _hasPowers;
    private readonly bool _hasPersonalLimits;

    // What is struck in the course of a run: most often nothing.
    private readonly CompiledProvision[] _struck;

    /// <summary>A worker for a scenario; <paramref name="around"/> may put something around each phase, such as a clock.</summary>
    public TurnLoop(CompiledScenario compiled, Func<Phase, Phase>? around = null)
    {
        State = new SimulationState(compiled);
        _hasPowers = compiled.Rules.Any(r => r.Power is not null);
        _hasPersonalLimits = State.Retirements.IsUsed || State.PersonalTerms.IsUsed;
        _struck = Array.FindAll(compiled.Provisions, p => p.StruckFrom < compiled.Turns);
        _phases = [.. Phases(compiled).Where(p => p.IsUsed).Select(p => (around?.Invoke(p) ?? p).Run)];
    }

    public SimulationState State { get; }

    /// <summary>Names of the phases in the order in which they run.</summary>
    public IEnumerable<string> Schedule => Phases(State.Compiled).Select(p => p.Name);

    /// <summary>Plays run <paramref name="number"/> of a seed and shows the observer every turn once it is over.</summary>
    public void Play(ulong seed, int number, IRunObserver observer)
    {
        State.Reset(seed, number);
        observer.Begin(State);
        for (var turn = 0; turn < State.Compiled.Turns && turn <= observer.LastTurn; turn++)
        {
            PlayTurn(turn, seed, number);
            State.Clock.TurnIsOver = true;
            observer.EndTurn(State);
            State.Clock.TurnIsOver = false;
        }
        observer.End(State);
    }

    /// <summary>Plays the next turn of a run.</summary>
    public void PlayTurn(int turn, ulong seed, int number)
    {
        if (turn == State.Compiled.FreshFrom)
            State.Draws.Refresh(seed, number);
        Enter(turn);
        foreach (var phase in _phases)
            phase();
    }

    // The order of the phases is part of the model.
    private Phase[] Phases(CompiledScenario compiled) =>
        [
            new("dated events", State.DatedEvents.Run, compiled.Events.Length > 0),
            new("fixed terms end", State.Renewals.EndTerms),
            new("meetings called or put off", State.Convocation.Decide),
            new("petitions", State.Petitions.Play, _hasPowers),
            new("recorded seats (replay only)", State.RecordedSeats.Run, compiled.ReplayUntil >= 0),
            new("quorums", State.Attendance.Decide, State.Attendance.IsUsed),
            new("business that is due", State.DueBusiness.Run, _hasPowers || !compiled.Scenario.Documents.IsEmpty),
            new("perceptions and alliances", State.Contest.LookAround),
            new("dismissals and natural turnover", Turnover),
            new("promises kept and broken", State.Promises.Settle, _hasPowers),
            new("vacancies", State.Vacancies.Fill),
            new("regular business", State.RegularBusiness.Run, _hasPowers),
            new("motions", Motions, _hasPowers),
            new("elections", State.Renewals.HoldElections),
            new("service, tenure and discussion", State.TieBook.PassTime),
        ];

    private void Motions()
    {
        State.Motions.Run();
        State.WrittenDecisions.Run();
    }

    private void Turnover()
    {
        if (_hasPersonalLimits)
        {
            State.Retirements.Run();
            State.PersonalTerms.Run();
        }
        if (!State.Compiled.Scenario.Ageing.IsEmpty)
        {
            State.Deaths.Run();
            State.Pensions.Run();
        }
        if (State.Police.IsUsed)
            State.Police.Run();
        if (_hasPowers)
            State.HeadRoutine.PlayAll();
        State.NaturalTurnover.Wear();
        if (State.Deeds.Any)
            State.Placements.Run();
    }

    private void Enter(int turn)
    {
        State.Clock.Enter(turn);
        State.Loyalties.FadeUntil(State.Compiled.Ticks[turn]);
        if (turn == 0 || State.Compiled.Months[turn] != State.Compiled.Months[turn - 1])
            State.AccrueOver(State.Compiled.Months[turn]);

        State.ClientOffices.BeginTurn();
        State.Followings.Recall();
        State.Suspensions.Lift(State.Editor);
        State.Newcomers.EndWaiting();
        if (State.Deeds.Any)
            State.GivenPositions.Run();
        foreach (var p in _struck)
        {
            if (p.StruckFrom == turn && State.Compliance.ShareNow[p.Index] > 0)
                State.Compliance.SetShare(p.Index, 0);
        }
    }
}

/// <summary>Watches a run without touching it.</summary>
internal interface IRunObserver
{
    /// <summary>The turn after which it has seen enough, so that the run can stop.</summary>
    int LastTurn => int.MaxValue;

    void Begin(SimulationState state);

    void EndTurn(SimulationState state);

    void End(SimulationState state);
}

/// <summary>A step of a turn, with the name by which documents describe it. It is left out where a scenario does not use it.</summary>
internal sealed record Phase(string Name, Action Run, bool IsUsed = true);
