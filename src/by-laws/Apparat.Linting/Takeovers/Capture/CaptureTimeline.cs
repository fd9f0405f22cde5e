namespace Apparat.Linting;

/// <summary>
/// The earliest month in which a group gains each body, given the seats it starts with. Seats elected together are gained at the next
/// election, others when a majority has turned over on average. Seats whose holders the group can remove are gained at once.
/// </summary>
internal sealed class CaptureTimeline
{
    private readonly LintContext _charter;
    private readonly CaptureGame _game;
    private readonly Dictionary<int, (int Seats, int Month)> _bought = [];
    private readonly Dictionary<int, int> _granted = [];
    private readonly int?[] _delegated;

    public CaptureTimeline(LintContext charter, IEnumerable<(SeatClass Class, int Seats, int Month)> start)
    {
        _charter = charter;
        _game = charter.Game;
        _delegated = new int?[_game.Delegations.Length];
        foreach (var (c, seats, month) in start)
            _bought[_game.PlaceOf(c)] = (seats, month);
        // Only what those who act for them may hand over is looked at, and again only when they have something sooner.
        var open = new SortedSet<int>(_bought.Keys.SelectMany(Bearing));
        while (open.Count > 0)
        {
            var sooner = new HashSet<int>();
            foreach (var g in open)
            {
                var grant = _game.Grants[g];
                if (Gained(grant) is { } at && (!_granted.TryGetValue(g, out var known) || at < known))
                {
                    _granted[g] = at;
                    sooner.Add(grant.Class);
                }
            }
            for (var d = 0; d < _delegated.Length; d++)
            {
                var (by, c) = (_game.Delegations[d].By, _game.Delegations[d].Class);
                if (Lower(ref _delegated[d], After(When(new Hurdle(by, _game.Size(by))), c)))
                    sooner.Add(c);
            }
            open = [.. sooner.SelectMany(Bearing)];
        }
    }

    /// <summary>Nodes in which the attackers end up with seats.</summary>
    public HashSet<int> Held =>
        [
            .. _bought
                .Where(b => b.Value.Seats > 0)
                .Select(b => b.Key)
                .Concat(_granted.Keys.Select(g => _game.Grants[g].Class))
                .Concat(
                    Enumerable.Range(0, _delegated.Length).Where(d => _delegated[d] is not null).Select(d => _game.Delegations[d].Class)
                )
                .Select(c => _charter.Graph[_game.Classes[c].Organ!.Value].Index),
        ];

    /// <summary>What is had beyond the start, each class of seats once, the soonest first.</summary>
    public ImmutableArray<AttackStep> Steps =>
        [
            .. _granted
                .OrderBy(g => g.Key)
                .Select(g => (_game.Grants[g.Key].Class, _game.Grants[g.Key].Provision, At: (int?)g.Value))
                .Concat(_game.Delegations.Select((d, i) => (d.Class, d.Provision, At: _delegated[i])))
                .Where(x => x.At is not null && Bought(x.Class) < _game.Classes[x.Class].Seats)
                .OrderBy(x => x.At)
                .DistinctBy(x => x.Class)
                .Select(x => new AttackStep(x.At!.Value, _game.Classes[x.Class].Name, x.Provision) { WinsSeats = true }),
        ];

    /// <summary>What the steps amount to: winning only a small part of a body is no control of it.</summary>
    public string Aim =>
        _granted.Keys.Select(g => _charter.Charter[_game.Classes[_game.Grants[g].Class].Organ!.Value].PartOf).Distinct().ToList()
            is [{ } whole]
        && When(Acting(whole)) is null
            ? $"win a minority of the seats of {_charter.Name(whole)}"
            : "take control";

    private static bool Lower(ref int? time, int? to)
    {
        if (to is not { } earlier || time <= earlier)
            return false;
        time = earlier;
        return true;
    }

    // The month in which every key is turned; null if one never is.
    private int? Turned(Grant grant)
    {
        var last = 0;
        foreach (var key in grant.Keys)
        {
            if (key.Select(When).Where(at => at is not null).Min() is not { } at)
                return null;
            last = Math.Max(last, at);
        }
        return last;
    }

    // The month in which the group has enough seats to meet a hurdle; null if never.
    private int? When(Hurdle hurdle)
    {
        var seats = 0;
        foreach (
            var (at, more) in _game
                .Blocs[hurdle.Bloc]
                .Classes.SelectMany(c => Arrivals(c).Prepend((At: _bought.GetValueOrDefault(c).Month, Seats: Bought(c))))
                .OrderBy(a => a.At)
        )
        {
            seats += more;
            if (seats >= hurdle.Quota)
                return at;
        }
        return null;
    }

    private IEnumerable<(int At, int Seats)> Arrivals(int c)
    {
        foreach (var g in _game.GrantsOf(c))
        {
            if (_granted.TryGetValue(g, out var at))
                yield return (at, _game.Grants[g].Seats - (_game.Grants[g].Seats == _game.Classes[c].Seats ? Bought(c) : 0));
        }
        for (var d = 0; d < _delegated.Length; d++)
        {
            if (_game.Delegations[d].Class == c && _delegated[d] is { } at)
                yield return (at, _game.Delegations[d].Seats - Bought(c));
        }
    }

    private int Bought(int c) => _bought.GetValueOrDefault(c).Seats;

    // Grants that may come sooner once more of a class is had: those it counts for, and those whose seats its bodies can empty.
    private IEnumerable<int> Bearing(int c) =>
        _game
            .GrantsNeeding(c)
            .Concat(
                _game
                    .BlocsOf(c)
                    .Where(b => b < _charter.Graph.Organs.Length)
                    .SelectMany(b => _charter.RemovedBy(_charter.Graph.Organs[b].Id))
                    .SelectMany(_game.SeatsOf)
                    .SelectMany(_game.GrantsOf)
            );

    private int? Gained(Grant grant)
    {
        var rule = _charter.Graph.Index[grant.Provision].Head;
        var from = Turned(grant);
        // An heir must be chosen first, and moves up at the end of the next term.
        if (rule.NormOf<SuccessionNorm>() is { } succession)
            from = _game.SeatsOf(succession.Heir).Min(heir => After(from, heir));
        return After(from, grant.Class, rule);
    }

    private int? After(int? key, int c, Rule? rule = null)
    {
        if (key is not { } from)
            return null;
        // Votes are cast from the day on which their holder is made to act.
        if (_game.Classes[c].Holder is not null)
            return from;
        var organ = _charter.Seated(_game.Classes[c].Organ!.Value);
        var monthsVacant = (rule?.NormOf<DelayNorm>()?.Length.Days ?? 0) / 30;
        if (_charter.RemovalsFrom(organ.Id).Any(removal => CanRemoveFrom(removal) <= from))
            return from + monthsVacant;
        if (CaptureTime.Rotation(_charter.Graph, organ) is { } rotation)
            return (from / rotation.Every * rotation.Every)
                + StaggeredTerms.MonthsToCapture(
                    (rule is null ? null : ProportionalElection.Of(_charter, rule, organ.Id))?.Wins ?? rotation.Classes,
                    rotation.Every,
                    (organ.Seats / 2) + 1
                );
        if (CaptureTime.Months(_charter.Charter, organ) is { } every)
            return (from / every * every) + every;
        return CaptureTime.MonthsOneByOne(_charter, organ, (organ.Seats / 2) + 1) is { } months
            ? from + monthsVacant + (int)Math.Ceiling(months)
            : null;
    }

    // To remove colleagues, the group must have the votes for that while they still sit.
    private int? CanRemoveFrom(InfluenceEdge removal)
    {
        if (removal.From != removal.To)
            return When(Acting(removal.Holder));
        var rule = _charter.Graph.Index[removal.Provision].Head;
        return rule.Tails.All(tail => tail.Assent is null) ? When(Acting(removal.Holder, rule.By(removal.Holder).Majority)) : null;
    }

    private Hurdle Acting(OrganId organ, Majority? majority = null)
    {
        var bloc = _game.BlocNamed(_charter.Name(organ));
        return new Hurdle(bloc, (majority ?? Majority.Simple).Needed(_game.Size(bloc)));
    }
}
