namespace Apparat.Seats;

/// <summary>Reads who sat when, from members.csv, a scenario's record or the ballots, and finds the people and bodies that other tables name.</summary>
internal sealed class RosterReader
{
    private readonly RecountFileLoader _folder;
    private readonly string _origin;
    private readonly NameSpellingMatcher _bodies;
    private readonly NameSpellingMatcher _groups;
    private readonly HashSet<Member> _withListedGroup = [];
    private readonly Dictionary<Member, (string Day, string Group)> _lastGroups = [];

    public RosterReader(
        RecountFileLoader folder,
        Scenario? scenario,
        IEnumerable<DatedBallot> ballots,
        IReadOnlyDictionary<string, string> appointedBy
    )
    {
        (_folder, _origin) = (folder, folder.NameOf(RecountFileLoader.Members));
        List<(string Body, Membership Seat)> seats;
        var members = new ListedMemberships(folder);
        if (
            members.Read() is { } listed
            && (members.IsInOwnForm || folder.Diagnostics.HasErrors || !OnlyAddsDetails(listed.People, ballots))
        )
            (People, seats) = listed;
        else if (scenario is not null && !folder.Has(RecountFileLoader.Members))
            (_origin, (People, seats)) = ("the scenario's record", From(scenario));
        else
        {
            (_origin, IsFromBallots, (People, seats)) = (folder.NameOf(RecountFileLoader.Ballots), true, SeatsFromBallots.Of(ballots));
            AddDetails(seats);
        }
        seats = seats.ConvertAll(s =>
            (s.Body, s.Seat with { AppointedBy = appointedBy.GetValueOrDefault(s.Seat.Member.Name, s.Seat.AppointedBy) })
        );
        _bodies = new(seats.Select(s => s.Body));
        (var appointers, _groups) = (
            new NameSpellingMatcher(seats.Select(s => s.Seat.AppointedBy)),
            new NameSpellingMatcher(seats.Select(s => s.Seat.Group))
        );
        Rosters =
        [
            .. from seat in seats
            group seat.Seat with
            {
                AppointedBy = appointers.Spelt(seat.Seat.AppointedBy),
                Group = _groups.Spelt(seat.Seat.Group),
            } by _bodies.Spelt(seat.Body) into body
            select new Roster(body.Key, body),
        ];
        foreach (var row in folder.Rows(RecountFileLoader.Unable, ["name", "from"], "why"))
        {
            if (MemberIn(row) is { } member && row.Days("from") is (var day, _) && day < member.UnableFrom)
                member.UnableFrom = day;
        }
    }

    public ImmutableArray<Roster> Rosters { get; }

    public NameSpellingMatcher People { get; }

    public bool IsFromBallots { get; }

    public Member? MemberIn(TableRow row) => row.Needed("name") is { } name ? Named(name, row, "name") : null;

    /// <summary>The group beside a ballot, which may change between two votes of a day; null if there is none, or the list of members gives it.</summary>
    public string? GroupIn(TableRow ballot, Member member)
    {
        if (!ballot.Lacks("group") && !_withListedGroup.Contains(member))
            _lastGroups[member] = (ballot["date"], _groups.Spelt(ballot["group"]));
        return _lastGroups.TryGetValue(member, out var last) && last.Day == ballot["date"] ? last.Group : null;
    }

    public Member? Named(string name, TableRow row, string column)
    {
        var member = People.Find(name);
        if (member is null)
            row.Unknown(column, $"There is no \"{name}\" in {_origin}.", People.All, "Add them there, or correct the name.");
        return member;
    }

    /// <summary>The body that a row names, or the only one; null if there is no such body.</summary>
    public Roster? Find(string body) =>
        Rosters is [var only] && (only.Body.Length == 0 || body.Length == 0)
            ? only
            : Rosters.FirstOrDefault(r => r.Body == _bodies.Spelt(body));

    public Roster? RosterIn(TableRow row)
    {
        var roster = Find(row["body"]);
        if (roster is null && row.Needed("body") is { } body)
            row.Unknown(
                "body",
                $"The members of \"{body}\" are not all in {_origin}.",
                Rosters.Select(r => r.Body),
                "Add them there, or correct the name."
            );
        return roster;
    }

    // A scenario's record gives the day of leaving, which is the first day without the seat.
    private static (NameSpellingMatcher, List<(string, Membership)>) From(Scenario scenario)
    {
        var tenures = (
            from body in scenario.Record.Covers
            from tenure in scenario.Record.Tenures
            where tenure.Organ == body && tenure.Until != tenure.From
            select (
                Body: scenario.Charter[body].Name,
                Name: tenure.Person.IsNone ? tenure.Name : scenario[tenure.Person].Name,
                tenure.From,
                tenure.Until
            )
        ).ToList();
        var people = new NameSpellingMatcher(tenures.Select(t => t.Name));
        return (
            people,
            [.. tenures.Select(t => (t.Body, new Membership(people.Find(t.Name)!, t.From, t.Until?.AddDays(-1) ?? DateOnly.MaxValue)))]
        );
    }

    // A list of just some of the voters cannot say who sat.
    private bool OnlyAddsDetails(NameSpellingMatcher listed, IEnumerable<DatedBallot> ballots)
    {
        var (voters, _) = SeatsFromBallots.Of(ballots);
        if (voters.All.FirstOrDefault(name => listed.Find(name) is null) is not { } missing)
            return false;
        _folder.Notices.Add($"The dates in {_origin} are not used, because it gives no seat to {missing}.");
        return true;
    }

    // A table of members without dates says only who appointed some of them, or what group or weight they have.
    private void AddDetails(List<(string Body, Membership Seat)> seats)
    {
        var rows = new Dictionary<Member, TableRow>();
        var listed = _folder.Rows(RecountFileLoader.Members, ["name"], Membership.Details).ToList();
        // A list that has everybody who voted may have others too. In a shorter one, a stranger is a misspelt name.
        if (
            !People.All.Except(listed.Select(row => People.Spelt(row["name"]))).Any()
            && listed.RemoveAll(row => People.Find(row["name"]) is null) is > 0 and var others
        )
            _folder.Notices.Add(
                $"Left out: {Writing.Count(others, "name")} in {_folder.NameOf(RecountFileLoader.Members)} without any ballot."
            );
        foreach (var row in listed)
        {
            if (MemberIn(row) is { } member && !rows.TryAdd(member, row))
                row.Error(
                    "APP883",
                    "name",
                    $"{member.Name} already stands in line {rows[member].Line}.",
                    "Delete one of the rows, or add the columns from and to."
                );
        }
        _withListedGroup.UnionWith(rows.Keys.Where(member => !rows[member].Lacks("group")));
        for (var i = 0; i < seats.Count; i++)
        {
            if (rows.TryGetValue(seats[i].Seat.Member, out var row))
                seats[i] = (seats[i].Body, seats[i].Seat.As(row));
        }
    }
}
