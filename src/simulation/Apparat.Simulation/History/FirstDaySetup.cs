namespace Apparat.Simulation;

/// <summary>How a run begins: qualities that are changed, who follows whom, and who sits where.</summary>
internal sealed class FirstDaySetup(
    CompiledScenario compiled,
    RandomDraws draws,
    Population population,
    SeatTable seats,
    SeatEditor seatEditor,
    CandidateFinder candidates,
    FirstDayLoyalties firstTies
)
{
    private static readonly Purpose HolderLot = Purpose.Of("other holder");
    private static readonly Purpose PoolLot = Purpose.Of("first of the pool");
    private static readonly Purpose QualityLot = Purpose.Of("other qualities");

    private readonly (int Person, int Organ, int Branch)[] _bosses =
    [
        .. from person in compiled.Scenario.Cast.People
        where person.LeadsBranch is not null
        from organ in compiled.Organs.Where(o => o.LeadsBranches).Take(1)
        let branch = compiled.Scenario.Cast.BranchCalled(person.LeadsBranch!)
        where branch >= 0
        orderby branch
        select (person.Id.Index, organ.Id.Index, branch),
    ];

    /// <summary>Lays out the first day of a run whose state is empty.</summary>
    public void Prepare()
    {
        ChangeQualities();
        firstTies.Draw();
        SeatTheBosses();
        SeatTheFirst();
        SeatTheUnnamed();
        FillFromPools();
    }

    private void ChangeQualities()
    {
        foreach (var change in compiled.Scenario.Qualities)
        {
            var person = change.Person.Index;
            var others = compiled.Scenario.Cast.Contenders.Length - 1;
            if (others <= 0)
                continue;
            var lot = draws.Chance.Below(others, QualityLot, compiled.PersonKey[person], 0);
            for (var t = 0; t < TraitSampler.Count; t++)
                population.SetTrait(person, (Trait)t, change.FromAnother ? OfAnother(person, lot, (Trait)t) : MedianOfContenders((Trait)t));
        }
    }

    // Others are counted in order of key, so that the order of the file does not matter.
    private double OfAnother(int person, int lot, Trait trait)
    {
        Span<int> order = stackalloc int[compiled.Scenario.Cast.Contenders.Length];
        for (var i = 0; i < order.Length; i++)
            order[i] = compiled.Heads[i].Index;
        order.Sort((a, b) => compiled.PersonKey[a].CompareTo(compiled.PersonKey[b]));
        var seen = 0;
        foreach (var other in order)
        {
            if (other != person && seen++ == lot)
                return population.TraitOf(other, trait);
        }
        return population.TraitOf(person, trait);
    }

    private double MedianOfContenders(Trait trait)
    {
        Span<double> values = stackalloc double[compiled.Scenario.Cast.Contenders.Length];
        for (var i = 0; i < values.Length; i++)
            values[i] = population.TraitOf(compiled.Heads[i].Index, trait);
        values.Sort();
        var n = values.Length;
        return n % 2 == 1 ? values[n / 2] : 0.5 * (values[(n / 2) - 1] + values[n / 2]);
    }

    private void SeatTheBosses()
    {
        foreach (var (boss, organ, branch) in _bosses)
            seatEditor.SeatAtStart(boss, organ, compiled.SeatOffset[organ] + branch);
    }

    private void SeatTheFirst()
    {
        foreach (var p in compiled.PeopleByKey)
        {
            var person = compiled.Scenario.Cast.People[p];
            foreach (var organ in person.Holds)
                seatEditor.SeatAtStart(person.Id.Index, organ.Index);
        }
        foreach (var change in compiled.Scenario.Holders)
        {
            var office = change.Office.Index;
            var body = compiled.Organs[office].OfficeOf?.Index ?? -1;
            var old = seats.Holder[compiled.SeatOffset[office]];
            var oldBodySeat = old < 0 || body < 0 ? -1 : SeatIn(body, old);
            if (old >= 0)
                seatEditor.Vacate(new Seat(change.Office, 0));
            if (change.OneOf.IsEmpty)
                continue;
            var lot = draws.Chance.Below(change.OneOf.Length, HolderLot, compiled.Organs[office].Key, 0);
            var next = change.OneOf.OrderBy(p => compiled.PersonKey[p.Index]).ElementAt(lot).Index;
            if (body >= 0 && !seats.Sits(next, body))
            {
                if (oldBodySeat >= 0)
                    seatEditor.Empty(oldBodySeat);
                seatEditor.SeatAtStart(next, oldBodySeat >= 0 ? compiled.SeatOrgan[oldBodySeat] : body);
            }
            seatEditor.SeatAtStart(next, office);
        }
    }

    private int SeatIn(int body, int person) => compiled.OwnSeats(body).FirstOrDefault(seat => seats.Holder[seat] == person, -1);

    // Seats the record gives to nobody named are held by cadres on the first day, chosen by lot and owing nobody.
    private void SeatTheUnnamed()
    {
        foreach (var organ in compiled.ElectionOrder)
        {
            if (compiled.Organs[organ] is { IsOffice: true } or { Closed: true } || compiled.SeatsOf(organ) == 0)
                continue;
            for (var k = 0; k < seats.Size[organ]; k++)
            {
                var seat = compiled.SeatOffset[organ] + k;
                if (seats.Holder[seat] < 0 && candidates.Unnamed(seat) is { IsNone: false } cadre)
                    seatEditor.Place(cadre, compiled.AsSeat(seat));
            }
        }
    }

    // A pool may itself be waiting for its members, so this goes on until no more seats can be filled.
    private void FillFromPools()
    {
        var anyFilled = true;
        for (var round = 0; anyFilled && round < compiled.Organs.Length; round++)
        {
            anyFilled = false;
            foreach (var organ in compiled.ElectionOrder)
            {
                while (
                    compiled.Organs[organ].StartsFull
                    && seats.EmptyIn(organ) is >= 0 and var seat
                    && FromPool(seat) is { IsNone: false } person
                )
                {
                    seatEditor.Place(person, compiled.AsSeat(seat));
                    anyFilled = true;
                }
            }
        }
    }

    private PersonId FromPool(int seat)
    {
        var organ = compiled.SeatOrgan[seat];
        var body = compiled.Organs[organ].OfficeOf;
        var pool = body is { } own ? compiled.MemberSeats[own.Index] : compiled.PoolSeats[organ];
        var first = draws.Chance.Below(pool.Length, PoolLot, compiled.SeatKey[seat], 0);
        for (var i = 0; i < pool.Length; i++)
        {
            if (
                seats.Holder[pool[(first + i) % pool.Length]] is var person
                && person >= compiled.People
                && candidates.Eligible(person, organ)
            )
                return new PersonId(person);
        }
        return body is null ? candidates.Unnamed(seat) : PersonId.None;
    }
}
