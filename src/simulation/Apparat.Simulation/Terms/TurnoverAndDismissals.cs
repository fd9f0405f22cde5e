namespace Apparat.Simulation;

/// <summary>People leave their seats when enough has worn on their tenure: time, or a head who wants them out.</summary>
internal sealed class TurnoverAndDismissals(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    SeatTable seats,
    TieEditor tieBook,
    TenureHazards tenures,
    SeatEditor seatEditor
)
{
    private static readonly Purpose Threshold = Purpose.Of("tenure");

    // What nature adds to each hazard this turn.
    private readonly double[] _wear = new double[compiled.Seats];

    /// <summary>Parameters hold for a turn of another length, or for another run.</summary>
    public void RatesChanged()
    {
        for (var o = 0; o < compiled.Organs.Length; o++)
            _wear
                .AsSpan(compiled.SeatOffset[o], compiled.SeatsOf(o))
                .Fill(compiled.TurnoverSlot[o] is >= 0 and var slot ? draws.ValuesOfTurn[slot] : 0);
    }

    /// <summary>Nature wears all tenures for a turn, and those that have reached their limit end.</summary>
    public void Wear()
    {
        var (hazard, limit) = (tenures.Hazard, tenures.Limit);
        Lanes.AddScaled(hazard, 1, _wear);
        for (var seat = 0; seat < hazard.Length; seat++)
        {
            if (hazard[seat] <= 0 || hazard[seat] < (limit[seat] ??= Draw(seat)))
                continue;
            // While the record is replayed, the people it names sit as long as it says, and their hazard starts again.
            if (clock.IsReplaying && compiled.Record.Decides(seats.Holder[seat], compiled.SeatOrgan[seat]))
            {
                tenures.Begin(seat, endless: false);
                continue;
            }
            // What heads add to the hazard comes before what nature does: anyone who had reached their limit by then was dismissed.
            if (hazard[seat] - _wear[seat] >= limit[seat])
            {
                tieBook.After(new Deed(DeedKind.Removed, new PersonId(seats.Holder[seat]), PersonId.None, 1));
                journal.Watcher?.Dismissed(seat);
            }
            seatEditor.Empty(seat);
        }
    }

    private double Draw(int seat) =>
        draws.Chance.Exponential(Threshold, Key.Mix(compiled.SeatKey[seat], compiled.PersonKey[seats.Holder[seat]]), clock.Moment);
}
