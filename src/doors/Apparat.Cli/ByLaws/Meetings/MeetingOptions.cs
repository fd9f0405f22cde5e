namespace Apparat.Cli;

/// <summary>The form of a meeting as options.</summary>
internal sealed class MeetingOptions
{
    private readonly Option<string?> kind = SharedOptions.Text(
        "--kind",
        "KIND",
        "Who meets: the members (annual, special, regular or adjourned), or the board. If you leave it out, annual."
    );
    private readonly Option<string?> body = SharedOptions.Text(
        "--body",
        "NAME",
        "Another body that meets, such as a senate or a committee, by its name."
    );
    private readonly Option<string?> day = SharedOptions.Text("--on", "DAY", "Before: the day of the meeting, such as 2027-04-20.");
    private readonly Option<string?> sent = SharedOptions.Text("--sent", "DAY", "The day on which the notice went out, to test it.");
    private readonly Option<string[]> holidays = SharedOptions.Texts("--holiday", "DAY", "A weekday that is no working day.");
    private readonly Option<string?> time = SharedOptions.Text("--time", "TEXT", "The time of the meeting.");
    private readonly Option<string?> place = SharedOptions.Text("--place", "TEXT", "Its place.");
    private readonly Option<string?> signatures = Votes("--signatures", "The valid signatures on a request for the meeting.");
    private readonly Option<string?> list = SharedOptions.Text(
        "--list",
        "FILE",
        "At the door: a list of members (.xlsx or CSV) with the columns name and present, and perhaps proxy for, guest and weight."
    );
    private readonly PeopleTableOptions onTheList = new(AttendanceColumnRoles.Chosen);
    private readonly Option<int?> members = People("--members", "How many may vote, present or not. For a board, those in office.");
    private readonly Option<int?> delegates = People(
        "--delegates",
        "At a conference, how many delegates it has. Then --members means all members."
    );
    private readonly Option<int?> vacancies = People("--vacancies", "The empty seats.");
    private readonly Option<int?> present = People("--present", "The people in the room, with any guests.");
    private readonly Option<int?> guests = People("--guests", "Those of them who have no vote.");
    private readonly Option<int?> proxies = People("--proxies", "The absent members for whom somebody votes.");
    private readonly Option<string?> allVotes = Votes("--all-votes", "If votes have weights: those of all members.");
    private readonly Option<string?> votesPresent = Votes("--votes-present", "The votes of the members in the room.");
    private readonly Option<string?> votesByProxy = Votes("--votes-by-proxy", "The votes of the members who gave a proxy.");
    private readonly Option<string?> decision = SharedOptions.Text(
        "--decision",
        "ID",
        "The count: what is decided, such as ordinary, amend or elect."
    );
    private readonly Option<string?> yes = Votes("--for", "The votes in favour, with those by proxy.");
    private readonly Option<string?> no = Votes("--against", "The votes against.");
    private readonly Option<string?> abstain = Votes("--abstain", "The abstentions, with blank and spoilt ballots.");
    private readonly Option<string?> casting = SharedOptions.Text("--casting-vote", "SIDE", "How a tie was broken: for or against.");
    private readonly Option<string[]> exceptions = SharedOptions.Texts(
        "--exception",
        "ID=ANSWER",
        "Whether an exception that the count asks about applies, such as amend-a=no."
    );
    private readonly Option<string[]> candidates = SharedOptions.Texts(
        "--candidate",
        "NAME[=VOTES]",
        "A candidate's total, such as Ada=17. Give it once for each, and without a total for one who is unopposed."
    );
    private readonly Option<int?> places = People("--places", "How many are to be elected. If you leave it out, one.");
    private readonly Option<string?> ballots = Votes("--ballots", "The valid ballots, if there are several places.");
    private readonly Option<string?> motion = SharedOptions.Text("--motion", "TEXT", "The motion or the office, for the minutes.");

    public MeetingOptions()
    {
        kind.AcceptOnlyFromAmong([.. Enum.GetNames<MeetingKind>().Select(name => name.ToLowerInvariant())]);
        casting.AcceptOnlyFromAmong("for", "against");
    }

    public Option[] All =>
        [
            kind,
            body,
            day,
            sent,
            holidays,
            time,
            place,
            signatures,
            list,
            .. onTheList.All,
            onTheList.Means,
            members,
            delegates,
            vacancies,
            present,
            guests,
            proxies,
            allVotes,
            votesPresent,
            votesByProxy,
            decision,
            yes,
            no,
            abstain,
            casting,
            exceptions,
            candidates,
            places,
            ballots,
            motion,
        ];

    /// <summary>The options that give a form.</summary>
    public static string Spell(MeetingForm form)
    {
        var (own, tally) = (new MeetingOptions(), form.Tally);
        (Option Option, object? Value)[] all =
        [
            (own.kind, form.Kind == MeetingKind.Annual ? null : form.Kind.ToString().ToLowerInvariant()),
            (own.members, tally.Members),
            (own.delegates, tally.Delegates),
            (own.vacancies, Some(tally.Vacancies)),
            (own.present, tally.Present),
            (own.guests, Some(tally.Guests)),
            (own.proxies, Some(tally.Proxies)),
            (own.signatures, tally.Signed),
            (own.decision, form.Decision),
            (own.yes, tally.Yes),
            (own.no, tally.No),
            (own.abstain, tally.Abstain),
            (own.ballots, tally.Cast),
            (own.places, tally.Places > 1 ? tally.Places : null),
            .. tally.Candidates.Select(one => ((Option)own.candidates, (object?)Invariant($"\"{one.Name}={one.Votes}\""))),
        ];
        return string.Join(' ', all.Where(one => one.Value is not null).Select(one => Invariant($"{one.Option.Name} {one.Value}")));

        static int? Some(int number) => number > 0 ? number : null;
    }

    public TypedMeeting Read(Terminal terminal, ParseResult parse, CancellationToken cancel)
    {
        if (parse.GetValue(body) is not null && parse.GetValue(kind) is not null)
            throw new UsageException("Give --kind or --body, not both: each says who meets.");
        DateOnly? meetingDay = parse.GetValue(day) is { } on ? AskCommand.Day(day, on) : null;
        var counted = CountList(terminal, parse, meetingDay, cancel);
        var listed = MeetingFields.Meeting.Set(new(), counted is null ? null : MeetingFields.Of(counted));
        var meeting = listed with
        {
            Kind = Enum.Parse<MeetingKind>(parse.GetValue(kind) ?? (parse.GetValue(body) is null ? "annual" : "board"), ignoreCase: true),
            Body = parse.GetValue(body),
            Day = meetingDay,
            Time = parse.GetValue(time),
            Place = parse.GetValue(place),
            NoticeSent = parse.GetValue(sent) is { } posted ? AskCommand.Day(sent, posted) : null,
            Holidays = [.. (parse.GetValue(holidays) ?? []).Select(text => AskCommand.Day(holidays, text))],
            Signatures = Given(parse, signatures),
            // A number that is given replaces that of the list.
            Attendance = ReadAttendance(parse).Or(listed.Attendance),
        };
        var (details, item) = (MeetingFields.Meeting.Of(meeting), ReadItem(parse));
        if ((parse.GetValue(kind) ?? meeting.Body) is null)
            details.Remove("kind");
        var form = item.Vote.IsDeclared ? item.Vote.UnopposedIn(meeting.Form) : item.Vote.ToCountIn(meeting.Form);
        var typedKeys = MeetingFields.Attendance.Of(ReadAttendance(parse)).Keys;
        return new(form with { Motion = parse.GetValue(motion), Sent = meeting.NoticeSent }, details, item)
        {
            Listed = counted is null ? [] : MeetingFields.Of(counted).ExceptBy(typedKeys, field => field.Key).ToDictionary(),
        };
    }

    private Headcount ReadAttendance(ParseResult parse) =>
        new()
        {
            Members = parse.GetValue(members),
            Delegates = parse.GetValue(delegates),
            Vacancies = parse.GetValue(vacancies),
            Present = parse.GetValue(present),
            Guests = parse.GetValue(guests),
            Proxies = parse.GetValue(proxies),
            AllVotes = Given(parse, allVotes),
            VotesPresent = Given(parse, votesPresent),
            VotesByProxy = Given(parse, votesByProxy),
        };

    private AgendaItem ReadItem(ParseResult parse)
    {
        var standing = ValueOf(parse, candidates).Nominees();
        if (standing is not [] && parse.GetValue(yes) is not null)
            throw new UsageException("Give --for or --candidate, not both: one count is a motion or an election.");
        var vote = new ItemVote
        {
            Decision = parse.GetValue(decision),
            For = Given(parse, yes),
            Against = Given(parse, no),
            Abstain = Given(parse, abstain),
            Ballots = Given(parse, ballots),
            Places = parse.GetValue(places),
            Candidates = standing,
            Declared = standing is not [] && standing.All(one => one.Votes is null) ? "unopposed" : null,
            CastingVote = standing is [] ? parse.GetValue(casting) : null,
            Exceptions = ValueOf(parse, exceptions).Answers(),
        };
        return new()
        {
            Title = parse.GetValue(motion) ?? (standing is [] ? "Motion" : "an officer"),
            Kind = standing is [] ? ItemKind.Motion : ItemKind.Election,
            Vote = vote,
        };
    }

    private static FieldValue ValueOf(ParseResult parse, Option<string[]> option) =>
        new(option.Name, string.Join('\n', (parse.GetValue(option) ?? []).Select(text => text.ReplaceLineEndings(" "))));

    private static decimal? Given(ParseResult parse, Option<string?> option) =>
        new FieldValue(option.Name, parse.GetValue(option) ?? "").Votes();

    private static Option<int?> People(string name, string description) =>
        SharedOptions.AtLeast(0, SharedOptions.Value<int?>(name, "N", description));

    private static Option<string?> Votes(string name, string description) => SharedOptions.Text(name, "VOTES", description);

    private CountedList? CountList(Terminal terminal, ParseResult parse, DateOnly? meetingDay, CancellationToken cancel)
    {
        var answers = onTheList.Answers(parse);
        if (parse.GetValue(list) is not { } file)
            return answers is []
                ? null
                : throw new UsageException($"--{answers[0].Option} is about a list of members. Name it with --list.");
        try
        {
            return AttendanceCounter.Count(PeopleTableOptions.FileAt(terminal, file), new(answers), meetingDay, cancel);
        }
        // Only a question ends with the code for questions.
        catch (TableException refusal) when (refusal.Answers is [])
        {
            throw new UsageException(refusal.Message);
        }
    }
}
