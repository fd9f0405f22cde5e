namespace Apparat.Simulation;

// How seats are filled: by ballot or appointment, in the middle of a term or at its end.
internal sealed partial class SimulationState
{
    public CandidateScorer Preferences { get; private set; } = null!;
    public ElectorateBuilder Electorates { get; private set; } = null!;
    public DelegateSelector Delegations { get; private set; } = null!;
    public SingleSeatPoll Poll { get; private set; } = null!;
    public MultiSeatPoll PaperPoll { get; private set; } = null!;
    public MultiSeatElection JointElection { get; private set; } = null!;
    public ConfirmationVotes Confirmations { get; private set; } = null!;
    public NamedAppointees Appointees { get; private set; } = null!;
    public SeatFiller SeatFiller { get; private set; } = null!;
    public AppointmentDeeds Placements { get; private set; } = null!;
    public MidTermVacancies Vacancies { get; private set; } = null!;
    public Reelection Reelection { get; private set; } = null!;
    public EndOfTermElections Renewals { get; private set; } = null!;

    private void MakeElections()
    {
        Preferences = new(Compiled, Gathering, Scene, NewVoters);
        Electorates = new(
            Compiled,
            Clock,
            Population,
            Loyalties,
            ElectorClasses,
            Membership,
            Rolls,
            Hearsay,
            CommonKnowledge,
            Gathering,
            NewVoters
        );
        Delegations = new(Compiled, Clock, Draws, Journal, Compliance, Seats, Loyalties, ElectorClasses, Membership, Hearsay);
        var ballots = new BallotDeeds(Compiled, Loyalties, Deeds, Gathering, Candidates, Electorates);
        Poll = new(Compiled, Clock, Draws, Candidates, Preferences, Electorates, ballots);
        PaperPoll = new(Compiled, Clock, Draws, Candidates, Preferences, Electorates, ballots);
        JointElection = new(Compiled, Compliance, Population, Seats, SeatEditor, Eligibility, Candidates, PaperPoll);
        Confirmations = new(Compiled, Compliance, Rulebook, Sittings, Tally);
        var favourites = new NominationDeeds(Compiled, Officers, Loyalties, Deeds, Candidates, Scene);
        Appointees = new(Compiled, Clock, Population, Seats, SeatEditor, Candidates);
        SeatFiller = new(
            Compiled,
            Deeds,
            Clock,
            Draws,
            Journal,
            Compliance,
            Population,
            Seats,
            Officers,
            Loyalties,
            Sittings,
            TieBook,
            Caretakers,
            SeatEditor,
            Confirmations,
            Candidates,
            Preferences,
            Electorates,
            Delegations,
            SharedLists,
            Poll,
            JointElection,
            favourites,
            Appointees,
            new TitlesForClients(Compiled, Clock, Journal, Compliance, Seats, Candidates),
            Scene
        );
        Placements = new(
            Compiled,
            Clock,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Officers,
            Loyalties,
            Deeds,
            TieBook,
            Candidates,
            favourites,
            SeatFiller
        );
        Vacancies = new(Compiled, Clock, Compliance, Rulebook, Seats, Sittings, MatterQuorums, SeatFiller);
        Reelection = new(
            Compiled,
            Deeds,
            SharedLists,
            Clock,
            Draws,
            Compliance,
            Seats,
            Officers,
            Loyalties,
            TieBook,
            Rotation,
            Service,
            SeatEditor,
            Floor,
            Agenda,
            Eligibility,
            Electorates
        );
        Renewals = new(
            Compiled,
            BodySizes,
            Clock,
            Journal,
            Rulebook,
            Seats,
            Sittings,
            ElectorClasses,
            Rolls,
            Rotation,
            Service,
            Caretakers,
            Convocation,
            Candidates,
            SeatFiller,
            Reelection,
            MatterQuorums
        );
    }
}
