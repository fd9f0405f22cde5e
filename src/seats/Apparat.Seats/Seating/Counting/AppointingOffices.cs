namespace Apparat.Seats;

/// <summary>An office that fills seats.</summary>
/// <param name="Title">What tells it from other offices; null if nothing does.</param>
/// <param name="Holders">The names under which it has appointed.</param>
/// <param name="Present">Who holds it on the day counted.</param>
internal sealed record AppointingOffice(string? Title, HashSet<string> Holders, string Present)
{
    /// <summary>Whether the list cannot tell if these people held one office or several.</summary>
    public bool MayBeSeveral { get; init; }

    /// <summary>Whether a table of leaders or a body of the list names its holder.</summary>
    public bool IsListed { get; init; }

    /// <summary>The present holder's last day, if a table of leaders gives it.</summary>
    public DateOnly? Leaves { get; init; }

    /// <summary>Whether dates or words show that the present holder came after the others.</summary>
    public bool HasOrder { get; init; } = true;

    /// <summary>Whether the last known holder has left too.</summary>
    public bool IsVacated { get; init; }

    /// <summary>Holders whom no body links to the present one. Title and dates fit, but they may be another town's.</summary>
    public HashSet<string> Unlinked { get; init; } = [];

    public bool HasLeft(string holder) => IsVacated || (HasOrder && !MayBeSeveral && Present != holder && !Unlinked.Contains(holder));
}

/// <summary>Sorts the appointers of a whole file into offices: by a table of leaders, the by-laws, the heading, titles, and else their dates.</summary>
internal sealed class AppointingOffices
{
    private readonly AppointmentList _list;
    private readonly DateOnly _day;
    private readonly ILookup<string, HeldSeat> _seats;
    private readonly Dictionary<string, AppointingOffice> _offices = [];

    public AppointingOffices(AppointmentList list, AppointmentList? leaders, DateOnly day)
    {
        (_list, _day) = (list, day);
        _seats = list.Appointments.Where(seat => seat.Start <= day).ToLookup(seat => seat.AppointedBy);
        var bodies = list.Bodies.Select(body => body.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var appointers = list.Appointers.Where(AppointerNameClassifier.Appoints).ToList();
        foreach (var same in appointers.GroupBy(name => bodies.Contains(name) ? name : TitleOf(name)))
            AddInferred(same.Key, [.. same]);
        foreach (var body in list.Bodies.Where(IsAnOffice))
            AddListed(body, term => term.AsAppointer is { } name ? [name] : [], mayBeReelected: true);
        var names = leaders is null ? [] : appointers.ConvertAll(name => new NameWords(name));
        foreach (var body in (leaders?.Bodies ?? []).Where(body => body.Appointments.Count <= JoinedUnderLeaderCounter.MostLeaders))
            HasLeaders |= AddListed(body, term => NamesOf(term, body, names), mayBeReelected: false);
    }

    public DateOnly Day => _day;

    /// <summary>Whether the table of leaders has any of the appointers.</summary>
    public bool HasLeaders { get; }

    private ILookup<string, ListedBody> BodiesOf =>
        field ??= _list
            .Bodies.SelectMany(body => body.Appointers, (body, name) => (body, name))
            .ToLookup(pair => pair.name, pair => pair.body);

    private ILookup<string, HeldSeat> OwnSeats =>
        field ??= (
            from body in _list.Bodies.OrderBy(body => body.Appointments.Count)
            from seat in body.Appointments
            where seat.AsAppointer is not null && seat.SitsOn(_day)
            select seat
        ).ToLookup(seat => seat.AsAppointer!);

    /// <summary>Null for a name that has appointed nobody and holds no office.</summary>
    public AppointingOffice? Of(string name) => _offices.GetValueOrDefault(name);

    /// <summary>The end of an appointer's own term, in the smallest body in which they sit; null if the list has none that is still to come.</summary>
    public ListedDate? OwnTermOf(string name) =>
        OwnSeats[name].FirstOrDefault()?.FreeFrom(_day)?.Before is { } end && end.Last >= _day ? end : null;

    // A like name is not this leader's if it is another's, or if it appointed only before this leader first took office.
    private List<string> NamesOf(HeldSeat term, ListedBody terms, List<NameWords> appointers)
    {
        if (_seats.Contains(term.Name))
            return [term.Name];
        var (leader, since) = (new NameWords(term.Name), terms.Appointments.Where(own => own.Person == term.Person).Min(own => own.Start));
        return
        [
            .. from other in appointers
            where other.IsShortFor(leader) || leader.IsShortFor(other)
            where !terms.Appointments.Exists(one => one.Name == other.Name) && _seats[other.Name].Any(seat => !(seat.From?.Last < since))
            select other.Name,
        ];
    }

    // A body of one seat whose holders appoint.
    private bool IsAnOffice(ListedBody body) =>
        body.Appointments.Exists(seat => seat.AsAppointer is not null)
        && body.SittingOn(_day).Count == 1
        && body.Appointments.OrderBy(seat => seat.Start).ToList() is var terms
        && terms.Zip(terms.Skip(1)).All(pair => !pair.First.SitsOn(pair.Second.Start));

    private string? TitleOf(string name)
    {
        if (_list.Offices.TryGetValue(name, out var office))
            return office;
        if (_list.HasOneOffice && !CellTextReader.NamesBody(name))
            return "";
        var isOwnOffice =
            AppointerNameClassifier.HasSharedTitle(name)
            || (!AppointerNameClassifier.IsPerson(name) && AppointerNameClassifier.WithoutTitle(name).Length > 0);
        return isOwnOffice ? name : AppointerNameClassifier.OfficeIn(name);
    }

    private void Add(AppointingOffice office)
    {
        foreach (var name in office.Holders)
            _offices[name] = office;
    }

    // The table need not go back to the first appointer, so those who were done before it begins stay in the office.
    private bool AddListed(ListedBody terms, Func<HeldSeat, List<string>> namesOf, bool mayBeReelected)
    {
        var holders = terms.Appointments.SelectMany(namesOf).ToHashSet();
        if (holders.Count == 0 || terms.Appointments.Where(term => term.Start <= _day).MaxBy(term => term.Start) is not { } last)
            return false;
        var begins = terms.Appointments.Min(term => term.Start);
        var inferred = holders.Select(Of).OfType<AppointingOffice>().Distinct().ToList();
        var earlier = inferred
            .Where(office => !office.MayBeSeveral)
            .SelectMany(office => office.Holders)
            .Where(name => _seats[name].All(seat => seat.Start < begins));
        var follower = terms.Appointments.Where(term => term.Start > _day && term.Person != last.Person).MinBy(term => term.Start);
        var end = ListedDate.Earlier(EndOfUnbrokenTerms(terms, last), follower?.From?.Before)?.Last;
        var present = namesOf(last).FirstOrDefault(last.Name);
        holders = [.. holders, .. earlier, present];
        foreach (var office in inferred)
            AddInferred(office.Title, [.. office.Holders.Except(holders)]);
        Add(
            new(inferred.FirstOrDefault()?.Title ?? terms.Name, holders, present)
            {
                IsListed = true,
                IsVacated = !last.SitsOn(_day) || (!mayBeReelected && end < _day),
                Leaves = !mayBeReelected && end >= _day ? end : null,
            }
        );
        return true;
    }

    private static ListedDate? EndOfUnbrokenTerms(ListedBody terms, HeldSeat first) =>
        terms
            .Appointments.Where(term => term.Person == first.Person && term.Start > first.Start)
            .OrderBy(term => term.Start)
            .Aggregate(first.ListedEnd ?? first.TermEnds, (end, next) =>
                next.Start > end?.After.Last ? end : next.ListedEnd ?? next.TermEnds
            );

    // The governors of several states have one title, but neither follow one another nor share a body.
    private void AddInferred(string? title, List<string> names)
    {
        if (names.Count == 0)
            return;
        var dated = InOrder(names);
        if (title is null && AppointSideBySide(dated))
        {
            names.ForEach(name => Add(new(name, [name], name)));
            return;
        }
        var areInTurn = names.Count == 1 || FollowOneAnother(dated);
        var parts = names.Count == 1 || _list.Offices.ContainsKey(names[0]) ? [names] : WithSharedBodies(names);
        if (!areInTurn && parts.Count > 1)
        {
            parts.ForEach(part => AddInferred(title, part));
            return;
        }
        var people = names.FindAll(name =>
            name != title && !AppointerNameClassifier.IsFormer(name) && AppointerNameClassifier.WithoutTitle(name).Length > 0
        );
        if (people.Count == 0)
        {
            Add(new(title, [.. names], names[0]) { IsVacated = AppointerNameClassifier.IsFormer(names[0]) });
            return;
        }
        if (people.Count < names.Count)
            dated = InOrder(people);
        var present = Latest(dated) ?? people.MaxBy(name => _seats[name].Max(seat => seat.TermEnds?.Last.DayNumber))!;
        Add(
            new(title, [.. names], present)
            {
                Unlinked = [.. parts.Where(part => !part.Contains(present)).SelectMany(part => part)],
                HasOrder = dated.Count > 0 || people.Count == 1,
                MayBeSeveral = title is null && !areInTurn && people.Count > 1,
            }
        );
    }

    private List<HeldSeat> InOrder(List<string> names) =>
        [.. names.SelectMany(name => _seats[name]).Where(seat => seat.From is not null).OrderBy(seat => seat.Start.DayNumber)];

    private List<List<string>> WithSharedBodies(List<string> names)
    {
        var (left, seen, parts) = (names.ToHashSet(), new HashSet<ListedBody>(), new List<List<string>>());
        foreach (var first in names.Where(left.Remove))
        {
            List<string> part = [first];
            for (var at = 0; at < part.Count; at++)
                part.AddRange(BodiesOf[part[at]].Where(seen.Add).SelectMany(body => body.Appointers).Where(left.Remove));
            parts.Add(part);
        }
        return parts;
    }

    // Of two who appointed in the last year listed, the successor is the one who began later.
    private static string? Latest(List<HeldSeat> dated)
    {
        var last = dated.Where(a => a.Start == dated[^1].Start).Select(a => a.AppointedBy).ToHashSet();
        return dated.Select(a => a.AppointedBy).Distinct().LastOrDefault(last.Contains);
    }

    // A predecessor and a successor may both appoint on the day of the handover, but not on two days.
    private static bool AppointSideBySide(List<HeldSeat> dated) =>
        dated
            .Where(seat => seat.From!.IsDay)
            .GroupBy(seat => seat.Start.DayNumber, seat => seat.AppointedBy)
            .Select(day => day.Distinct().Order(StringComparer.Ordinal).ToList())
            .Where(names => names.Count > 1)
            .SelectMany(names => names.Zip(names.Skip(1)))
            .CountBy(pair => pair)
            .Any(pair => pair.Value > 1);

    // Holders of one office appoint in runs, though one may come back. Councillors who each name one member do so within a few years.
    private static bool FollowOneAnother(List<HeldSeat> dated)
    {
        if (dated.Count == 0)
            return false;
        var people = dated.DistinctBy(a => a.AppointedBy).Count();
        var dates = dated.GroupBy(a => a.Start.DayNumber, a => a.AppointedBy).ToList();
        var runs = dates[0].Distinct().Count() + dates.Zip(dates.Skip(1), (before, now) => now.Except(before).Count()).Sum();
        var sharedDates = dates.Count(date => date.Distinct().Count() > 1);
        var years = dated[^1].Start.Year - dated[0].Start.Year;
        return runs <= people + (people / 4) && sharedDates < people && years >= 2 * (people - 1);
    }
}
