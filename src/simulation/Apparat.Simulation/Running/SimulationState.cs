namespace Apparat.Simulation;

/// <summary>
/// The one place where the parts of a run are made, given what they need, and reset. Each worker owns one. No part knows this class, and each
/// is given only parts that were made before it.
/// </summary>
internal sealed partial class SimulationState
{
    public SimulationState(CompiledScenario compiled)
    {
        Compiled = compiled;
        Scene = new RunSituation(this);
        MakeTables();
        MakePower();
        MakeSides();
        MakeChanges();
        MakeVotes();
        MakeRoutine();
        MakeElections();
        MakeMeetings();
        MakeHistory();
    }

    public CompiledScenario Compiled { get; }
    public Situation Scene { get; }
    public ChangeCounters Revision { get; } = new();

    /// <summary>Everything that has happened until now, and the state to which it led.</summary>
    public Fingerprint Fingerprint
    {
        get
        {
            var all = Journal.Events;
            all.Add(FinalStateFingerprint.Of(this));
            return all.Value;
        }
    }

    /// <summary>Puts everything back to the first day of a run.</summary>
    public void Reset(ulong seed, int run)
    {
        Clock.Reset();
        Journal.Reset();
        Draws.Reset(seed, run);
        AccrueOver(Compiled.MonthsATick);
        Seats.Reset(Draws[Compiled.Scenario.Constants.BestSeat]);
        Loyalties.Reset(Draws[Compiled.Scenario.Constants.WeakestTie]);
        Compliance.Reset();
        Rulebook.Reset();
        Population.Reset();
        Sittings.Reset();
        Blocs.Reset();
        Deeds.Reset();
        ElectorClasses.Reset();
        Papers.Reset();
        Hearsay.Reset();
        Followings.Reset();
        Dependences.Reset();
        Renewals.Reset();
        BodySizes.Reset();
        Opinions.Reset();
        TieBook.Reset();
        Contest.Reset();
        Gathering.Reset();
        Convocation.Reset();
        Struggle.Reset();
        Precedents.Reset();
        Founders.Reset();
        Submissions.Reset();
        Appointees.Reset();
        SharedLists.Reset();
        Sanctions.Reset();
        Promises.Reset();
        Divisions.Reset();
        Exposure.Reset();
        Newcomers.Reset();
        Attendance.Reset();
        Service.Reset();
        Caretakers.Reset();
        Suspensions.Reset();
        MotionsOnNotice.Reset();
        Motions.Reset();
        Rotation.Reset();
        Tenures.Reset();
        Candidates.ReadmitAll();
        ClientOffices.Reset();
        Police.Reset();
        Pensions.Reset();

        Loyalties.PrepareFading(Scene);
        FirstDay.Prepare();
        Clock.HasBegun = true;
        Papers.AssessDamage();
        Draws.LeaveFirstDay();
    }

    /// <summary>Scales monthly rates to a turn of some months.</summary>
    public void AccrueOver(double months)
    {
        Draws.AccrueOver(months);
        NaturalTurnover.RatesChanged();
    }

    /// <summary>Each mechanism that weighs motions has a menu of its own, since one may ask while another is choosing.</summary>
    public MotionMenu NewMenu() => new(Compiled, Clock, Draws, Journal, Compliance, Tally, Floor, Sittings, MatterQuorums, Scene);

    /// <summary>Only a run that is steered needs one.</summary>
    public PlayerViewBuilder NewOutlook() =>
        new(Compiled, Seats, Sittings, Deeds, Contest, Floor, Sides, Sanctions, GivenMotions, Placements, Scene);

    private VoterTable NewVoters(int most) => new(Compiled, Population, Seats, Loyalties, Dependences, Stakes, Scene, most);
}
