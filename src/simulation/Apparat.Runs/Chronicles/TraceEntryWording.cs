using System.Collections.Frozen;
using System.Globalization;

namespace Apparat.Runs;

/// <summary>Turns trace entries into sentences. Call it in trace order, because a sentence may mention the previous value.</summary>
internal sealed class TraceEntryWording
{
    /// <summary>One sentence a kind, and all kinds have one.</summary>
    public static readonly FrozenDictionary<TraceKind, Func<TraceEntryWording, TraceEntry, string>> OfKind = new Dictionary<
        TraceKind,
        Func<TraceEntryWording, TraceEntry, string>
    >
    {
        [TraceKind.Placed] = (p, e) => p.Takes(p.Name(e.Person), [e.Organ], e.By == e.Person ? PersonId.None : e.By),
        [TraceKind.Left] = (p, e) => p.Leaves(p.Name(e.Person), [e.Organ]),
        [TraceKind.Stood] = (p, e) => p.Stands(e),
        [TraceKind.Voted] = (p, e) => p.Votes(e),
        [TraceKind.Heard] = (p, e) => p.Hears(e),
        [TraceKind.Steered] = (p, e) => p.Steers(e),
        [TraceKind.Resized] = (p, e) => p.Resizes(e),
        [TraceKind.Allied] = (p, e) =>
            e.By.IsNone
                ? $"The alliance against {p.Name(e.Person)} breaks up."
                : $"{p.Name(e.By)} is in an alliance of {e.Yes} against {p.Name(e.Person)}.",
        [TraceKind.Renewed] = (p, e) => p.Renews(e, ""),
        [TraceKind.Happened] = (p, e) => p.Happens(p._scenario.Events[(int)e.Value]),
        [TraceKind.Met] = (p, e) => p.Meets(e, []),
        [TraceKind.PutOff] = (p, e) =>
            $"{p.The(e.Organ)} should meet and {p.Verb(e.Organ, "does", "do")} not{(e.Value > 1 ? $", for the {Ordinal((int)e.Value)} {p._scenario.Calendar.Step.Unit}" : "")}.",
        [TraceKind.Inquorate] = (p, e) =>
            $"{p.The(e.Organ)} {p.Verb(e.Organ, "meets", "meet")} without a quorum: {e.Yes} of the {Whole(e.Value)} it needs.",
        [TraceKind.Petitioned] = (p, e) =>
            $"{p.Name(e.By)} petitions for a vote in {p.The(e.Organ, start: false)} {p.Asks(e)}: {e.Yes} {(e.Yes == 1 ? "signs" : "sign")}, {Whole(e.Value)} are needed.",
        [TraceKind.Vetoed] = (p, e) =>
            e.By.IsNone
                ? $"A decision of {p.The(e.Organ, start: false)} does not get the consent it needs."
                : $"{p.Name(e.By)} vetoes a decision of {p.The(e.Organ, start: false)}{(e.Value > 0 ? ", and is overruled" : "")}.",
        [TraceKind.Referendum] = (p, e) =>
            $"In a vote of {p.The(e.Electors ?? e.Organ, start: false)}, {e.Yes} are for a decision of {p.The(e.Organ, start: false)} and {e.No} against: it {(e.Value > 0 ? "stands" : "is overturned")}.",
        [TraceKind.Joined] = (p, e) =>
            e.Value < 1 ? $"Nobody is admitted to {p.The(e.Organ, start: false)}."
            : e.Value < 2 ? $"1 applicant is admitted to {p.The(e.Organ, start: false)}."
            : $"{Whole(e.Value)} applicants are admitted to {p.The(e.Organ, start: false)}.",
        [TraceKind.Appended] = (p, e) =>
            $"{p._scenario.Documents[(int)e.Value].Name} is given a postscript that asks to remove {p.Name(e.Person)} as {p._scenario.Charter[e.Organ].Name}.",
        [TraceKind.Sent] = (p, e) =>
            $"{Whole(e.Value)} {p.Members(e.Organ)} of {p.The(e.Organ, start: false)} follow {p.Name(e.Person)}, {e.Yes} of them sent by their leaders.",
        [TraceKind.Policed] = (p, e) => p.Silence([e.Person], e.Organ),
        [TraceKind.HandedOn] = (p, e) =>
            $"{p.Name(e.By)} is chosen as {p._scenario.Charter[e.Organ].Name}, and leaves that title to {p.Name(e.Person)}.",
    }.ToFrozenDictionary();

    private readonly Trace _trace;
    private readonly Scenario _scenario;
    private readonly int[] _size;
    private readonly double[] _policy;
    private readonly Dictionary<PersonId, Standing> _standing = [];
    private DateOnly? _eventDay;

    public TraceEntryWording(Trace trace)
    {
        (_trace, _scenario) = (trace, trace.Scenario);
        _size = [.. _scenario.Charter.Organs.Select(o => o.Seats)];
        _policy = [.. _scenario.Issues.Select(i => i.Start)];
    }

    /// <summary>Whether people without a name get a number, by which a reader can follow them.</summary>
    public bool NumbersTheUnnamed { get; set; } = true;

    /// <summary>What to call people without a name for now, if not by their kind.</summary>
    public Func<PersonId, string?>? Career { get; set; }

    /// <summary>A line of the trace in a sentence, with its day if that is known.</summary>
    public ChronicleLine Line(TraceEntry e) => Line(e, OfKind[e.Kind](this, e));

    private ChronicleLine Line(TraceEntry e, string text)
    {
        var day = DayOf(e);
        return new(
            day ?? _scenario.Calendar.FirstDayOf(e.Turn),
            day is { } d ? Date(d) : Month(e.Turn),
            e.Kind.ToString().ToLowerInvariant(),
            Writing.Capital(text),
            e
        )
        {
            Person = OfPerson(e) && !e.Person.IsNone ? Name(e.Person) : null,
            By = e.By.IsNone ? null : Name(e.By),
            Organ = OfOrgan(e) ? _scenario.Charter[e.Organ].Name : null,
            Clause = string.IsNullOrEmpty(e.Clause.Text) ? null : e.Clause.Text,
        };
    }

    public string Name(PersonId person) =>
        person.IsNone ? "nobody"
        : person.Index < _scenario.Cast.People.Length ? _scenario[person].Name
        : Career?.Invoke(person) ?? (NumbersTheUnnamed ? _trace.Names.GetValueOrDefault(person) : null) ?? _scenario.Cast.CadreName;

    /// <summary>An organ with its article.</summary>
    public string The(OrganId organ, bool start = true) => $"{(start ? "The" : "the")} {_scenario.Charter[organ].Name}";

    /// <summary>A person takes seats, thanks to the leader who chose them or whose supporters did.</summary>
    public string Takes(string who, IReadOnlyList<OrganId> organs, PersonId by, bool again = false, string? branch = null)
    {
        var owed = by.IsNone ? "" : $", thanks to {Name(by)}";
        return $"{who} {Both(organs, branch, o => $"becomes {o}{(again ? " again" : "")}", o => $"{(again ? "returns to" : "enters")} {o}")}{owed}.";
    }

    /// <summary>People enter a body together. Those who have no description are counted.</summary>
    public string Enter(IReadOnlyList<string?> people, OrganId body, PersonId by)
    {
        var names = people.OfType<string>().ToList();
        if (people.Count - names.Count is > 0 and var unnamed)
            names.Add(
                names.Count > 0 ? Writing.Count(unnamed, "other")
                : unnamed == 1 ? "an outsider"
                : Invariant($"{unnamed} outsiders")
            );
        return $"{Writing.List(names)} {(people.Count == 1 ? "enters" : "enter")} {The(body, start: false)}{(by.IsNone ? "" : $", thanks to {Name(by)}")}.";
    }

    public bool IsNamed(PersonId person) => person.Index < _scenario.Cast.People.Length;

    public string Seat(OrganId organ) =>
        IsPost(organ) ? $"the post of {_scenario.Charter[organ].Name}" : $"a seat in {The(organ, start: false)}";

    /// <summary>A vote in few words.</summary>
    public string InBrief(TraceEntry vote)
    {
        var (body, count) = (The(vote.Organ, start: false), Invariant($"{vote.Yes} to {vote.No}"));
        var support =
            vote.Yes == 0
                ? Invariant($"none of {vote.No} votes for it")
                : Invariant($"only {vote.Yes} of {vote.Yes + vote.No} {(vote.Yes == 1 ? "votes" : "vote")} for it");
        return (IsCarried: vote.Value > 0, HasMover: !vote.By.IsNone) switch
        {
            _ when IsResignation(vote) => Votes(vote),
            (true, true) => $"{Name(vote.By)} gets {body} {Asks(vote)}, {count}.",
            (true, false) => $"{body} {Verb(vote.Organ, "votes", "vote")} {Asks(vote)}, {count}.",
            (false, true) => $"{Name(vote.By)} asks {body} {Asks(vote)}, but {support}.",
            (false, false) => $"{body} {Verb(vote.Organ, "refuses", "refuse")} {Asks(vote)}: {support}.",
        };
    }

    /// <summary>The leaders who voted for a motion or against it, but for its mover and its targets.</summary>
    public List<PersonId> Leaders(TraceEntry vote, bool votedYes) =>
        [
            .. _scenario
                .Cast.Heads.Intersect(
                    (vote.Roll?.Lines ?? []).Where(line => (votedYes ? line.Yes : line.No) > 0).Select(line => line.Voter)
                )
                .Except(vote.Move.Struck.Append(vote.By)),
        ];

    /// <summary>Somebody loses seats.</summary>
    public string Leaves(string who, IReadOnlyList<OrganId> organs, string? branch = null) =>
        $"{who} {Both(organs, branch, o => $"is no longer {o}", o => $"leaves {o}")}.";

    /// <summary>Some turn against a person, beside those who already have.</summary>
    public string Stand(IReadOnlyList<PersonId> members, IReadOnlyList<PersonId> beside, PersonId target) =>
        beside.Count > 0
            ? $"{Names(members)} {(members.Count == 1 ? "joins" : "join")} {(beside.Count > 2 ? "the alliance" : Names(beside))} against {Name(target)}."
            : $"{Names(members)} {(members.Count == 1 ? "turns against" : "ally against")} {Name(target)}.";

    public string Form(NamedAlliance alliance, IEnumerable<PersonId> members)
    {
        var others = members.Except(alliance.Members).ToList() is [_, ..] more ? $", backed by {Names(more)}" : "";
        return $"{Names(alliance.Members)} form {alliance.Name} against {Name(alliance.Target)}{others}.";
    }

    /// <summary>A referendum that cancels a decision, to follow the sentence on that decision.</summary>
    public string Overturns(TraceEntry referendum)
    {
        var voters = referendum.Electors ?? referendum.Organ;
        return $" {The(voters)} {Verb(voters, "overturns", "overturn")} that: {referendum.No} to {referendum.Yes}.";
    }

    public bool CanAct(PersonId person) => _standing.GetValueOrDefault(person, Standing.Member) == Standing.Member;

    /// <summary>The other faction leaders who took each side of a motion against somebody or on policy; empty if none did.</summary>
    public string Camps(TraceEntry vote)
    {
        return vote.Move.Kind is MoveKind.Removal or MoveKind.Policy && !vote.By.IsNone ? Camp(1, "for") + Camp(-1, "against") : "";

        string Camp(int side, string label)
        {
            var leaders = (vote.Roll?.Lines ?? [])
                .Where(l => l.Side == side && (side > 0 ? l.Yes : l.No) > 0)
                .Select(l => l.Voter)
                .Intersect(_scenario.Cast.Heads)
                .Except(vote.Move.Struck.Append(vote.By))
                .ToList();
            return leaders.Count == 0 ? "" : $" {Names(leaders)} {(leaders.Count == 1 ? "speaks" : "speak")} {label} it.";
        }
    }

    public string Names(IEnumerable<PersonId> people) => Writing.List(people.Select(Name));

    /// <summary>Several organs change their size at once.</summary>
    public string Sizes(IReadOnlyList<TraceEntry> resized)
    {
        if (resized.Count == 1)
            return Resizes(resized[0]);
        var changes = resized
            .Select(e => (e.Organ, Before: _size[e.Organ.Index], Now: (int)e.Value))
            .Where(c => c.Before != c.Now)
            .ToList();
        foreach (var e in resized)
            _size[e.Organ.Index] = (int)e.Value;
        return $"Sizes change: {Writing.List(changes.Select((c, i) => $"{The(c.Organ, start: false)} from {c.Before} to {c.Now}{(i == 0 ? " seats" : "")}"))}.";
    }

    /// <summary>Electors keep everybody in several organs, or find nobody for any of them.</summary>
    public string Keeps(IReadOnlyList<OrganId> organs, TraceEntry like)
    {
        if (like.Yes == 0)
        {
            var empty = Writing.List(organs.Select(o => The(o, start: false)));
            return ElectorsOf(like) is { } choosing
                ? $"{The(choosing)} {Verb(choosing, "finds", "find")} nobody to elect to {empty}."
                : $"Nobody is found for {empty}.";
        }
        return ElectorsOf(like) is { } by
            ? $"{The(by)} {Verb(by, "confirms", "confirm")} {Writing.List(organs.Select(o => The(o, start: false)))}."
            : Writing.List(organs.Select((o, i) => The(o, start: i == 0)))
                + (organs.Count == 1 ? $" {Verb(organs[0], "begins", "begin")}" : " begin")
                + " a new term with nobody new.";
    }

    /// <summary>The organ that elected another; null if it renewed itself.</summary>
    public static OrganId? ElectorsOf(TraceEntry renewed) => renewed.Electors is { } body && body != renewed.Organ ? body : null;

    /// <summary>Whether an organ is one person's: an office, or a single seat.</summary>
    public bool IsPost(OrganId organ) =>
        _scenario.Charter[organ] is { IsOffice: true } or { Seats: 1, MostSeats: <= 1, Counted: false, Count: null, Joins.IsEmpty: true };

    /// <summary>A counted body meets, with its three largest followings.</summary>
    public string Meets(TraceEntry met, IEnumerable<TraceEntry> sent)
    {
        var following = sent.Where(s => !s.Person.IsNone)
            .OrderByDescending(s => s.Value)
            .Take(3)
            .Select((s, i) => $"{Whole(s.Value)}{(i > 0 ? "" : s.Value == 1 ? " follows" : " follow")} {Name(s.Person)}")
            .ToList();
        var text = $"{The(met.Organ)} {Verb(met.Organ, "meets", "meet")}: {Whole(met.Value)} {Members(met.Organ)}";
        return following.Count == 0 ? $"{text}." : $"{text}, of whom {Writing.List(following)}.";
    }

    /// <summary>An organ is renewed; <paramref name="more"/> says to whom its new seats are owed.</summary>
    public string Renews(TraceEntry e, string more)
    {
        if (e.Value == 0)
            return Keeps([e.Organ], e);
        var seats = $"{Whole(e.Value)} of {_size[e.Organ.Index]} members {(e.Value == 1 ? "is" : "are")} new{more}";
        return (ElectorsOf(e), IsPost(e.Organ)) switch
        {
            (null, true) => $"A new {_scenario.Charter[e.Organ].Name} takes office.",
            (null, false) => $"{The(e.Organ)} {Verb(e.Organ, "begins", "begin")} a new term: {seats}.",
            ({ } by, true) => $"{The(by)} {Verb(by, "elects", "elect")} a new {_scenario.Charter[e.Organ].Name}.",
            ({ } by, false) => $"{The(by)} {Verb(by, "elects", "elect")} {The(e.Organ, start: false)}: {seats}.",
        };
    }

    /// <summary>A day in words.</summary>
    public static string Date(DateOnly day) => DateText.Said(day);

    private string Month(Turn turn) => DateText.MonthOf(_scenario.Calendar.FirstDayOf(turn));

    private string Both(IReadOnlyList<OrganId> organs, string? branch, Func<string, string> office, Func<string, string> body)
    {
        var areOffices = organs.ToLookup(o => IsPost(o) || (branch is not null && _scenario.Charter[o].LeadsBranches));
        var offices = areOffices[true].Select(o => IsPost(o) ? _scenario.Charter[o].Name : $"boss of {branch}").ToList();
        var bodies = areOffices[false].Select(o => The(o, start: false)).ToList();
        return Writing.List(
            new[] { offices.Count > 0 ? office(Writing.List(offices)) : "", bodies.Count > 0 ? body(Writing.List(bodies)) : "" }.Where(t =>
                t.Length > 0
            )
        );
    }

    // An event without a name of its own is called by its sentence, in which bodies have no article.
    public string Happens(HistoricalEvent e) =>
        _scenario.Charter.Organs.Aggregate($"{e.UndatedName ?? e.Name}.", (text, o) =>
            text.Replace($" to {o.Name}.", $" to {o.NameInText}.", StringComparison.Ordinal)
        );

    /// <summary>Whether a document reaches delegates at a time when they do not meet.</summary>
    public bool IsLeak(TraceEntry heard, IEnumerable<TraceEntry> run) =>
        _scenario.Charter[heard.Organ].Counted && !run.Any(e => e.Kind == TraceKind.Met && (e.Organ, e.Turn) == (heard.Organ, heard.Turn));

    private string Hears(TraceEntry e)
    {
        var document = _scenario.Documents[(int)e.Value].Name;
        return IsLeak(e, _trace.Entries)
            ? $"{document} leaks and becomes widely known."
            : $"{The(e.Organ)} {Verb(e.Organ, "hears", "hear")} {document}.";
    }

    private string Stands(TraceEntry e)
    {
        var (before, now) = (_standing.GetValueOrDefault(e.Person, Standing.Incapacitated), (Standing)(int)e.Value);
        _standing[e.Person] = now;
        return IsByPolice(e) ? Exile([e.Person]) : $"{Name(e.Person)} {(IsArrest(e) ? "is out of politics" : Stands(before, now))}.";
    }

    public bool IsArrest(TraceEntry stood) => (Standing)(int)stood.Value == Standing.Dead && _scenario.EndsInArrest(stood.Person);

    public static bool IsByPolice(TraceEntry e) =>
        e is { Kind: TraceKind.Stood, Value: (int)Standing.Exiled, By.IsNone: true } && !string.IsNullOrEmpty(e.Clause.Text);

    public string Exile(IReadOnlyList<PersonId> people) => $"The police send {Names(people)} into exile.";

    public string Silence(IReadOnlyList<PersonId> people, OrganId body) =>
        $"{The(body)}'s police stop {Names(people)} from canvassing, so supporters drift away.";

    private static string Stands(Standing before, Standing now) =>
        (now, before) switch
        {
            (Standing.Dead, _) => "dies",
            (Standing.Expelled, _) => "is expelled",
            (Standing.Exiled, _) => "is exiled",
            (Standing.Incapacitated, _) => "can no longer act",
            (Standing.Suspended, _) => "is suspended",
            (_, Standing.Expelled or Standing.Exiled) => "is readmitted",
            (_, Standing.Suspended) => "is no longer suspended",
            _ => "can act again",
        };

    private string Votes(TraceEntry e)
    {
        var sponsor = e.By.IsNone ? "" : $" by {Name(e.By)}";
        var result = e.Value > 0 ? Verb(e.Organ, "passes", "pass") : Verb(e.Organ, "rejects", "reject");
        var needed =
            e.Move.By.Majority.Base == MajorityBase.Voting && e.Move.By.Majority is { Numerator: 1, Denominator: 2, Strict: true }
                ? ""
                : $", with {e.Needed} needed";
        var manner =
            e.Move.By.InWriting ? ", in writing"
            : e.Move.By.Open ? ""
            : ", by secret ballot";
        var count = $"{e.Yes} to {e.No}{needed}{manner}";
        return IsResignation(e)
            ? $"{Name(e.Person)} asks for a vote of confidence by offering to resign. {The(e.Organ)} {result} the motion {Asks(e)}: {count}."
            : $"{The(e.Organ)} {result} a motion{sponsor} {Asks(e)}: {count}.";
    }

    public static bool IsResignation(TraceEntry vote) =>
        vote.Asks?.Parts.Any(part => part.What is string words && words.Contains("resignation", StringComparison.Ordinal)) == true;

    // The power that was used says what was asked; names are filled in here.
    public string Asks(TraceEntry e) => e.Asks is { } asks ? Say(asks) : "";

    public string Say(Phrase phrase) => string.Concat(phrase.Parts.Select(Says));

    private string Says(PhrasePart part) =>
        part switch
        {
            (PersonId person, _) => Name(person),
            (OrganId organ, null) => The(organ, start: false),
            (OrganId organ, _) when IsPost(organ) => $"as {_scenario.Charter[organ].Name}",
            (OrganId organ, var before) => $"{before} {The(organ, start: false)}",
            (DocumentId document, _) => _scenario.Documents[document.Index].Name,
            (int issue, "issue") => _scenario.Issues[issue].Name,
            (int issue, "down") => Turns(issue, _scenario.IssueEnds.ElementAtOrDefault(issue).Down),
            (int issue, "up") => Turns(issue, _scenario.IssueEnds.ElementAtOrDefault(issue).Up),
            (double position, _) => Signed(position),
            var (words, _) => Convert.ToString(words, CultureInfo.InvariantCulture)!,
        };

    private string Turns(int issue, string? end) => end is null ? $"change policy on \"{_scenario.Issues[issue].Name}\"" : $"endorse {end}";

    private string Steers(TraceEntry e)
    {
        var from = _policy[e.Yes];
        _policy[e.Yes] = e.Value;
        return $"Policy on {_scenario.Issues[e.Yes].Name} moves from {Signed(from)} to {Signed(e.Value)}.";
    }

    private string Resizes(TraceEntry e)
    {
        ref var size = ref _size[e.Organ.Index];
        var (before, now) = (size, (int)e.Value);
        size = now;
        if (now == 0 && before > 0)
            return $"{(IsPost(e.Organ) ? $"The office of {_scenario.Charter[e.Organ].Name}" : The(e.Organ))} is abolished.";
        return now == before
            ? $"{The(e.Organ)} {Verb(e.Organ, "keeps", "keep")} {now} seats."
            : $"{The(e.Organ)} {Verb(e.Organ, "is", "are")} {(now > before ? "enlarged" : "reduced")} from {before} to {now} seats.";
    }

    // A day is known for dated events and what they do at once, for meetings on recorded days and the elections held there.
    // A change of mind has only its month.
    private DateOnly? DayOf(TraceEntry e)
    {
        if (e.Kind == TraceKind.Happened)
            return _eventDay = _scenario.Events[(int)e.Value] is { Happening.Actor.IsNone: true } dated ? dated.Date : null;
        if (
            e.Kind is TraceKind.Stood or TraceKind.Left or TraceKind.Heard or TraceKind.Resized or TraceKind.Appended
            && !IsByPolice(e)
            && _eventDay is { } day
            && _scenario.Calendar.At(day) == e.Turn
        )
            return day;
        _eventDay = null;
        var electors = e.Kind == TraceKind.Renewed ? ElectorsOf(e) ?? e.Organ : e.Organ;
        return e.Kind is TraceKind.Met or TraceKind.Sent or TraceKind.Renewed ? MeetingDay(electors, e.Turn) : null;
    }

    private DateOnly? MeetingDay(OrganId organ, Turn turn)
    {
        foreach (var day in _scenario.Charter[organ].Meets.Dates)
        {
            if (_scenario.Calendar.At(day) == turn)
                return day;
        }
        return null;
    }

    private string Members(OrganId organ) => _scenario.Charter[organ].Counted ? "delegates" : "members";

    public string Verb(OrganId organ, string one, string many) => Inflection.IsPlural(_scenario.Charter[organ].Name) ? many : one;

    private static bool OfPerson(TraceEntry e) =>
        e.Kind
            is TraceKind.Placed
                or TraceKind.Left
                or TraceKind.Stood
                or TraceKind.Voted
                or TraceKind.Allied
                or TraceKind.Sent
                or TraceKind.Appended
                or TraceKind.Policed
                or TraceKind.HandedOn;

    private static bool OfOrgan(TraceEntry e) =>
        e.Kind is not (TraceKind.Stood or TraceKind.Steered or TraceKind.Allied or TraceKind.Happened);

    private static string Ordinal(int n) =>
        n switch
        {
            2 => "second",
            3 => "third",
            _ => FormattableString.Invariant($"{n}th"),
        };

    private static string Whole(double value) => value.ToString("0", CultureInfo.InvariantCulture);

    private static string Signed(double value) => value.ToString("+0.00;-0.00;0", CultureInfo.InvariantCulture);
}
