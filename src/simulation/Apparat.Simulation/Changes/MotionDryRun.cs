namespace Apparat.Simulation;

/// <summary>Tries a motion out, to see whose standing it would change and by how much. Changes nothing.</summary>
internal sealed class MotionDryRun(
    CompiledScenario compiled,
    RandomDraws draws,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    NewMemberCohorts newcomers,
    OrdinaryMemberCounts rolls,
    DocumentStates papers,
    Situation scene
) : WorldEdit
{
    private const int Most = 16;

    // An assumption: readmission is worth as much to the expelled as a carried motion is to its sponsor. Exile, which all but rules it
    // out, costs the same.
    private const double Readmission = 0.25;
    private const double Rounding = 1e-9;
    private const int DaysAYear = 365;
    private readonly int[] _people = new int[Most];
    private readonly int[] _emptied = new int[Most * SeatTable.MostAPerson];
    private readonly double[] _gained = new double[Most];
    private readonly double[] _moved = new double[Most];
    private readonly bool[] _expelled = new bool[Most];
    private int _count;
    private int _emptiedCount;

    public override WorldView Now => scene;

    public void Reset() => _count = _emptiedCount = 0;

    public int Count => _count;

    public int Person(int i) => _people[i];

    /// <summary>While true, what is run is what happens if the motion fails: harm by documents counts the other way.</summary>
    public bool Otherwise { get; set; }

    /// <summary>Writes what it changes for each head; 0 for whom it does not touch.</summary>
    public void ChangesOfHeads(Span<double> into)
    {
        into.Clear();
        for (var i = 0; i < _count; i++)
        {
            if (compiled.HeadNumber(new(_people[i])) is >= 0 and var head)
                into[head] = Change(i);
        }
    }

    /// <summary>Rank after less rank before, over the highest rank, with what is won or lost without a seat.</summary>
    public double Change(int i) => RankChange(i) + _moved[i];

    /// <summary>Whether it leaves a person with a lower rank.</summary>
    public bool LowersRank(int person) => _people.AsSpan(0, _count).IndexOf(person) is >= 0 and var i && RankChange(i) < -Rounding;

    /// <summary>Whether it puts a person out of the organisation.</summary>
    public bool Expels(int person) => _people.AsSpan(0, _count).IndexOf(person) is >= 0 and var i && _expelled[i];

    /// <summary>Whether it takes any seat from a person.</summary>
    public bool Unseats(int person) => _emptied.AsSpan(0, _emptiedCount).ContainsAny(seats.Of(person));

    private bool Empties(int seat) => _emptied.AsSpan(0, _emptiedCount).Contains(seat);

    private double RankChange(int i)
    {
        var (best, all) = (_gained[i], _gained[i]);
        foreach (var seat in seats.Of(_people[i]))
        {
            if (!Empties(seat))
            {
                best = Math.Max(best, compiled.Rank[compiled.SeatOrgan[seat]]);
                all += compiled.Rank[compiled.SeatOrgan[seat]];
            }
        }
        return seats.RankOf(best, all) - seats.Rank[_people[i]];
    }

    public override void Vacate(Seat seat)
    {
        var flat = compiled.Flat(seat);
        if (seats.Holder[flat] is >= 0 and var person && _emptiedCount < _emptied.Length)
        {
            _emptied[_emptiedCount++] = flat;
            Add(person);
        }
    }

    public override void Place(PersonId person, Seat seat)
    {
        Vacate(seat);
        var i = Add(person.Index);
        if (i >= 0)
            _gained[i] = Math.Max(_gained[i], compiled.Rank[seat.Organ.Index]);
    }

    public override void Stand(PersonId person, Standing now)
    {
        if (now is not (Standing.Dead or Standing.Expelled or Standing.Exiled))
            return;
        foreach (var seat in seats.Of(person.Index))
        {
            if (_emptiedCount < _emptied.Length)
                _emptied[_emptiedCount++] = seat;
        }
        if (Add(person.Index) is not (>= 0 and var i))
            return;
        _expelled[i] = true;
        _moved[i] -= now == Standing.Exiled ? Readmission : 0;
    }

    public override void Tell(DocumentId document, OrganId audience) => Tell(document, audience, 1);

    public override void TellAll(DocumentId document) => Tell(document, compiled.Scenario.Documents[document.Index].Audiences[^1], 1);

    public override void TellPart(DocumentId document, OrganId audience, Parameter part) =>
        Tell(document, audience, Math.Clamp(draws[part], 0, 1));

    // A document read to an audience harms as far as that audience reaches, measured by the decisive body.
    private void Tell(DocumentId document, OrganId audience, double part)
    {
        var d = document.Index;
        if (papers.Heard[(d * compiled.Organs.Length) + audience.Index])
            return;
        var reach = part * Math.Min(1, (double)rolls.SizeOf(audience.Index) / Math.Max(1, rolls.SizeOf(compiled.Question.DecisiveBody)));
        foreach (var head in compiled.Heads)
        {
            var damage = papers.Damage(d, head.Index);
            if (damage > 0 && population.IsActive(head.Index) && Add(head.Index) is >= 0 and var i)
                _moved[i] += Otherwise ? reach * damage : -(reach * damage);
        }
    }

    public override void Steer(int issue, double position) { }

    /// <remarks>The maker of a body's list stands to gain the new seats, as often as the list is followed.</remarks>
    public override void Resize(OrganId organ, int size, bool byLot = false)
    {
        var added = size - seats.Size[organ.Index];
        if (added <= 0 || byLot)
            return;
        foreach (var influence in compiled.Holds(Hold.List, organ.Index))
        {
            var maker = officers.ActorOf(influence.From);
            var share = compliance.ShareNow[influence.Provision];
            if (maker < 0 || share <= 0 || Add(maker) is not (>= 0 and var i))
                continue;
            compliance.Use(influence.Provision);
            _moved[i] += share * added / size;
        }
    }

    public override void Rule(ClauseId clause, Rule rule) { }

    public override void Strike(ClauseId clause) { }

    public override void Call(OrganId meeting, Turn when) { }

    public override void Enrol(int branch, double members, Parameter? deference = null) { }

    /// <remarks>
    /// The part of the electorate that those admitted add to their head's following, and take from the others', of what the members elect.
    /// </remarks>
    public override void Admit(OrganId members, PersonId by, Parameter deference)
    {
        var joining = newcomers.Applicants(members.Index);
        if (joining <= 0 || by.IsNone || loyalties.PatronOf(by.Index) is not (>= 0 and var theirs))
            return;
        var part = newcomers.WorthOfVotes(members.Index) * Math.Clamp(draws[deference], 0, 1) * joining;
        part /= rolls.Entitled(members.Index) + joining;
        for (var h = 0; h < compiled.HeadCount; h++)
        {
            if (population.IsActive(compiled.Heads[h].Index) && Add(compiled.Heads[h].Index) is >= 0 and var i)
                _moved[i] += part * ((h == theirs ? 1 : 0) - rolls.LeaningTo(members.Index, h));
        }
    }

    /// <remarks>A year or more without a vote and powers is like the loss of the seat they go with.</remarks>
    public override void Suspend(PersonId person, Period? length)
    {
        if (Add(person.Index) is >= 0 and var i)
            _moved[i] -= seats.Rank[person.Index] * Math.Min(1, (length?.Days ?? DaysAYear) / (double)DaysAYear);
    }

    public override void Reprove(PersonId person, double standing, double esteem)
    {
        if (Add(person.Index) is >= 0 and var i)
            _moved[i] -= standing;
    }

    public override void Readmit(PersonId person, double terms)
    {
        if (Add(person.Index) is >= 0 and var i)
            _moved[i] += Readmission;
    }

    private int Add(int person)
    {
        var known = _people.AsSpan(0, _count).IndexOf(person);
        if (known >= 0 || _count == Most)
            return known;
        _people[_count] = person;
        _gained[_count] = _moved[_count] = 0;
        _expelled[_count] = false;
        return _count++;
    }
}
