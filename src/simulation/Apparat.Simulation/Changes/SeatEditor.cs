namespace Apparat.Simulation;

/// <summary>Seats and unseats people. Every change of a holder passes here, so that terms, ties and the journal follow it.</summary>
internal sealed class SeatEditor(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    SeatTable seats,
    LeaderPowerOverPersons dependences,
    TieEditor tieBook,
    TenureHazards tenures,
    ServiceHistory service,
    Situation scene
)
{
    private readonly (SeatGivenUp Limit, int Provision)[][] _givenUp = compiled.LimitsBy<SeatGivenUp>(g => g.Organs);
    private readonly (DependentPosts Limit, int Provision)[][] _dependent = compiled.LimitsBy<DependentPosts>(d => [d.Body]);

    /// <summary>By seat: the faction leader to whom its holder owes it; -1 for nobody.</summary>
    public int[] Appointer { get; } = new int[compiled.Seats];

    public void Vacate(Seat seat) => Empty(compiled.Flat(seat));

    public void Place(PersonId person, Seat seat)
    {
        var flat = compiled.Flat(seat);
        var p = person.Index;
        if (seats.Holder[flat] == p)
            return;
        if (seats.Holder[flat] >= 0)
            Empty(flat);
        foreach (var (limit, provision) in seats.Of(p).Length == 0 ? [] : _givenUp[seat.Organ.Index])
        {
            if (
                limit.Of(scene, person, seat.Organ) is { } other
                && seats.SeatOf(p, other.Index) is >= 0 and var given
                && compliance.Decides(provision, compiled.SeatKey[given])
            )
                Empty(given);
        }
        Take(p, flat);
        Appointer[flat] = journal.Hand;
        journal.Note(FingerprintEventKind.Seated, compiled.PersonKey[p], compiled.SeatKey[flat]);
        if (journal.Trace is not null)
            Tell(TraceKind.Placed, p, flat);
        LeaveOtherParts(p, seat.Organ.Index);
        // The holder of an office sits in its body: a newcomer takes an empty seat there.
        if (
            compiled.Organs[seat.Organ.Index].OfficeOf is { } body
            && !seats.Sits(p, body.Index)
            && seats.EmptyIn(body.Index) is >= 0 and var free
        )
            Place(person, compiled.AsSeat(free));
    }

    /// <summary>Seats someone whatever the rules say. They also get the seat that it takes to keep this one.</summary>
    public void Install(PersonId person, int organ, int predecessor = -1, int depth = 0)
    {
        // Pools can lead in a circle.
        if (seats.Sits(person.Index, organ) || depth == SeatTable.MostAPerson)
            return;
        if (compiled.Organs[organ].OfficeOf is { } body)
            Install(person, body.Index, seats.HolderOf(organ), depth + 1);
        else if (compiled.Organs[organ] is { Closed: true, Pool: [var first, ..] pools } && !BelongsToAny(person, pools.AsSpan()))
            Install(person, first.Index, depth: depth + 1);
        var room = -1;
        foreach (var seat in compiled.OwnSeats(organ))
        {
            if (seats.IsInUse(seat) && (room < 0 || Claim(seat).CompareTo(Claim(room)) < 0))
                room = seat;
        }
        if (room >= 0 && !seats.Sits(person.Index, organ))
            Place(person, compiled.AsSeat(room));

        // The weakest claim gives way.
        (bool IsHeld, bool ByAnother, bool IsNamed, int Since) Claim(int seat) =>
            (seats.Holder[seat] >= 0, seats.Holder[seat] != predecessor, seats.Holder[seat] < compiled.People, seats.Since[seat]);
    }

    private bool BelongsToAny(PersonId person, ReadOnlySpan<OrganId> bodies)
    {
        foreach (var body in bodies)
        {
            if (scene.Belongs(person, body))
                return true;
        }
        return false;
    }

    /// <summary>Seats someone on the first day, with credit to nobody. Does nothing if no seat is free.</summary>
    public void SeatAtStart(int person, int organ) => SeatAtStart(person, organ, seats.EmptyIn(organ));

    /// <summary>The same in one empty seat of the organ.</summary>
    public void SeatAtStart(int person, int organ, int seat)
    {
        if (seat >= 0 && !seats.Sits(person, organ))
        {
            Take(person, seat);
            Appointer[seat] = -1;
            journal.Note(FingerprintEventKind.Seated, compiled.PersonKey[person], compiled.SeatKey[seat]);
        }
    }

    /// <summary>Gives a member another seat number in the same body; their tenure goes on.</summary>
    public void Move(int from, int to)
    {
        var (person, since) = (seats.Holder[from], seats.Since[from]);
        seats.Leave(from, clock.Turn);
        seats.Take(person, to, since);
        tenures.Move(from, to);
        Appointer[to] = Appointer[from];
        Touched(person);
    }

    public void Empty(int seat)
    {
        var person = seats.Holder[seat];
        if (person < 0)
            return;
        seats.Leave(seat, clock.Turn);
        tenures.End(seat);
        service.Leaves(person, compiled.SeatOrgan[seat]);
        Touched(person);
        journal.Note(FingerprintEventKind.Vacated, compiled.PersonKey[person], compiled.SeatKey[seat]);
        if (journal.Trace is not null)
            Tell(TraceKind.Left, person, seat);
        LeavePosts(person, compiled.SeatOrgan[seat]);
        if (compiled.Organs[compiled.SeatOrgan[seat]].PartOf is { } whole && !seats.Sits(person, whole.Index))
            LeavePosts(person, whole.Index);
    }

    // An entry is large, so a method that builds one is slow to enter even where there is no trace.
    private void Tell(TraceKind kind, int person, int seat) =>
        journal.Tell(
            new TraceEntry(
                new(clock.Turn),
                kind,
                new(person),
                new(journal.Hand),
                new(compiled.SeatOrgan[seat]),
                journal.Means,
                compiled.AsSeat(seat).Number
            )
        );

    private void LeaveOtherParts(int person, int part)
    {
        foreach (var other in compiled.Organs[part].PartOf is { } whole ? compiled.Joins[whole.Index] : [])
        {
            if (other != part && seats.SeatOf(person, other) is >= 0 and var seat)
                Empty(seat);
        }
    }

    // Anyone who leaves a body cannot hold its offices, or the posts that depend on it. A record says itself who leaves.
    private void LeavePosts(int person, int body)
    {
        foreach (var office in compiled.Offices[body])
        {
            if (seats.Holder[compiled.SeatOffset[office]] == person)
                Empty(compiled.SeatOffset[office]);
        }
        foreach (var (limit, provision) in clock.IsReplaying ? [] : _dependent[body])
        {
            foreach (var post in limit.Posts)
            {
                if (seats.SeatOf(person, post.Index) is >= 0 and var seat && compliance.Decides(provision, compiled.SeatKey[seat]))
                    Empty(seat);
            }
        }
    }

    private void Take(int person, int seat)
    {
        if (seats.Of(person).Length == SeatTable.MostAPerson)
            Empty(seats.Of(person)[0]);
        seats.Take(person, seat, clock.Turn);
        tenures.Begin(seat, endless: IsHead(person) && !compiled.Organs[compiled.SeatOrgan[seat]].HeadsLeave);
        service.Takes(person, compiled.SeatOrgan[seat]);
        Touched(person);
    }

    private void Touched(int person)
    {
        dependences.SeatsChanged(person);
        tieBook.SeatsChanged(person);
    }

    private bool IsHead(int person) => person < compiled.People && compiled.HeadOf[person] >= 0;
}
