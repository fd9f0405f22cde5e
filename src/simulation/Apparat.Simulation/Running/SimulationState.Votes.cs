namespace Apparat.Simulation;

// The vote on a motion, from the tally to vetoes and referendums.
internal sealed partial class SimulationState
{
    public CastingVotes CastingVotes { get; private set; } = null!;
    public VoteResponsibility Divisions { get; private set; } = null!;
    public SingleVoterEvaluator Onlooker { get; private set; } = null!;
    public ClauseLeanings ClauseLeanings { get; private set; } = null!;
    public MatterQuorumChecker MatterQuorums { get; private set; } = null!;
    public Recusals Recusals { get; private set; } = null!;
    public MotionForecastAndTally Tally { get; private set; } = null!;
    public VetoResolver Vetoes { get; private set; } = null!;
    public SeatPromises Promises { get; private set; } = null!;
    public RepealReferendums Referendums { get; private set; } = null!;
    public MotionVoteRunner Floor { get; private set; } = null!;
    public MeetingConvener Convocation { get; private set; } = null!;
    public MoverSelector Agenda { get; private set; } = null!;

    private void MakeVotes()
    {
        CastingVotes = new(Compiled, Compliance, Officers, Gathering);
        Divisions = new(Compiled);
        Onlooker = new(Clock, Revision, Gathering, Scene, NewVoters);
        ClauseLeanings = new(Compiled, Rulebook, Compliance);
        MatterQuorums = new(Compiled, Compliance, Rolls, Gathering);
        Recusals = new(Compiled, Compliance);
        Tally = new(
            Compiled,
            Revision,
            Clock,
            Draws,
            Loyalties,
            Sides,
            Stakes,
            Stances,
            Gathering,
            CastingVotes,
            Divisions,
            Onlooker,
            ClauseLeanings,
            Candidates,
            Recusals,
            Scene
        );
        Vetoes = new(Compiled, Clock, Draws, Journal, Compliance, Rulebook, Population, Officers, Sittings, Tally);
        Promises = new(
            Compiled,
            Clock,
            Draws,
            Journal,
            Compliance,
            Population,
            Seats,
            Officers,
            TieBook,
            SeatEditor,
            Gathering,
            Tally,
            Eligibility,
            Candidates,
            Scene
        );
        Referendums = new(Compiled, Clock, Journal, Compliance, Rolls, Gathering, MatterQuorums, Tally);
        Floor = new(
            Compiled,
            Deeds,
            Precedents,
            Founders,
            Sanctions,
            Blocs,
            Submissions,
            new Defeats(Compiled, Clock, Draws, Blocs, Precedents, Struggle, Sanctions, Scene),
            Draws,
            Journal,
            Population,
            Seats,
            TieBook,
            Editor,
            Sides,
            Gathering,
            Tally,
            Vetoes,
            Promises,
            Candidates,
            Referendums,
            Scene
        );
        Convocation = new(Compiled, Clock, Draws, Journal, Compliance, Rulebook, Sittings, Scene);
        Agenda = new(Compiled, Clock, Draws, Compliance, Population, Officers, Loyalties, Gathering);
    }
}
