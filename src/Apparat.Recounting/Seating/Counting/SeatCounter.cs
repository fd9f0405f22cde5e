using Apparat.English;
using Apparat.Files.Tables;
using Apparat.Model;
using Apparat.Recounting.Evidence;

namespace Apparat.Recounting.Seating;

/// <summary>Counts a list that has been read: the day itself, what came before it, and what can follow.</summary>
internal sealed class SeatCounter
{
    private readonly AppointmentList _list;
    private readonly SeatOptions _options;
    private readonly Quantity _share;
    private readonly DateOnly _day;

    private SeatCounter(AppointmentList list, SeatOptions options)
    {
        (_list, _options, _share) = (list, WithListedNames(options, list), ShareOf(options.Share));
        var asked = options.On ?? options.Today;
        _day = list.LastDay < asked ? list.LastDay.Value : asked;
        if (options.Leaves < _day)
            throw new TableException($"The appointer leaves before the day counted, {DateText.Said(_day)}. Count an earlier day.");
    }

    public static SeatAnswer Count(AppointmentList list, SeatOptions options, AppointmentList? leaders, CancellationToken cancel)
    {
        var chosen = options.Body is { } typed ? TypedNameResolver.Require(typed, list.Bodies.ConvertAll(b => b.Name), "body") : null;
        if (chosen is null && list.Bodies.Count > 1 && options.Seats is not null)
            throw new TableException(
                $"Which body has {options.Seats} seats?",
                TypedNameResolver.Answers(list.Bodies.Select(b => b.Name), "body")
            );
        var (counter, bodies) = (new SeatCounter(list, options), new List<BodySeats>());
        foreach (var body in list.Bodies.Where(body => chosen is null || body.Name == chosen))
        {
            cancel.ThrowIfCancellationRequested();
            bodies.Add(
                counter.Count(body) with
                {
                    Leaders = leaders is null ? [] : JoinedUnderLeaderCounter.Count(body, leaders, counter._share, counter._day),
                }
            );
        }
        if (leaders is not null && bodies.TrueForAll(body => body.Leaders.Count == 0))
            throw new TableException(
                $"{leaders.File} has no leader of these bodies by the day counted. Give each body the same name in both files."
            );
        var ranked = bodies.OrderByDescending(b => (b.Foremost?.Held ?? 0) / (double)Math.Max(1, b.Size)).ThenByDescending(b => b.Size);
        return new(list, counter._options, counter._day, counter._share, [.. ranked]);
    }

    /// <summary>The appointers who owe their own seats to this one, directly or down a chain.</summary>
    public static HashSet<string> Proteges(ListedBody body, string appointer)
    {
        var placed = body.Appointments.Where(a => a.AsAppointer is not null).ToLookup(a => a.AppointedBy, a => a.AsAppointer!);
        var (found, open) = (new HashSet<string>(), new Queue<string>([appointer]));
        while (open.TryDequeue(out var patron))
        {
            foreach (var name in placed[patron].Where(name => name != appointer && found.Add(name)))
                open.Enqueue(name);
        }
        return found;
    }

    public static Quantity Majority => ShareOf(null);

    private static Quantity ShareOf(string? text) =>
        MajorityRule.Read(text ?? "half") is { Also: null, Least: var least } && (!least.IsShare || least.Number <= least.OutOf)
            ? least
            : throw new TableException($"\"{text}\" is not a share. Write it like \"two thirds\", \"more than 1/3\", \"40%\" or \"5\".");

    private static SeatOptions WithListedNames(SeatOptions options, AppointmentList list)
    {
        var names = list.Bodies.SelectMany(body => body.Appointers).Distinct().ToList();
        return options with
        {
            By = options.By is { } by ? TypedNameResolver.Find(by, names, "by") ?? by : null,
            Succeeds = options.Succeeds is [NextAppointer.All or NextAppointer.None]
                ? options.Succeeds
                : [.. options.Succeeds.Select(name => TypedNameResolver.Require(name, names, "succeeds"))],
        };
    }

    private BodySeats Count(ListedBody listed)
    {
        var sitting = listed.SittingOn(_day);
        var past = AppointerHistory.Of(listed, _share, _options.Seats, _day > _options.Today ? _day : _options.Today);
        var isBygone = listed.Appointments.Exists(a => a.Start > _day && a.Start <= _options.Today);
        var listKnowsWhatFollowed = isBygone && past is not null;
        var vacant = listKnowsWhatFollowed ? 0 : listed.Vacancies.Count;
        if (_options.Seats < sitting.Count)
            throw new TableException(
                $"{sitting.Count} members sit on {DateText.Said(_day)}, so there are more than {_options.Seats} seats."
            );
        var seats = _options.Seats ?? (vacant > 0 ? sitting.Count + vacant : null);
        var ownSeats = sitting.Where(a => a.AsAppointer != a.AppointedBy).Select(a => a.AsAppointer).ToHashSet();
        var appointers = Appointers(listed, ownSeats);
        // Where everybody has an end and nobody a successor, the ends were plans when the list was made.
        var endsArePlans = !isBygone && sitting.TrueForAll(seat => seat.Gone is not null);
        var members = sitting.Select(seat => Member(seat, endsArePlans)).OrderBy(member => member.TermEnds?.Last.DayNumber ?? int.MaxValue);
        var body = new BodySeats(listed.Name, [.. members], seats, Math.Max(1, _share.In(seats ?? sitting.Count)), appointers)
        {
            Listed = listed,
            Past = past,
            IsIncomplete = isBygone && past is null,
            Foremost = _options.By is { } by
                ? appointers.Find(a => a.AppointedBy == by) ?? new(by, 0) { HasOwnSeat = ownSeats.Contains(by) }
                : appointers.Where(a => AppointerNameClassifier.Appoints(a.AppointedBy)).MaxBy(a => (a.Held, a.HasOwnSeat)),
        };
        return isBygone || _list.NamesLeaders ? body : body with { Outlook = Outlook(body) };
    }

    private SeatOutlook? Outlook(BodySeats body)
    {
        var hasSeatsDue = body.Vacant > 0 || body.Members.Any(member => member.TermEnds is not null);
        return hasSeatsDue && NextAppointer.Of(body, _list.HasOneOffice, _options, _day) is { } next
            ? new SeatOutlookCalculator(body, next, _options, _day).Outlook()
            : null;
    }

    private SittingMember Member(HeldSeat seat, bool endIsPlan)
    {
        var ends = ListedDate.Earlier(seat.TermEnds, endIsPlan || seat.Ending == SeatEnding.AgeLimit ? seat.Gone?.Before : null);
        return new(seat.Name, seat.AppointedBy, seat.FirstAppointedBy, ends, ends?.Last < _day);
    }

    private List<AppointerSeats> Appointers(ListedBody body, HashSet<string?> ownSeats) =>
        [
            .. from seat in body.Appointments
            where seat.AppointedBy.Length > 0 && (seat.SitsOn(_day) || IsInDoubt(seat))
            group seat by seat.AppointedBy into seats
            let count = seats.Count(seat => seat.SitsOn(_day))
            orderby count descending
            select new AppointerSeats(seats.Key, count)
            {
                AtLeast = seats.GroupBy(seat => seat.Person).Count(rows => rows.Count() > 1 || !IsInDoubt(rows.First())),
                AtMost = seats.DistinctBy(seat => seat.Person).Count(),
                HasOwnSeat = ownSeats.Contains(seats.Key),
            },
        ];

    // What a list records for this year has happened by today. A birthday need not have.
    private bool IsInDoubt(HeldSeat seat)
    {
        var mayNotHaveCome = seat.From?.IsOpenOn(_day) == true;
        var mayNotHaveGone = seat.Start <= _day && seat.Gone?.IsOpenOn(_day) == true;
        return _day < _options.Today ? mayNotHaveCome || mayNotHaveGone : mayNotHaveGone && seat.Ending == SeatEnding.AgeLimit;
    }
}
