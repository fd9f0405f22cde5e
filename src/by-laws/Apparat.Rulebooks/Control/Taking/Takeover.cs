namespace Apparat.Rulebooks;

/// <summary>One way to gain seats on the board.</summary>
internal interface IMove
{
    /// <summary>The days on which it may give more than the day before.</summary>
    IEnumerable<int> TurningDays { get; }

    /// <summary>Adds what it gives by some day.</summary>
    void Apply(BoardCount count, int day);
}

/// <summary>What a group has of the board on one day, and by which acts.</summary>
internal sealed class BoardCount(SeatedBody board)
{
    public Dictionary<ChosenSeats, int> Held { get; } = board.Classes.ToDictionary(seats => seats, _ => 0);

    /// <summary>The same without the seats that the board itself has refilled.</summary>
    public Dictionary<ChosenSeats, int> HeldDirectly { get; set; } = [];

    public List<Act> Acts { get; } = [];

    /// <summary>The seats that it can empty.</summary>
    public HashSet<ChosenSeats> Removable { get; } = [];

    public int Added { get; set; }

    public bool HasAmended { get; set; }

    public int Seats => Held.Values.Sum() + Added;

    public int Total => board.Size + Added;

    public bool HasControl => HasAmended || 2 * Seats > Total;
}

/// <summary>Puts the moves of a group together, and finds the first day on which they give it control.</summary>
internal sealed class Takeover(Campaign campaign)
{
    private readonly IMove[] _moves =
    [
        new Elect(campaign),
        new RemoveAndRefill(campaign),
        new AddSeats(campaign),
        new RewriteTheRules(campaign),
    ];

    public Takeover(Organisation organisation, ActingGroup group)
        : this(new Campaign(organisation, group)) { }

    public int FirstDay() =>
        _moves.SelectMany(move => move.TurningDays).Distinct().Order().FirstOrDefault(day => CountOn(day).HasControl, RouteCalendar.Never);

    /// <summary>What all moves together give by some day.</summary>
    public BoardCount CountOn(int day) => CountOn(day, _moves);

    /// <summary>Its route by the fewest moves, of which those listed first are preferred; null if it has none.</summary>
    public Route? FindRoute()
    {
        var day = FirstDay();
        if (day == RouteCalendar.Never)
            return null;
        var needed = _moves
            .AsEnumerable()
            .Reverse()
            .Aggregate(_moves, (kept, move) => kept.Except([move]).ToArray() is var fewer && CountOn(day, fewer).HasControl ? fewer : kept);
        var count = CountOn(day, needed);
        var (acts, seen) = (new List<Act>(), new HashSet<(ActKind, DecisionPath, int)>());
        count.Acts.ForEach(Add);
        return new(campaign.Group, day, [.. acts.OrderBy(act => act.Day)]) { Seats = count.HasAmended ? null : (count.Seats, count.Total) };

        void Add(Act act)
        {
            if (!seen.Add((act.Kind, act.Decision, act.Day)))
                return;
            foreach (var before in Preparing(act))
                Add(before);
            acts.Add(act);
        }
    }

    private BoardCount CountOn(int day, IMove[] moves)
    {
        var count = new BoardCount(campaign.Organisation.Board);
        foreach (var move in moves)
            move.Apply(count, day);
        return count;
    }

    // The request for its meeting, the nomination, and the elections that won the bodies whose votes it needs.
    private IEnumerable<Act> Preparing(Act act)
    {
        if (act.Call is { } call)
            yield return new(
                ActKind.Call,
                call,
                call.Vote,
                Math.Min(act.Day, Math.Max(campaign.ReadyFrom(call), campaign.ClearedFrom(act.Decision)))
            );
        if (act.Decision.Nominations.MinBy(campaign.ReadyFrom) is { } way)
            yield return new(ActKind.Nominate, way, way.Vote, campaign.ReadyFrom(way)) { Classes = act.Classes };
        var consents = act.Decision.Consents.Select(any => any.MinBy(campaign.HoldsFrom)!);
        foreach (var vote in act.Remaining is null ? consents.Prepend(act.Vote) : consents)
        {
            if (vote.Body.IsMembers || campaign.Group.In(vote.Body) >= vote.Fewest())
                continue;
            foreach (var gain in campaign.GainsIn(vote.Body, campaign.HoldsFrom(vote)))
                yield return gain;
        }
    }
}
