namespace Apparat.Simulation;

// The business of meetings, and how it comes before them.
internal sealed partial class SimulationState
{
    public OustingRiskEstimator Exposure { get; private set; } = null!;
    public MeetingQuorumChecker Attendance { get; private set; } = null!;
    public MotionsOnNotice MotionsOnNotice { get; private set; } = null!;
    public PetitionCollector Petitions { get; private set; } = null!;
    public DueDocumentBusiness DueBusiness { get; private set; } = null!;
    public RegularBusiness RegularBusiness { get; private set; } = null!;
    public WrittenDecisions WrittenDecisions { get; private set; } = null!;
    public MotionDeeds GivenMotions { get; private set; } = null!;
    public ContentiousBusiness Motions { get; private set; } = null!;

    private void MakeMeetings()
    {
        Exposure = new(Compiled, Clock, Compliance, Rulebook, Population, Seats, Gathering, Floor, NewMenu());
        Attendance = new(Compiled, Clock, Journal, Compliance, Seats, Sittings, Rolls, SeatEditor, Gathering, Convocation);
        MotionsOnNotice = new(Compiled, Clock, Journal, Compliance, Population, Sittings, Floor, Convocation, NewMenu());
        Petitions = new(
            Compiled,
            Clock,
            Draws,
            Journal,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Sittings,
            Rolls,
            Tally,
            NewMenu(),
            MotionsOnNotice,
            Scene
        );
        DueBusiness = new(
            Compiled,
            Deeds,
            Clock,
            Compliance,
            Rulebook,
            Seats,
            Sittings,
            Papers,
            Hearsay,
            Editor,
            Floor,
            Agenda,
            NewMenu(),
            MatterQuorums,
            Scene
        );
        RegularBusiness = new(Compiled, Clock, Compliance, Rulebook, Sittings, Agenda, NewMenu(), MotionsOnNotice, Renewals, Scene);
        WrittenDecisions = new(Compiled, Clock, Draws, Compliance, Rulebook, Sittings, Floor, Agenda, NewMenu(), Petitions, Scene);
        GivenMotions = new(Compiled, Compliance, Rulebook, Sittings, Deeds, Tally, Floor, Agenda, Petitions, NewMenu(), Scene);
        Motions = new(
            Compiled,
            Blocs,
            Clock,
            Draws,
            Journal,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Sittings,
            Rolls,
            Floor,
            Agenda,
            NewMenu(),
            MotionsOnNotice,
            Petitions,
            GivenMotions,
            Scene
        );
    }
}
