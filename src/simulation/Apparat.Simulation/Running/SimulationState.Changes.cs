namespace Apparat.Simulation;

// What changes seats and bodies, and who may take a seat.
internal sealed partial class SimulationState
{
    public Suspensions Suspensions { get; private set; } = null!;
    public TenureHazards Tenures { get; private set; } = null!;
    public StaggeredTermRotation Rotation { get; private set; } = null!;
    public ServiceHistory Service { get; private set; } = null!;
    public SeatEditor SeatEditor { get; private set; } = null!;
    public BodyResizer BodySizes { get; private set; } = null!;
    public RunEligibility Eligibility { get; private set; } = null!;
    public CandidateFinder Candidates { get; private set; } = null!;
    public MotionAndEventApplier Editor { get; private set; } = null!;

    private void MakeChanges()
    {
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
    }
}
