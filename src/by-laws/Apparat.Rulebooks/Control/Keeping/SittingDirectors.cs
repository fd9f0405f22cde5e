namespace Apparat.Rulebooks.Control;

/// <summary>One way in which sitting directors can keep control without anybody else.</summary>
internal interface IKeepingMove
{
    /// <summary>Its acts; null if these directors cannot make it.</summary>
    IEnumerable<Act>? By(SittingDirectors directors);
}

/// <summary>What some of the directors can decide by some day. The bodies that they mostly fill, even through others, act for them.</summary>
internal sealed class SittingDirectors
{
    private static readonly IKeepingMove[] Moves =
    [
        new AmendAlone(),
        new FillMostSeats(),
        new EnlargeBoard(),
        new ReplaceColleagues(),
        new ChooseVoters(),
    ];

    // Each body that acts for them, with the appointments by which it does.
    private readonly Dictionary<SeatedBody, List<Act>> _circle;
    private readonly int _people;
    private readonly int _day;

    private SittingDirectors(Organisation organisation, int people, int day)
    {
        organisation.Cancel.ThrowIfCancellationRequested();
        (Organisation, _people, _day, _circle) = (organisation, people, day, new() { [organisation.Board] = [] });
        var others = organisation.Bodies.Union(organisation.Behind(organisation.Ways(RuleIds.Appeal))).ToList();
        while (others.Find(body => !_circle.ContainsKey(body) && Appointments(body).Sum(act => act.Seats) >= body.Majority) is { } next)
            _circle[next] = [.. Appointments(next)];
    }

    public Organisation Organisation { get; }

    public SeatedBody Board => Organisation.Board;

    /// <summary>The seats of the board that they fill, and those for which they alone nominate.</summary>
    public List<Act> OwnSeats => [.. Appointments(Board), .. Slate()];

    /// <summary>The quickest route of so many directors; null if they have none.</summary>
    public static Route? FindRoute(Organisation organisation, int people)
    {
        var decisions = Organisation
            .Discretionary.SelectMany(id => organisation.Ways(id))
            .Concat(organisation.Board.Classes.Select(organisation.ElectionOf));
        var routes =
            from day in decisions.Select(DayOf).Append(0).Distinct().Order()
            let directors = new SittingDirectors(organisation, people, day)
            from move in Moves
            let acts = move.By(directors)
            where acts is not null
            select new Route(
                new(ControlGroup.Directors, organisation.Board, people),
                day,
                [.. acts.SelectMany(directors.WithAppointments).Distinct()]
            );
        return routes.FirstOrDefault();
    }

    /// <summary>The quickest of some ways that they can use; null if there is none.</summary>
    public Act? Use(ActKind kind, IEnumerable<Decision> ways) =>
        ways.Where(way => Carry(way) && DayOf(way) <= _day).MinBy(DayOf) is { } first ? new(kind, first, first.Vote, DayOf(first)) : null;

    public bool Hold(SeatedBody body) => _circle.ContainsKey(body);

    private static int DayOf(Decision decision) => Days.After(0, (long)decision.Vote.Notice * decision.Meetings);

    private bool Carry(Vote vote) => Hold(vote.Body) && (!vote.Body.IsBoard || _people >= vote.Fewest());

    private bool Carry(Decision decision) => Carry(decision.Vote) && decision.Consents.All(any => any.Any(Carry));

    private IEnumerable<Act> Appointments(SeatedBody body) =>
        from seats in body.Classes
        let election = Organisation.ElectionOf(seats)
        where Carry(election)
        select new Act(ActKind.Elect, election, election.Vote, 0) { Classes = [seats], Seats = seats.Seats };

    private IEnumerable<Act> Slate()
    {
        var (elected, ways) = (Board.Classes.RemoveAll(seats => seats.Chooser != BodyIds.Members), Organisation.Nominations);
        if (!elected.IsEmpty && ways.All(way => Hold(way.Body)) && ways.FirstOrDefault(Carry) is { } own)
            yield return new(ActKind.Nominate, own, own.Vote, 0) { Classes = elected, Seats = elected.Sum(seats => seats.Seats) };
    }

    private IEnumerable<Act> WithAppointments(Act act)
    {
        var needed = new List<Act> { act };
        for (var at = 0; at < needed.Count; at++)
        {
            var votes = needed[at].Decision.Consents.Select(any => any.First(Carry)).Append(needed[at].Vote);
            needed.AddRange(votes.SelectMany(vote => _circle[vote.Body]).Except(needed).ToList());
        }
        return needed.AsEnumerable().Reverse();
    }
}
