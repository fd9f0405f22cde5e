namespace Apparat.Simulation;

/// <summary>
/// The one place where the parts of a run are made, given what they need, and reset. Each worker owns one. No part knows this class, and each
/// is given only parts that were made before it.
/// </summary>
internal sealed class SimulationState
{
    public SimulationState(CompiledScenario compiled)
    {
        Compiled = compiled;
        Scene = new RunSituation(this);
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
        DryRun = new(Compiled, Draws, Compliance, Population, Seats, Officers, Loyalties, Newcomers, Rolls, Papers, Scene);
        Sanctions = new(Compiled, Draws, Compliance, Blocs, Founders, DryRun, Scene);
        var stances = new VotingDeeds(Compiled, Population, Seats, Deeds, Scene);
        var pacts = new AllianceDeeds(Compiled, Draws, Blocs, Deeds);
        Sides = new(Compiled, Loyalties, Draws, Population, Blocs, Submissions, Sanctions, stances, Scene);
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
        Suspensions = new(Compiled, Clock, Population);
        Tenures = new(Compiled);
        Rotation = new(Compiled, Clock, Draws, Compliance, Rulebook, Seats);
        Service = new(Compiled, Clock, Compliance, Seats, Rotation, Scene);
        SeatEditor = new(Compiled, Clock, Journal, Compliance, Seats, Dependences, TieBook, Tenures, Service, Scene);
        BodySizes = new(Compiled, Clock, Journal, Rulebook, Population, Seats, SeatEditor);
        Eligibility = new(Compiled, Compliance, Seats, Scene);
        Candidates = new(Compiled, Loyalties, Blocs, Population, Clock, Draws, Seats, Eligibility);
        Editor = new(
            Compiled,
            Precedents,
            BodySizes,
            Clock,
            Draws,
            Journal,
            Rulebook,
            Population,
            Seats,
            Loyalties,
            Sittings,
            Membership,
            Newcomers,
            Hearsay,
            Postscripts,
            Struggle,
            Opinions,
            TieBook,
            Suspensions,
            SeatEditor,
            Candidates,
            Scene
        );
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
            stances,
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
        Police = new(
            Compiled,
            Clock,
            Draws,
            Journal,
            Compliance,
            Population,
            Seats,
            Loyalties,
            Blocs,
            Membership,
            Struggle,
            Precedents,
            Editor
        );
        var ages = new Ages(Compiled, Clock);
        Deaths = new(Compiled, Clock, Draws, Population, ages, Editor, Scene);
        Pensions = new(
            Compiled,
            Clock,
            Draws,
            Journal,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Sittings,
            Blocs,
            ages,
            SeatEditor,
            Candidates,
            Floor,
            Scene
        );
        Exposure = new(Compiled, Clock, Compliance, Rulebook, Population, Seats, Gathering, Floor, NewMenu());
        Convocation = new(Compiled, Clock, Draws, Journal, Compliance, Rulebook, Sittings, Scene);
        Caretakers = new(Compiled, Clock, Compliance, Seats, SeatEditor, Convocation, Eligibility);
        PersonalTerms = new(Compiled, Clock, Draws, Journal, Compliance, Rulebook, Seats, SeatEditor);
        Retirements = new(Compiled, Clock, Journal, Compliance, Seats, SeatEditor);
        NaturalTurnover = new(Compiled, Clock, Draws, Journal, Seats, TieBook, Tenures, SeatEditor);
        HeadRoutine = new(
            Compiled,
            Deeds,
            Founders,
            Clock,
            Draws,
            Journal,
            Compliance,
            Rulebook,
            Population,
            Seats,
            Officers,
            Loyalties,
            Sittings,
            Membership,
            Newcomers,
            Rolls,
            Papers,
            Hearsay,
            Struggle,
            TieBook,
            Tenures,
            Floor,
            Scene
        );
        Attendance = new(Compiled, Clock, Journal, Compliance, Seats, Sittings, Rolls, SeatEditor, Gathering, Convocation);
        Agenda = new(Compiled, Clock, Draws, Compliance, Population, Officers, Loyalties, Gathering);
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
        FirstTies = new(Compiled, Draws, Loyalties, Membership);
        FirstDay = new(Compiled, Draws, Population, Seats, SeatEditor, Candidates, FirstTies);
        DatedEvents = new(Compiled, Compliance, Clock, Journal, Editor, Scene);
        RecordedSeats = new(
            Compiled,
            Clock,
            Population,
            Seats,
            Compliance,
            Officers,
            TieBook,
            SeatEditor,
            Sittings,
            SharedLists,
            Sanctions,
            Renewals,
            Reelection
        );
    }

    public CompiledScenario Compiled { get; }
    public Situation Scene { get; }

    public ChangeCounters Revision { get; } = new();
    public Clock Clock { get; }
    public RandomDraws Draws { get; }
    public RunJournal Journal { get; }
    public ProvisionCompliance Compliance { get; }
    public RulesInForce Rulebook { get; }
    public Population Population { get; }
    public SeatTable Seats { get; }
    public ActingOfficerResolver Officers { get; }
    public LoyaltyTable Loyalties { get; }
    public MeetingSchedule Sittings { get; }
    public AllianceState Blocs { get; }
    public ElectorClasses ElectorClasses { get; }

    public BranchMembership Membership { get; }
    public NewMemberCohorts Newcomers { get; }
    public ProxyVotes Proxies { get; }
    public OrdinaryMemberCounts Rolls { get; }

    public DocumentStates Papers { get; }
    public DocumentsHeardInPart Hearsay { get; }
    public PostscriptAppender Postscripts { get; }
    public ElectorKnowledge CommonKnowledge { get; }

    public OpenIssues OpenIssues { get; }
    public ClientOffices ClientOffices { get; }
    public Police Police { get; }
    public LeaderPowerOverOrgans DependenceTable { get; }
    public LeaderPowerOverPersons Dependences { get; }
    public ConflictMemory Struggle { get; }
    public SettledQuestionsAndBans Precedents { get; }
    public FounderAuthority Founders { get; }
    public Submissions Submissions { get; }
    public NamedAppointees Appointees { get; }
    public AllianceSlateShares SharedLists { get; }
    public OpinionDynamics Opinions { get; }
    public TieEditor TieBook { get; }
    public FollowingHistory Followings { get; }
    public RunAllianceView Contest { get; }
    public OustingRiskEstimator Exposure { get; }

    public TenureHazards Tenures { get; }
    public StaggeredTermRotation Rotation { get; }
    public ServiceHistory Service { get; }
    public Suspensions Suspensions { get; }
    public InterimSeats Caretakers { get; }
    public PersonalTerms PersonalTerms { get; }
    public AgeLimitRetirements Retirements { get; }
    public DeathsOfAge Deaths { get; }
    public Pensions Pensions { get; }
    public TurnoverAndDismissals NaturalTurnover { get; }

    public SeatEditor SeatEditor { get; }
    public BodyResizer BodySizes { get; }
    public MotionAndEventApplier Editor { get; }
    public MotionDryRun DryRun { get; }
    public LeaderActionsWithoutMotion HeadRoutine { get; }

    public LeaderSides Sides { get; }
    public OffenceLedger Sanctions { get; }
    public MotionStakes Stakes { get; }
    public AssembledVoters Gathering { get; }
    public CastingVotes CastingVotes { get; }
    public VoteResponsibility Divisions { get; }
    public SingleVoterEvaluator Onlooker { get; }
    public ClauseLeanings ClauseLeanings { get; }
    public MatterQuorumChecker MatterQuorums { get; }
    public Recusals Recusals { get; }
    public MotionForecastAndTally Tally { get; }
    public VetoResolver Vetoes { get; }
    public SeatPromises Promises { get; }
    public RepealReferendums Referendums { get; }
    public MotionVoteRunner Floor { get; }

    public MeetingConvener Convocation { get; }
    public MeetingQuorumChecker Attendance { get; }
    public MoverSelector Agenda { get; }
    public MotionsOnNotice MotionsOnNotice { get; }
    public PetitionCollector Petitions { get; }
    public DueDocumentBusiness DueBusiness { get; }
    public RegularBusiness RegularBusiness { get; }
    public WrittenDecisions WrittenDecisions { get; }
    public ContentiousBusiness Motions { get; }

    public RunEligibility Eligibility { get; }
    public CandidateFinder Candidates { get; }
    public CandidateScorer Preferences { get; }
    public ElectorateBuilder Electorates { get; }
    public DelegateSelector Delegations { get; }
    public SingleSeatPoll Poll { get; }
    public MultiSeatPoll PaperPoll { get; }
    public MultiSeatElection JointElection { get; }
    public ConfirmationVotes Confirmations { get; }
    public SeatFiller SeatFiller { get; }
    public MidTermVacancies Vacancies { get; }
    public Reelection Reelection { get; }
    public EndOfTermElections Renewals { get; }

    public FirstDayLoyalties FirstTies { get; }
    public FirstDaySetup FirstDay { get; }
    public DatedEvents DatedEvents { get; }
    public RecordedSeatReplayer RecordedSeats { get; }

    public DeedTracker Deeds { get; }
    public MotionDeeds GivenMotions { get; }
    public PolicyPositionDeeds GivenPositions { get; }

    public AppointmentDeeds Placements { get; }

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
