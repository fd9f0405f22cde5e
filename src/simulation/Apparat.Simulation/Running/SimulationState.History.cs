namespace Apparat.Simulation;

// What is given from outside: the first day, the dated events and the recorded seats.
internal sealed partial class SimulationState
{
    public FirstDayLoyalties FirstTies { get; private set; } = null!;
    public FirstDaySetup FirstDay { get; private set; } = null!;
    public DatedEvents DatedEvents { get; private set; } = null!;
    public RecordedSeatReplayer RecordedSeats { get; private set; } = null!;

    private void MakeHistory()
    {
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
}
