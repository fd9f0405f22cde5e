namespace Apparat.Simulation;

// What power rests on: the members and their rolls, what they have heard, and who depends on whom.
internal sealed partial class SimulationState
{
    public SettledQuestionsAndBans Precedents { get; private set; } = null!;
    public FounderAuthority Founders { get; private set; } = null!;
    public Submissions Submissions { get; private set; } = null!;
    public ElectorClasses ElectorClasses { get; private set; } = null!;
    public AllianceSlateShares SharedLists { get; private set; } = null!;
    public BranchMembership Membership { get; private set; } = null!;
    public NewMemberCohorts Newcomers { get; private set; } = null!;
    public ProxyVotes Proxies { get; private set; } = null!;
    public OrdinaryMemberCounts Rolls { get; private set; } = null!;
    public DocumentStates Papers { get; private set; } = null!;
    public DocumentsHeardInPart Hearsay { get; private set; } = null!;
    public OpenIssues OpenIssues { get; private set; } = null!;
    public ClientOffices ClientOffices { get; private set; } = null!;
    public LeaderPowerOverOrgans DependenceTable { get; private set; } = null!;
    public LeaderPowerOverPersons Dependences { get; private set; } = null!;

    private void MakePower()
    {
        Precedents = new(Compiled, Draws, Compliance, Scene);
        Founders = new(Compiled, Draws, Scene);
        Submissions = new(Compiled, Blocs, Scene);
        ElectorClasses = new(Compiled, Revision, Population, Loyalties);
        SharedLists = new(Compiled, Revision, Clock, Draws, Population, Seats, Officers, Loyalties, Blocs, ElectorClasses);
        Membership = new(Compiled, Revision, Population, Seats, Loyalties);
        Newcomers = new(Compiled, Clock, Revision, Compliance, ElectorClasses);
        Proxies = new(Compiled, Clock, Draws, Compliance, Scene);
        Rolls = new(Compiled, Clock, Draws, Seats, ElectorClasses, Membership, Newcomers, Proxies, Compliance);
        Papers = new(Compiled, Clock, Draws, Seats, Rolls);
        Hearsay = new(Compiled, Revision, Clock, Journal, Loyalties, Sittings, Papers);
        OpenIssues = new(Compiled, Clock, Compliance);
        ClientOffices = new(Compiled, Revision, Officers, Loyalties, Population, Scene);
        DependenceTable = new(
            Compiled,
            Revision,
            Draws,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Officers,
            Rolls,
            SharedLists,
            ClientOffices
        );
        Dependences = new(Compiled, Draws, Compliance, Seats, DependenceTable);
    }
}
