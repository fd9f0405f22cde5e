namespace Apparat.Simulation;

// The tables that a run keeps: the time, the draws, the law, the people and their seats.
internal sealed partial class SimulationState
{
    public Clock Clock { get; private set; } = null!;
    public RandomDraws Draws { get; private set; } = null!;
    public RunJournal Journal { get; private set; } = null!;
    public ProvisionCompliance Compliance { get; private set; } = null!;
    public RulesInForce Rulebook { get; private set; } = null!;
    public Population Population { get; private set; } = null!;
    public SeatTable Seats { get; private set; } = null!;
    public DeedTracker Deeds { get; private set; } = null!;
    public ActingOfficerResolver Officers { get; private set; } = null!;
    public LoyaltyTable Loyalties { get; private set; } = null!;
    public MeetingSchedule Sittings { get; private set; } = null!;
    public AllianceState Blocs { get; private set; } = null!;
    public ConflictMemory Struggle { get; private set; } = null!;

    private void MakeTables()
    {
        Clock = new(Compiled);
        Draws = new(Compiled);
        Journal = new(Clock, Revision);
        Compliance = new(Compiled, Revision, Clock, Draws);
        Rulebook = new(Compiled, Compliance);
        Population = new(Compiled, Revision, Draws);
        Seats = new(Compiled, Revision);
        Deeds = new(Compiled, Clock, Population);
        Officers = new(Compiled, Compliance, Rulebook, Population, Seats);
        Loyalties = new(Compiled, Revision, Population);
        Sittings = new(Compiled, Clock, Journal);
        Blocs = new(Compiled);
        Struggle = new(Compiled, Clock);
    }
}
