namespace Apparat.Simulation;

/// <summary>While the record is replayed, named people sit where the record says; ties go on evolving by the model.</summary>
internal sealed class RecordedSeatReplayer(
    CompiledScenario compiled,
    Clock clock,
    Population population,
    SeatTable seats,
    ProvisionCompliance compliance,
    ActingOfficerResolver officers,
    TieEditor tieBook,
    SeatEditor seatEditor,
    MeetingSchedule sittings,
    AllianceSlateShares sharedLists,
    OffenceLedger sanctions,
    EndOfTermElections renewals,
    Reelection reelection
)
{
    public void Run()
    {
        if (!clock.IsReplaying)
            return;
        // The lists are agreed before their newcomers take their seats.
        foreach (var (_, congress) in sharedLists.All)
        {
            if (sittings.Meets(new OrganId(congress)))
                renewals.Assemble(congress);
        }
        var calendar = compiled.Scenario.Calendar;
        var day =
            clock.Turn == compiled.ReplayUntil
                ? compiled.Scenario.ReplayUntil!.Value
                : calendar.FirstDayOf(new Turn(clock.Turn + 1)).AddDays(-1);
        foreach (var organ in compiled.Record.Covers)
        {
            for (var k = 0; k < compiled.SeatsOf(organ); k++)
            {
                var person = seats.Holder[compiled.SeatOffset[organ] + k];
                if (person < 0 || person >= compiled.People || Sat(person, organ, day))
                    continue;
                seatEditor.Vacate(new Seat(new OrganId(organ), k));
                sanctions.NoteRecorded(new PersonId(person), organ);
            }
        }
        SeatBosses(day);
        foreach (var (person, organ, from, until) in compiled.Record.Tenures)
        {
            if (from > day || until <= day || seats.Sits(person, organ) || IsGone(person))
                continue;
            var seat = seats.EmptyIn(organ) is >= 0 and var empty ? empty : Unnamed(organ);
            if (seat < 0)
                continue;
            seatEditor.Place(new PersonId(person), compiled.AsSeat(seat));
            reelection.CreditListed(person, organ);
        }
    }

    private void SeatBosses(DateOnly day)
    {
        foreach (var (tenure, seat) in compiled.Record.Bosses)
        {
            var (boss, flat) = (tenure.Person.Index, compiled.Flat(seat));
            if (tenure.From > day || IsGone(boss))
                continue;
            var holds = seats.Holder[flat] == boss;
            if (tenure.Until <= day)
            {
                if (holds && !Sat(boss, seat.Organ.Index, day))
                    seatEditor.Empty(flat);
            }
            else if (!holds)
            {
                if (seats.SeatOf(boss, seat.Organ.Index) is >= 0 and var former)
                    seatEditor.Empty(former);
                seatEditor.Place(tenure.Person, seat);
                CreditAppointer(tenure.Person, seat.Organ.Index);
            }
        }
    }

    // The record does not say who chose a boss. As with a list, the appointer gets the credit as far as their power is used.
    private void CreditAppointer(PersonId boss, int organ)
    {
        foreach (var hold in compiled.Holds(Hold.Fill, organ))
        {
            if (officers.ActorOf(hold.From) is not (>= 0 and var appointer) || compliance.ShareNow[hold.Provision] <= 0)
                continue;
            compliance.Use(hold.Provision);
            tieBook.Credit(boss, new PersonId(appointer), compliance.ShareNow[hold.Provision]);
            return;
        }
    }

    // No motion is put during the replay, so only a dated event can have expelled anybody.
    private bool IsGone(int person) => population.Standing[person] is Standing.Dead or Standing.Expelled;

    private bool Sat(int person, int organ, DateOnly day)
    {
        foreach (var t in compiled.Record.Tenures)
        {
            if (t.Person == person && t.Organ == organ && t.From <= day && t.Until > day)
                return true;
        }
        return false;
    }

    private int Unnamed(int organ)
    {
        for (var k = 0; k < Math.Min(seats.Size[organ], compiled.SeatsOf(organ)); k++)
        {
            if (seats.Holder[compiled.SeatOffset[organ] + k] >= compiled.People)
                return compiled.SeatOffset[organ] + k;
        }
        return -1;
    }
}
