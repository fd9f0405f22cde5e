namespace Apparat.Game;

/// <summary>Tells what a player's appointments did in the last round, in figures that add up to those of the board.</summary>
internal sealed class AppointmentWording(GameProgress course)
{
    private readonly GameSetup _setup = course.Setup;
    private readonly GameSnapshot _start = course.Rounds[^1].Positions[0];
    private readonly List<TraceEntry> _placed = course
        .Between(course.Rounds[^1].Positions[0], course.Now)
        .FindAll(e => e.Kind == TraceKind.Placed);

    public string Told(int chair)
    {
        var holder = _start.OfficeHolder;
        var own =
            PerBody(body => Newcomers(chair, body)) is { Length: > 0 } seats ? $"Your people got {seats}."
            : holder is null || holder == chair ? "None of your names got through."
            : "None of your names got through: without the office you can only ask.";
        var joined = PerBody(Others) is { Length: > 0 } come
            ? $" Your side gained {come}, as people changed sides or were chosen by others."
            : "";
        var lost = PerBody(body => -Others(body)) is { Length: > 0 } gone ? $" You lost {gone}, as people left or changed sides." : "";
        // After a fall, what counts is what is left.
        var left = PerBody(body => course.Now[body][chair]) is { Length: > 0 } kept ? kept : "no seats";
        return ContenderDownfall.Is(_start.People[chair], course.Now.People[chair])
            ? $"After your fall, your side is left with {left}."
            : own + joined + lost;

        int Others(Organ body) => Supporters(course.Now, body) - Supporters(_start, body) - Newcomers(chair, body);

        int Supporters(GameSnapshot position, Organ body) =>
            position.Members[body.Id].Count(m => m.Of == chair && m.Person != _setup.Id(chair));
    }

    public string BeforeAndAfter(int chair)
    {
        var gains =
            from body in _setup.Board.Reverse()
            where course.Now[body][chair] > _start[body][chair]
            select $"from {_start[body][chair]} to {course.Now[body][chair]} {GameSetup.Among(body)}";
        return Writing.List(gains) is { Length: > 0 } grown ? $"Your side grew {grown}." : "Your side did not grow.";
    }

    // Supporters who sit in a body thanks to a contender, and did not sit there as the round began.
    private int Newcomers(int person, Organ body)
    {
        // A player who named people for one body only has named nobody for the others.
        var placings = course
            .Rounds[^1]
            .Deeds.Where(deed => deed.Kind == InterventionKind.PlacesSupporters && deed.Person == _setup.Id(person))
            .ToList();
        if (placings.Count > 0 && placings.TrueForAll(deed => deed.Body is { } named && _setup.Whole(named) != body.Id))
            return 0;
        var owing = _placed
            .Where(e => e.By == _setup.Id(person) && e.Person != e.By && _setup.Whole(e.Organ) == body.Id)
            .Select(e => e.Person);
        var supporters = course.Now.Members[body.Id].Where(member => member.Of == person).Select(member => member.Person);
        return owing.Intersect(supporters).Except(_start.Members[body.Id].Select(member => member.Person)).Count();
    }

    private string PerBody(Func<Organ, int> seats) =>
        Writing.List(
            from body in _setup.Board
            let count = seats(body)
            where count > 0
            select $"{Writing.Count(count, "seat")} {GameSetup.Among(body)}"
        );
}
