using Apparat.Rulebooks.Control;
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
    private readonly Dictionary<Seats, Way[]> _refills = club[Board]
        .Groups.ToDictionary(seats => seats, seats => club.Refills(seats).ToArray());
    private readonly Dictionary<Seats, int> _refilledByBoard = [];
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

    private static int? Keep(SmallClub club, int directors)
    {
        var (board, circle) = (club[Board], new HashSet<string> { Board });
        foreach (var _ in club.Bodies)
            circle.UnionWith(
                club.Bodies.Where(body => 2 * body.Groups.Where(Fills).Sum(seats => seats.Number) > body.Size)
                    .Select(body => body.Id)
                    .ToList()
            );
        var doMembersMatter =
            All("amend").Any(way => way.By == Members) || club.Bodies.Any(body => body.Groups.Any(seats => seats.By == Members));
        var hasSlate = All("nominate").All(way => circle.Contains(way.By)) && All("nominate").Any(Carries);
        var own = board.Groups.Where(seats => Fills(seats) || (hasSlate && seats.By == Members)).Sum(seats => seats.Number);
        return Enumerable
            .Range(0, 401)
            .Cast<int?>()
            .FirstOrDefault(day =>
            {
                var replaced = board
                    .Groups.Where(seats => Can(All("remove").Where(way => way.Covers(seats))) && Can(club.Refills(seats)))
                    .Sum(seats => seats.Number);
                return Can(All("amend"))
                    || 2 * Math.Max(own, replaced) > board.Size
                    || (Can(All("add")) && (2 * own) + club.Room > board.Size)
                    || (doMembersMatter && Can(All("admit")) && Can(All("expel")) && All("appeal").All(way => circle.Contains(way.By)));

                bool Can(IEnumerable<Way> ways) => ways.Any(way => Carries(way) && way.Notice * way.Meetings <= day);
            });

        IEnumerable<Way> All(string id) => club.Ways.Where(way => way.Id == id);
        bool Has(string body, int share = 0) => circle.Contains(body) && (body != Board || directors >= Shares[share].In(board.Size));
        bool Fills(Seats seats) => Has(seats.By) && Has(seats.Consent ?? seats.By);
        bool Carries(Way way) => Has(way.By, way.Share) && way.Needs.All(body => Has(body));
    }

    private int? Take()
    {
        List<Way> ways =
        [
            .. club.Ways.Where(way => way.Id is "amend" or "add" or "remove"),
            .. _refills.Values.SelectMany(some => some).Distinct(),
        ];
        List<Way> started = [];
        for (_day = 0; _day <= LastDay; _day++)
        {
            // Counting is slow, so it is left out on a day when nothing happens.
            var isNews = IsAnnual || _day == 0 || _day == club.Wait || _takingOffice.Exists(one => one.Day == _day);
            if (isNews)
            {
                TakeOffice();
                if (IsAnnual)
                    HoldElections();
                started.AddRange(ways.FindAll(TryToStart));
            }
            isNews |= started.RemoveAll(Passes) > 0 || _refilledByBoard.ContainsValue(_day);
            if (isNews && HasControl())
                return _day;
        }
        return null;
    }

    private bool Holds(string body, int share = 0) =>
        body == Members
            ? IsQuorate && Own >= Shares[share].In(Present)
            : Math.Max(people.GetValueOrDefault(body), _mostHeld.GetValueOrDefault(body)) >= Shares[share].In(club[body].Size);

    private bool IsAgreed(Way way) => way.Needs.All(body => Holds(body));

    private bool CanStand() =>
        club
            .Ways.Where(way => way.Id == "nominate")
            .Select(way => (way.By == Members ? Own > 0 : Holds(way.By, way.Share)) && IsAgreed(way))
            .DefaultIfEmpty(true)
            .Contains(true);

    private void TakeOffice()
    {
        foreach (var (_, seats, held) in _takingOffice.Where(one => one.Day == _day))
            _acting[seats] = held;
        if (_takingOffice.RemoveAll(one => one.Day == _day) == 0)
            return;
        foreach (var body in club.Bodies)
            _mostHeld[body.Id] = Math.Max(_mostHeld.GetValueOrDefault(body.Id), body.Groups.Sum(_acting.GetValueOrDefault));
    }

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
        return year % (body.Years ?? 1) == 0 && (body.Years is not null || seats.By == Members) ? seats.Number : 0;
    }

    private int Won(Body body, Seats seats)
    {
        var due = Due(body, seats);
        if ((seats.Consent is { } other && !Holds(other)) || ((body.Id, seats.By) is (Board, Members) && !CanStand()))
            return 0;
        return body.IsProportional && seats.By == Members
                ? Enumerable.Range(1, due).Count(won => IsQuorate && Own * (due + 1) > won * Present)
            : Holds(seats.By) ? due
            : 0;
    }

    private bool HasPassed(Way way) => _progress.GetValueOrDefault(way).Passed >= way.Meetings;

    private bool TryToStart(Way way) =>
        Holds(way.By, way.Share)
        && IsAgreed(way)
        && (way is not { Id: "vacancy", By: Members } || CanStand())
        && _progress.TryAdd(way, (_day, 0));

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
        return passed.Any(way => way.Id == "amend") || (2 * own) + (passed.Any(way => way.Id == "add") ? club.Room : 0) > board.Size;

        int Held(Seats seats) =>
            removals.Any(way => way.Covers(seats)) && _refills[seats].Any(HasPassed) ? seats.Number : _acting.GetValueOrDefault(seats);
    }
}
