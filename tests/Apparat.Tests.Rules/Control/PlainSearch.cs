using static Apparat.Tests.SmallClub;

namespace Apparat.Tests;

/// <summary>Plays one group of a small club through every day, seat by seat. It shares no code with the product's search.</summary>
internal sealed class PlainSearch(SmallClub club, Dictionary<string, int> people, bool areNew)
{
    private const int LastDay = 4700;

    private readonly Dictionary<Seats, List<bool>> _sitting = club
        .Bodies.SelectMany(body => body.Groups)
        .ToDictionary(seats => seats, seats => new bool[seats.Number].ToList());
    private readonly Dictionary<Seats, int> _acting = [];
    private readonly List<(int Day, Seats Seats, int Held)> _takingOffice = [];
    private readonly Dictionary<string, int> _mostHeld = [];
    private readonly Dictionary<Way, (int Since, int Passed)> _progress = [];
    private readonly Dictionary<Seats, Way[]> _refills = club
        .Bodies.SelectMany(body => body.Groups)
        .ToDictionary(seats => seats, seats => club.Refills(seats).ToArray());
    private readonly Dictionary<Seats, int> _refilledByBoard = [];
    private readonly List<Way> _started = [];
    private List<Way> _ways = [];
    private int _day;

    private bool IsAnnual => _day % 365 == 182 && _day < 3650;

    private int Own => _day < (areNew ? club.Wait : 0) ? 0 : people.GetValueOrDefault(Members);

    private int Present => areNew ? club.Voters + Own : Math.Max(Math.Max(club.Voters, club.Quorum), Own);

    private bool IsQuorate => Own > 0 && club.Voters + Own >= club.Quorum;

    /// <summary>The fewest people with their day, and the earliest day with its people.</summary>
    public static List<(int People, int Day)> Best(SmallClub club, ControlGroup kind)
    {
        var groups = kind switch
        {
            ControlGroup.Office => from chair in Enumerable.Range(0, 2)
            from panel in Enumerable.Range(0, 4)
            from guild in Enumerable.Range(0, 3)
            select new Dictionary<string, int>
            {
                ["chair"] = chair,
                ["panel"] = panel,
                ["guild"] = guild,
            },
            ControlGroup.Directors => UpTo(Board, club[Board].Size),
            ControlGroup.Members => UpTo(Members, club.Roll),
            _ => UpTo(Members, club.Wait is null ? 0 : 10 * club.Roll),
        };
        var all = (
            from one in groups
            let day = kind == ControlGroup.Directors
                ? Keep(club, one[Board])
                : new PlainSearch(club, one, kind == ControlGroup.Newcomers).Take()
            where day is not null
            select (People: one.Values.Sum(), Day: day.Value)
        ).ToList();
        return [.. all.Order().Take(1).Union(all.OrderBy(one => (one.Day, one.People)).Take(1))];

        static IEnumerable<Dictionary<string, int>> UpTo(string body, int most) =>
            Enumerable.Range(1, most).Select(number => new Dictionary<string, int> { [body] = number });
    }

    private static int? Keep(SmallClub club, int directors) =>
        club
            .Ways.Select(way => (int?)(way.Notice * way.Meetings))
            .Append(0)
            .Order()
            .FirstOrDefault(day => Keeps(club, directors, day!.Value));

    private static bool Keeps(SmallClub club, int directors, int day)
    {
        var (board, circle) = (club[Board], new HashSet<string> { Board });
        foreach (var _ in club.Bodies)
            circle.UnionWith(
                club.Bodies.Where(body => 2 * Count(body, seats => Owns(seats) || Replaces(seats)) > body.Size)
                    .Select(body => body.Id)
                    .ToList()
            );
        var doMembersMatter =
            All("amend").Any(way => way.By == Members) || club.Bodies.Any(body => body.Groups.Any(seats => seats.By == Members));
        return Can(All("amend"))
            || 2 * Math.Max(Count(board, Owns), Count(board, Replaces)) > board.Size
            || (Can(All("add")) && (2 * Count(board, Owns)) + club.MostAdded > board.Size)
            || (doMembersMatter && Can(All("admit")) && Can(All("expel")) && All("appeal").All(way => circle.Contains(way.By)));

        static int Count(Body body, Func<Seats, bool> isTheirs) => body.Groups.Where(isTheirs).Sum(seats => seats.Number);
        IEnumerable<Way> All(string id) => club.Ways.Where(way => way.Id == id);
        bool Can(IEnumerable<Way> ways) => ways.Any(way => Carries(way) && way.Notice * way.Meetings <= day);
        bool Has(string body, int share = 0) => circle.Contains(body) && (body != Board || directors >= Shares[share].In(board.Size));
        bool IsVetted(Seats? seats) => seats is null || club.On("vet", seats).All(way => Has(way.By, way.Share));
        bool Carries(Way way) => Has(way.By, way.Share) && way.Needs.All(body => Has(body)) && IsVetted(way.Ballot);
        bool Fills(Seats seats) => Has(seats.By) && Has(seats.Consent ?? seats.By) && IsVetted(seats);
        bool HasSlate(List<Way> ways) => ways.TrueForAll(way => circle.Contains(way.By)) && ways.Exists(Carries);
        bool Owns(Seats seats) => Fills(seats) || HasSlate([.. club.Nominations(seats, seats.By)]) || club.On("vet", seats).Any(Carries);
        bool Replaces(Seats seats) => Can(club.On("remove", seats)) && Can(club.Refills(seats));
    }

    private int? Take()
    {
        _ways =
        [
            .. club.Ways.Where(way => way.Id is "amend" or "add" or "remove" or "remove-panel"),
            .. _refills.Values.SelectMany(some => some).Distinct(),
        ];

        for (_day = 0; _day <= LastDay; _day++)
        {
            // Counting is slow, so it is left out on a day when nothing happens.
            var isNews = IsAnnual || _day == 0 || _day == club.Wait || _takingOffice.Exists(one => one.Day == _day);
            isNews |= _started.RemoveAll(Passes) > 0 || _refilledByBoard.ContainsValue(_day);
            if (isNews)
                TakeOffice();
            if (IsAnnual)
                HoldElections();
            if (isNews && HasControl())
                return _day;
        }
        return null;
    }

    private bool Holds(string body, int share = 0) =>
        body == Members
            ? IsQuorate && Own >= Shares[share].In(Present)
            : Math.Max(people.GetValueOrDefault(body), _mostHeld.GetValueOrDefault(body)) >= Shares[share].In(club[body].Size);

    private bool IsAgreed(Way way) => way.Needs.All(body => Holds(body)) && (way.Ballot is null || CanStand(way.Ballot, way.By));

    private bool CanStand(Seats seats, string electors) =>
        club.On("vet", seats).All(way => Holds(way.By, way.Share))
        && club.Nominations(seats, electors)
            .Select(way => (way.By == Members ? Own > 0 : Holds(way.By, way.Share)) && IsAgreed(way))
            .DefaultIfEmpty(true)
            .Contains(true);

    private void TakeOffice()
    {
        foreach (var (_, seats, held) in _takingOffice.Where(one => one.Day == _day))
            _acting[seats] = held;
        _takingOffice.RemoveAll(one => one.Day == _day);
        // A removal from one body may win the vote for the next on the same day.
        do
        {
            foreach (var body in club.Bodies)
                _mostHeld[body.Id] = Math.Max(
                    _mostHeld.GetValueOrDefault(body.Id),
                    body.Groups.Sum(seats => body.Id == Board ? _acting.GetValueOrDefault(seats) : Held(seats))
                );
            _started.AddRange(_ways.FindAll(TryToStart));
        } while (_started.RemoveAll(Passes) > 0);
    }

    private int Held(Seats seats) =>
        _refills[seats].Any(HasPassed) && club.On("remove", seats).Any(HasPassed) ? seats.Number : _acting.GetValueOrDefault(seats);

    // Those that the group can win are held first, since their winners may decide the others.
    private void HoldElections()
    {
        var open = club.Bodies.SelectMany(body => body.Groups, (body, seats) => (Body: body, Seats: seats)).ToList();
        while (open is not [])
        {
            var (body, seats) = open.MaxBy(one => Won(one.Body, one.Seats));
            var (due, won) = (Due(body, seats), Won(body, seats));
            _sitting[seats] = [.. _sitting[seats].Skip(due), .. Enumerable.Range(0, due).Select(seat => seat < won)];
            _takingOffice.Add((_day + body.Lead, seats, _sitting[seats].Count(isOwn => isOwn)));
            TakeOffice();
            open.Remove((body, seats));
        }
    }

    private int Due(Body body, Seats seats)
    {
        var year = _day / 365;
        if (body.Retire is { } yearly)
            return yearly.IsShare ? yearly.In(seats.Number * (year + 1)) - yearly.In(seats.Number * year) : yearly.Number;
        return year % (body.Years ?? 1) == 0 && body.Years is not null ? seats.Number : 0;
    }

    private int Won(Body body, Seats seats)
    {
        var due = Due(body, seats);
        if ((seats.Consent is { } other && !Holds(other)) || !CanStand(seats, seats.By))
            return 0;
        return body.IsProportional && seats.By == Members
                ? Enumerable.Range(1, due).Count(won => IsQuorate && Own * (due + 1) > won * Present)
            : Holds(seats.By) ? due
            : 0;
    }

    private bool HasPassed(Way way) => _progress.GetValueOrDefault(way).Passed >= way.Meetings;

    private bool TryToStart(Way way) =>
        !_progress.ContainsKey(way) && Holds(way.By, way.Share) && IsAgreed(way) && _progress.TryAdd(way, (_day, 0));

    private bool Passes(Way way)
    {
        while (_progress.TryGetValue(way, out var sofar) && sofar.Passed < way.Meetings && CanMeet(way, _day - sofar.Since, sofar.Passed))
            _progress[way] = (_day, sofar.Passed + 1);
        return HasPassed(way);
    }

    private bool CanMeet(Way way, int waited, int passed) =>
        waited >= way.Notice
        && (
            way.By != Members
            || (IsAnnual && (passed == 0 || waited > 0))
            || (!way.IsAnnual && (waited >= club.Meets || (Own >= club.Call?.Signatures && waited >= club.Call?.Within)))
        );

    private bool HasControl()
    {
        var (board, passed) = (club[Board], Array.FindAll(club.Ways, HasPassed));
        var removals = Array.FindAll(passed, way => way.Id == "remove");
        foreach (var used in removals.Select(way => new[] { way }).Append(removals).Where(some => some is not []))
        {
            var emptied = Array.FindAll(board.Groups, seats => used.Any(way => way.Covers(seats)) && Held(seats) < seats.Number);
            var left = board.Size - emptied.Sum(seats => seats.Number - Held(seats));
            foreach (var (seats, way) in emptied.SelectMany(seats => _refills[seats], (seats, way) => (seats, way)))
            {
                if (way.By == Board && IsAgreed(way) && left >= club.BoardQuorum && board.Groups.Sum(Held) >= Shares[way.Share].In(left))
                    _refilledByBoard.TryAdd(seats, _day + (way.Notice * way.Meetings));
            }
        }
        var own = board.Groups.Sum(seats => _refilledByBoard.GetValueOrDefault(seats, int.MaxValue) <= _day ? seats.Number : Held(seats));
        return passed.Any(way => way.Id == "amend") || (2 * own) + (passed.Any(way => way.Id == "add") ? club.MostAdded : 0) > board.Size;
    }
}
