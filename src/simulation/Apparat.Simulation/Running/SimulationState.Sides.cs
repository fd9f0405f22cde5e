namespace Apparat.Simulation;

// How people take sides: what a motion would do, who follows whom, and who is allied.
internal sealed partial class SimulationState
{
    public MotionDryRun DryRun { get; private set; } = null!;
    public OffenceLedger Sanctions { get; private set; } = null!;
    private VotingDeeds Stances { get; set; } = null!;
    public LeaderSides Sides { get; private set; } = null!;
    public MotionStakes Stakes { get; private set; } = null!;
    public AssembledVoters Gathering { get; private set; } = null!;
    public FollowingHistory Followings { get; private set; } = null!;
    public PostscriptAppender Postscripts { get; private set; } = null!;
    public ElectorKnowledge CommonKnowledge { get; private set; } = null!;
    public OpinionDynamics Opinions { get; private set; } = null!;
    public PolicyPositionDeeds GivenPositions { get; private set; } = null!;
    public TieEditor TieBook { get; private set; } = null!;
    public RunAllianceView Contest { get; private set; } = null!;

    private void MakeSides()
    {
        DryRun = new(Compiled, Draws, Compliance, Population, Seats, Officers, Loyalties, Newcomers, Rolls, Papers, Scene);
        Sanctions = new(Compiled, Draws, Compliance, Blocs, Founders, DryRun, Scene);
        Stances = new(Compiled, Population, Seats, Deeds, Scene);
        var pacts = new AllianceDeeds(Compiled, Draws, Blocs, Deeds);
        Sides = new(Compiled, Loyalties, Draws, Population, Blocs, Submissions, Sanctions, Stances, Scene);
        Stakes = new(Compiled, Draws, Population, Blocs, DryRun, Sanctions, Sides, Scene);
        Gathering = new(Compiled, Revision, Clock, Draws, Compliance, Population, Seats, ElectorClasses, Rolls, NewVoters);
        Followings = new(Compiled, Clock, Compliance, Population, Loyalties, Gathering, Scene);
        Postscripts = new(Compiled, Clock, Draws, Journal, Seats, Loyalties, Papers, Followings);
        CommonKnowledge = new(Compiled, Hearsay);
        Opinions = new(Compiled, Population, Seats, Scene);
        GivenPositions = new(Deeds, Population, Opinions);
        TieBook = new(Compiled, Deeds, Population, Seats, Loyalties, ElectorClasses, Membership, Dependences, Struggle, Opinions, Scene);
        Contest = new(
            Compiled,
            Revision,
            Founders,
            Submissions,
            Clock,
            Draws,
            Journal,
            Population,
            Seats,
            Sittings,
            Blocs,
            Followings,
            pacts,
            Scene
        );
    }
}
