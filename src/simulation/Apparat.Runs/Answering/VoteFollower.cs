namespace Apparat.Runs;

/// <summary>Replays the seats of a run, to find a vote for a removal that goes back to an appointment by an office.</summary>
internal sealed class VoteFollower
{
    private readonly Trace _trace;
    private readonly Scenario _scenario;
    private readonly HashSet<ClauseId> _appointing;

    // How each person got the seats that they hold now.
    private readonly Dictionary<(PersonId Person, OrganId Body), TraceEntry> _seats = [];

    // The posts that the office's appointees still hold, and the last congress to which each has led delegates from there.
    private readonly Dictionary<(PersonId Person, OrganId Post), Career> _inPost = [];

    // For a seat that somebody reached as such an appointee: how far they had come by then.
    private readonly Dictionary<(PersonId Person, OrganId Body), Career> _careers = [];
    private PersonId _holder;

    private VoteFollower(Trace trace, OrganId office)
    {
        (_trace, _scenario, Office) = (trace, trace.Scenario, office);
        _appointing = [.. AppointingClauses(_scenario.Charter, office)];
        _holder = trace.FirstSeats.Where(seat => seat.Organ == office).Select(seat => seat.Person).FirstOrDefault(PersonId.None);
    }

    private sealed record Career(TraceEntry Appointment, CongressCount? Congress);

    public OrganId Office { get; }

    /// <summary>For the office that the question is about, or else one that appoints bosses, or anybody; null if none does.</summary>
    public static VoteFollower? Of(Trace trace)
    {
        var (charter, asked) = (trace.Scenario.Charter, trace.Scenario.Question?.Office);
        var offices = charter.Organs.Where(organ => organ.IsOffice || organ is { Seats: 1, Counted: false, Count: null });
        var likeliestFirst = offices.OrderByDescending(one => one.Id == asked).ThenByDescending(AppointsBosses);
        return likeliestFirst.FirstOrDefault(one => AppointingClauses(charter, one.Id).Any()) is { } office ? new(trace, office.Id) : null;

        bool AppointsBosses(Organ one) =>
            charter
                .Clauses.SelectMany(clause => clause.Rules.OfType<SelectionRule>())
                .SelectMany(rule => rule.Influences)
                .Any(power => power.Hold == Hold.Fill && power.From == one.Id && charter[power.To].LeadsBranches);
    }

    /// <summary>The vote that shows most of the circle, and the earliest of those; null if no appointee votes for a removal that passes.</summary>
    public FollowedVote? Find() => Candidates().MaxBy(HowTelling);

    private static IEnumerable<ClauseId> AppointingClauses(Charter charter, OrganId office) =>
        from clause in charter.Clauses
        from rule in clause.Rules.OfType<SelectionRule>()
        where rule is { Electors: null, ByVirtueOf: null }
        where rule.Influences.Any(power => power.Hold == Hold.Fill && (power.From == office || power.From == charter[office].OfficeOf))
        select clause.Id;

    // A real appointee comes first. An invented person comes before any other real one, whose career it would misstate.
    private (bool, bool, bool, bool, bool, bool, bool) HowTelling(FollowedVote found)
    {
        var removesSomebodyElse = !found.Vote.Move.Struck.Contains(found.Appointer);
        var bringsLoyalDelegates = found.Congress?.Own.Patron == found.Appointer;
        var isInvented = found.Voter.Index >= _scenario.Cast.People.Length;
        var isAboutThePrize = found.Vote.Move.Object == _scenario.Question?.Prize.Index;
        var isElectedByThatCongress = found.Promotion?.Turn == found.Congress?.Own.Turn;
        return (
            removesSomebodyElse,
            CareerWording.IsRealAppointment(_scenario, found.Appointment),
            bringsLoyalDelegates,
            found.IsFromNamedBranch(_scenario),
            isInvented,
            isAboutThePrize,
            isElectedByThatCongress
        );
    }

    private IEnumerable<FollowedVote> Candidates()
    {
        foreach (var (at, entry) in _trace.Entries.Index())
        {
            if (entry.Kind == TraceKind.Placed)
                Seat(entry);
            else if (entry.Kind == TraceKind.Left)
                Unseat(entry);
            else if (entry.Kind == TraceKind.Met)
                Convene(entry);
            else if (IsRemoval(at))
            {
                foreach (var found in AppointeesFor(entry))
                    yield return found;
            }
        }
    }

    private void Seat(TraceEntry placed)
    {
        _seats[(placed.Person, placed.Organ)] = placed;
        if (placed.Organ == Office)
            _holder = placed.Person;
        if (!placed.By.IsNone && placed.By == _holder && placed.Person != _holder && _appointing.Contains(placed.Clause))
            _inPost[(placed.Person, placed.Organ)] = new(placed, null);
        var posts = _scenario.Charter.Organs.Select(post => _inPost.GetValueOrDefault((placed.Person, post.Id))).OfType<Career>();
        if (posts.MaxBy(post => (post.Congress is not null, post.Appointment.Turn)) is { } career)
            _careers[(placed.Person, placed.Organ)] = career;
    }

    private void Unseat(TraceEntry left)
    {
        _seats.Remove((left.Person, left.Organ));
        _careers.Remove((left.Person, left.Organ));
        _inPost.Remove((left.Person, left.Organ));
        if (left.Organ == Office)
            _holder = PersonId.None;
    }

    private void Convene(TraceEntry met)
    {
        var delegations = _trace.Delegations.Where(one => (one.Turn, one.Body) == (met.Turn, met.Organ)).ToList();
        var sent = _trace.Entries.Where(e => e.Kind == TraceKind.Sent && (e.Turn, e.Organ) == (met.Turn, met.Organ)).ToList();
        var ofAppointees = delegations.Where(one => _inPost.ContainsKey(PostOf(one)));
        foreach (var led in ofAppointees.GroupBy(one => _inPost[PostOf(one)].Appointment.By).ToList())
        {
            var following = (int)sent.Where(e => e.Person == led.Key).Sum(e => e.Value);
            var (bosses, appointed) = (delegations.Count(one => one.Patron == led.Key), led.Count(one => one.Patron == led.Key));
            foreach (var own in led.Where(one => one.Delegates > 0))
                _inPost[PostOf(own)] = _inPost[PostOf(own)] with { Congress = new(own, (int)met.Value, following, bosses, appointed) };
        }

        static (PersonId, OrganId) PostOf(BranchDelegation delegation) => (delegation.Leader, delegation.Leaders);
    }

    // A censure costs no seat, and neither does a removal that is overturned.
    private bool IsRemoval(int at) =>
        _trace.Entries[at] is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal, Value: > 0 } vote
        && _trace.Entries.Skip(at + 1).FirstOrDefault(e => e.Kind is not (TraceKind.Referendum or TraceKind.Vetoed))
            is { Kind: TraceKind.Left or TraceKind.Stood } effect
        && effect.Turn == vote.Turn
        && vote.Move.Struck.Contains(effect.Person);

    private IEnumerable<FollowedVote> AppointeesFor(TraceEntry vote)
    {
        var parts = PartsOf(vote.Organ).ToList();
        var backers = (
            from line in vote.Roll?.Lines ?? []
            where line.Yes > 0
            from body in parts.Where(body => _seats.ContainsKey((line.Voter, body))).Take(1)
            select (line.Yes, Seat: _seats[(line.Voter, body)])
        ).ToList();
        var indebted = backers.AggregateBy(backer => backer.Seat.By, 0, (votes, backer) => votes + backer.Yes).ToDictionary();
        foreach (var (_, seat) in backers)
        {
            if ((RealAppointee(seat.Person) ?? _careers.GetValueOrDefault((seat.Person, seat.Organ))) is not var (appointment, congress))
                continue;
            var isPromotion = seat != appointment && seat.Turn >= (congress?.Own.Turn ?? appointment.Turn);
            yield return new(appointment, congress, isPromotion ? seat : null, vote, indebted.GetValueOrDefault(appointment.By));
        }
    }

    // Somebody who holds a post that they really got is followed even if they had their vote before.
    private Career? RealAppointee(PersonId person) =>
        _scenario
            .Charter.Organs.Select(post => _inPost.GetValueOrDefault((person, post.Id)))
            .FirstOrDefault(career => career is not null && CareerWording.IsRealAppointment(_scenario, career.Appointment));

    private IEnumerable<OrganId> PartsOf(OrganId body) => _scenario.Charter[body].Joins.SelectMany(PartsOf).Prepend(body);
}
