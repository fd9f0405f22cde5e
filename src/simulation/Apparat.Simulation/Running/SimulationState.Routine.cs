namespace Apparat.Simulation;

// What goes on between meetings: the police, old age, terms that end, and what leaders do by themselves.
internal sealed partial class SimulationState
{
    public Police Police { get; private set; } = null!;
    public DeathsOfAge Deaths { get; private set; } = null!;
    public Pensions Pensions { get; private set; } = null!;
    public InterimSeats Caretakers { get; private set; } = null!;
    public PersonalTerms PersonalTerms { get; private set; } = null!;
    public AgeLimitRetirements Retirements { get; private set; } = null!;
    public TurnoverAndDismissals NaturalTurnover { get; private set; } = null!;
    public LeaderActionsWithoutMotion HeadRoutine { get; private set; } = null!;

    private void MakeRoutine()
    {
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
    }
}
