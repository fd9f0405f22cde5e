namespace Apparat.Rulebooks;

/// <summary>
/// Finds the fewest people in bodies other than the members and the board who together have control by some day.
/// It decides body by body how many to take, and gives up a branch that cannot win or cannot be cheaper.
/// </summary>
internal sealed class OfficeSearch
{
    /// <summary>The price of a body of unknown size: more than all others together.</summary>
    private const long Unknown = (long)Organisation.MostBodies * Organisation.MostSeats;

    private const long TooDear = long.MaxValue / 2;
    private const int MostTried = 20_000;

    private readonly Organisation _organisation;
    private readonly List<Office> _offices;
    private readonly HashSet<ChosenSeats> _refilledByBoard;
    private readonly Dictionary<(SeatedBody, int, int), BoardCount> _withAllOthers = [];
    private readonly Dictionary<(SeatedBody, int), BoardCount> _alone = [];
    private readonly Dictionary<(ChosenSeats, int, Func<BoardCount, ChosenSeats, int>), Dictionary<SeatedBody, int>> _ceilings = [];
    private readonly bool _canMinorityAct;
    private int _tried;

    public OfficeSearch(Organisation organisation)
    {
        _organisation = organisation;
        List<DecisionPath> sweeping = [.. organisation.Ways(RuleIds.Amend), .. organisation.Ways(RuleIds.Add)];
        var votes = organisation
            .Bodies.SelectMany(body => body.Classes)
            .SelectMany(organisation.DecisionsOn)
            .Concat(sweeping)
            .SelectMany(decision => decision.Votes)
            .ToLookup(vote => vote.Body);
        var behind = organisation.Board.Classes.ToDictionary(seats => seats, seats => organisation.Behind(organisation.DecisionsOn(seats)));
        var pivotal = organisation.Behind(sweeping);
        _refilledByBoard = [.. behind.Keys.Where(seats => organisation.RefillsOf(seats).Any(way => way.Body.IsBoard))];
        _canMinorityAct = votes[organisation.Board].Any(vote => vote.Fewest() < vote.Body.Majority);
        _offices =
        [
            .. from body in organisation.Bodies
            where !body.IsBoard && !body.IsMembers
            let office = new Office(
                body,
                [.. votes[body].Select(vote => vote.Fewest()).OfType<int>().Distinct().Order()],
                [.. behind.Keys.Where(seats => behind[seats].Contains(body))],
                pivotal.Contains(body)
            )
            where office.Sizes is not []
            orderby office.IsPivotal descending, office.Reach.Length descending, (decimal)office.Reach.Sum(seats => seats.Seats)
                / PriceOf(body, office.Sizes[0]) descending
            select office,
        ];
    }

    /// <summary>The group that carries every vote in all these bodies. No other is quicker.</summary>
    public ActingGroup Everybody => field ??= WithAllFrom(0, new(ControlGroup.Office, []));

    /// <summary>The cheapest group with control by a day, if it costs less than a limit.</summary>
    public ActingGroup? Cheapest(int by, long below = TooDear)
    {
        // The lower bound is mostly met, and then no dearer group need be looked at.
        var nobody = new ActingGroup(ControlGroup.Office, []);
        var start = Count(nobody, by);
        var bound = LowerBound(start, 0, by);
        return bound >= below ? null : Cheapest(nobody, start, 0, by, bound + 1) ?? Cheapest(nobody, start, 0, by, below);
    }

    public static long PriceOf(ActingGroup group) => group.People.Sum(people => PriceOf(people.Key, people.Value));

    private static long PriceOf(SeatedBody body, int people) => body.HasSize ? people : Unknown;

    private ActingGroup? Cheapest(ActingGroup chosen, BoardCount sofar, int next, int by, long below)
    {
        if (sofar.HasControl)
            return chosen;
        var bound = PriceOf(chosen) + LowerBound(sofar, next, by);
        if (bound >= below || !Count(WithAllFrom(next, chosen), by).HasControl)
            return null;
        var office = _offices[next];
        ActingGroup? best = null;
        foreach (var more in office.Sizes.Select(people => chosen with { People = chosen.People.Add(office.Body, people) }).Append(chosen))
        {
            if (
                Math.Max(bound, PriceOf(more)) < below
                && Cheapest(more, ReferenceEquals(more, chosen) ? sofar : Count(more, by), next + 1, by, below) is { } found
            )
                (best, below) = (found, PriceOf(found));
        }
        return best;
    }

    private ActingGroup WithAllFrom(int next, ActingGroup chosen) =>
        chosen with
        {
            People = chosen.People.AddRange(_offices.Skip(next).Select(office => KeyValuePair.Create(office.Body, office.Sizes[^1]))),
        };

    private BoardCount Count(ActingGroup group, int by) =>
        ++_tried <= MostTried
            ? new Takeover(_organisation, group).CountOn(by)
            : throw new ByLawException(
                Invariant(
                    $"The bodies that fill the board can combine in too many ways: Apparat tries {MostTried:N0}. Leave those with few seats out of the rulebook."
                )
            );

    // Where a minority of the board can act, seats win more seats, and no sum bounds that.
    private long LowerBound(BoardCount sofar, int next, int by) =>
        _canMinorityAct ? 1 : Math.Max(Knapsack(sofar, next, by, WeightAtTheEnd), Knapsack(sofar, next, by, WeightAfterRemoval));

    // Control needs more weight than the board has seats, by both measures. A seat of the group weighs two.
    private int WeightAtTheEnd(BoardCount count, ChosenSeats seats) =>
        2 * (count.Removable.Contains(seats) && _refilledByBoard.Contains(seats) ? seats.Seats : count.Held[seats]);

    // In the vote of those who are left, an empty seat weighs one.
    private int WeightAfterRemoval(BoardCount count, ChosenSeats seats) =>
        count.HeldDirectly[seats] + (count.Removable.Contains(seats) ? seats.Seats : count.HeldDirectly[seats]);

    // Each open body is credited with all that it has a say on, as if every other body helped for nothing.
    private long Knapsack(BoardCount sofar, int next, int by, Func<BoardCount, ChosenSeats, int> weigh)
    {
        var missing = Math.Max(
            0,
            _organisation.Board.Size + 1 - sofar.Added - _organisation.Board.Classes.Sum(seats => weigh(sofar, seats))
        );
        var prices = new long[missing + 1];
        prices.AsSpan(1).Fill(TooDear);
        foreach (var office in _offices.Skip(next))
        {
            var without = prices.ToArray();
            foreach (var people in office.Sizes)
            {
                var (most, price) = (WithAllOthers(office.Body, people, by), PriceOf(office.Body, people));
                var gain = office.IsPivotal
                    ? missing
                    : office.Reach.Sum(seats =>
                        Math.Max(
                            0,
                            Math.Min(weigh(most, seats), Ceilings(seats, by, weigh).GetValueOrDefault(office.Body, int.MaxValue))
                                - weigh(sofar, seats)
                        )
                    );
                for (var weight = 1; weight <= missing; weight++)
                    prices[weight] = Math.Min(prices[weight], without[Math.Max(0, weight - gain)] + price);
            }
        }
        return prices[missing];
    }

    // A body far up a chain has a say on many seats, but reaches few of them in time. Those that win by themselves all that can be won
    // of some seats are credited with that. The others get at most what can be won without those, and so on.
    private Dictionary<SeatedBody, int> Ceilings(ChosenSeats seats, int by, Func<BoardCount, ChosenSeats, int> weigh)
    {
        if (_ceilings.TryGetValue((seats, by, weigh), out var ceilings))
            return ceilings;
        _ceilings[(seats, by, weigh)] = ceilings = [];
        var (rest, group) = (_offices.FindAll(office => office.Reach.Contains(seats)), Everybody);
        while (rest.Count > 1)
        {
            var most = weigh(Count(group, by), seats);
            rest.ForEach(office => ceilings[office.Body] = most);
            var enough = rest.FindAll(office => weigh(Alone(office, by), seats) >= most);
            if (enough is [])
                break;
            rest.RemoveAll(enough.Contains);
            group = new(ControlGroup.Office, group.People.RemoveRange(enough.Select(office => office.Body)));
        }
        return ceilings;
    }

    private BoardCount Alone(Office office, int by) =>
        _alone.TryGetValue((office.Body, by), out var known)
            ? known
            : _alone[(office.Body, by)] = Count(new(ControlGroup.Office, office.Body, office.Sizes[0]), by);

    private BoardCount WithAllOthers(SeatedBody body, int people, int by) =>
        _withAllOthers.TryGetValue((body, people, by), out var known)
            ? known
            : _withAllOthers[(body, people, by)] = Count(new(ControlGroup.Office, Everybody.People.SetItem(body, people)), by);

    /// <param name="Body">Where its people sit.</param>
    /// <param name="Sizes">The numbers that carry some vote there, in rising order.</param>
    /// <param name="Reach">The seats of the board that it has a say on.</param>
    /// <param name="IsPivotal">Whether it has a say on amending or on adding seats.</param>
    private sealed record Office(SeatedBody Body, int[] Sizes, ChosenSeats[] Reach, bool IsPivotal);
}
