namespace Apparat.Seats;

/// <summary>Counts a list of members: who is present, holds a proxy or is a guest, and with what weight.</summary>
internal sealed class AttendanceCounter(PeopleTable table)
{
    private const int MostMeetings = 12;

    /// <summary>The day of the meeting chooses among dated columns.</summary>
    /// <exception cref="TableException">The file is no such list, or a question needs an answer.</exception>
    public static CountedList Count(TableInputFile file, TableReadingOptions choices, DateOnly? day, CancellationToken cancel)
    {
        choices.EnsureRoles(AttendanceColumnRoles.Chosen);
        return new AttendanceCounter(PeopleTable.Read(file, AttendanceColumnRoles.Of, choices, cancel)).Count(day);
    }

    private static string Note(string what, IEnumerable<PersonRow> rows) => TableOmissions.Sentence(what, TableOmissions.Name(rows));

    private CountedList Count(DateOnly? day)
    {
        AskAboutLeavers(day);
        var (presence, weights) = (new PresenceReader(table, day), new VoteWeightReader(table));
        foreach (var column in table.Candidates(AttendanceColumnRoles.Day))
            KeepOneMeeting(presence, row => row[column], meetings => OfTheDay(meetings, column, day));
        if (!presence.IsOfACall && table.Choices.Tabs is [])
            KeepOneMeeting(presence, row => row.Section, _ => null);
        var vacancies = LeaveOutEmptyPlaces(presence, weights.Column);
        var standing = new VotingStatusReader(table, presence.IsOfACall);
        var former = table.Rows.FindAll(row => standing.Of(row) == VotingStatus.Former);
        table.LeaveOut(former, "no longer a member");
        var people = table.Rows.ConvertAll(row => new ListedPerson(row, presence.Of(row), standing.Of(row) == VotingStatus.Guest));
        var repeats = new DuplicateRowMerger(table, weights.Column, presence.IsOfACall);
        repeats.JoinIn(people);
        var proxies = new ProxyCounter(table, people, hasWeights: weights.Column is not null);
        var (members, here) = (people.FindAll(person => !person.IsGuest), people.FindAll(person => person.VotesInPerson));
        var guests = people.FindAll(person => person is { IsGuest: true, IsHere: true });
        // Only somebody who is not there shows that a list is the whole roll.
        var isOfThoseWhoCame = presence.IsSignInSheet || (presence.IsKnown && here.Count == members.Count && former.Count + vacancies == 0);
        var weighted = weights.Sum(members, presence.IsKnown ? here : null, proxies.Represented);
        var tally = new MeetingTally
        {
            Members = isOfThoseWhoCame ? null : members.Count,
            Vacancies = vacancies,
            Present = presence.IsKnown ? here.Count + guests.Count : null,
            Guests = presence.IsKnown ? guests.Count : 0,
            Proxies = proxies.Represented.Count + proxies.Unnamed,
            Weights = isOfThoseWhoCame && weighted is not null ? weighted with { All = null } : weighted,
        };
        string[] notes =
        [
            TableOmissions.Join([
                table.Account,
                Note("Without a vote", people.Except(members).Select(person => person.Row)),
                .. repeats.Notes,
            ]),
            OnAttendance(presence, isOfThoseWhoCame, here.Count),
            Note("Marked both present and absent, and counted as present", table.Rows.Where(presence.IsMarkedBothWays)),
            Note("Without a mark, and counted as absent", Unmarked([.. members.Except(proxies.Represented)])),
            Note(
                "Remarks on proxies or arrivals, which are not counted, stand beside",
                people.Except(proxies.Represented).Where(HasUnreadRemark).Select(person => person.Row)
            ),
            Note(
                "Proxies counted, although a remark stands beside",
                proxies.Represented.Where(HasRemarkOnSomethingElse).Select(person => person.Row)
            ),
            presence.Assumed,
            standing.Assumed,
            .. proxies.Notes,
        ];
        return new(tally, Array.FindAll(notes, note => note.Length > 0))
        {
            Present = NamesOf(here),
            Guests = NamesOf(guests),
            Apologies = NamesOf(people.Where(person => !person.IsHere && person.Rows.Exists(presence.HasApologised))),
        };
    }

    private static string[] NamesOf(IEnumerable<ListedPerson> people) =>
        [.. people.Select(person => person.Row.Name.ReplaceLineEndings(" ")).Where(name => name.Length > 0)];

    // An empty cell stands out only where the absent have a mark of their own.
    private static IEnumerable<PersonRow> Unmarked(List<ListedPerson> members) =>
        members.Exists(member => member.Mark == AttendanceMark.No)
            ? members.Where(member => member.Mark == AttendanceMark.Blank).Select(member => member.Row)
            : [];

    private static string OnAttendance(PresenceReader presence, bool isOfThoseWhoCame, int here) =>
        presence switch
        {
            { IsOfACall: true } =>
                $"This is the list of a video call, which does not know your members. All {Writing.Count(here, "name")} in it count as members who are present.",
            { IsKnown: false } => "No column says who is present. Add one headed \"present\", or give the number.",
            _ when isOfThoseWhoCame => "Everybody on the list is present. Give the number of members too.",
            _ when here == 0 => "Nobody is marked as present. Apparat reads no colours.",
            _ => "",
        };

    // Unticked boxes may run on below the last name. Gives the number of vacant seats.
    private int LeaveOutEmptyPlaces(PresenceReader presence, PeopleColumn? weight)
    {
        var hasNames = table.Rows.Exists(row => row.Name.Length > 0);
        var empty = table.Rows.FindAll(row =>
            hasNames && (row.Name.Length == 0 || NonPersonRowWords.IsVacancy(row.Name)) && table.Choices.Keeps(row) is null
        );
        var holding = table.Candidates(AttendanceColumnRoles.Holding).FirstOrDefault();
        if (
            empty.FindAll(row => presence.Of(row) > AttendanceMark.No || row[row.Name.Length > 0 ? weight : weight ?? holding].Length > 0)
            is [_, ..] unclear
        )
            throw TableException.AboutRows(unclear, "may be no member, because no person is named");
        table.LeaveOut(empty.Where(row => row.Name.Length == 0), "no name");
        table.LeaveOut(empty, "vacant");
        return empty.Count(row => row.Name.Length > 0 && holding is null);
    }

    private bool HasRemarkOnSomethingElse(ListedPerson person) =>
        table.Columns.Exists(column => column.Role == AttendanceColumnRoles.Note && AttendanceMarkReader.Usual(person.Row[column]) is null);

    private bool HasUnreadRemark(ListedPerson person) =>
        table
            .Columns.Where(column => column.Role == AttendanceColumnRoles.Note)
            .SelectMany(column => NonPersonRowWords.In(person.Row[column]))
            .Any(word => word is "proxy" or "proxies" || (!person.IsHere && word is "arrived" or "late" or "online" or "zoom" or "phone"));

    private void AskAboutLeavers(DateOnly? day)
    {
        foreach (var column in table.Candidates(AttendanceColumnRoles.Expiry).Where(_ => day is not null))
        {
            var dated = table.Rows.Where(row => DateNormaliser.IsDay(row[column]) && table.Choices.Keeps(row) is null);
            if (dated.Where(row => table.Day(row, column, DateNormaliser.Plain(row[column])) < day).ToList() is [_, ..] expired)
                throw TableException.AboutRows(expired, $"may no longer count, because the day under \"{column.Heading}\" has passed");
        }
        foreach (var column in table.Candidates(AttendanceColumnRoles.Left))
        {
            var rows = table.Rows.FindAll(row =>
                AttendanceMarkReader.Usual(row[column]) is not (AttendanceMark.Blank or AttendanceMark.No)
                && table.Choices.Keeps(row) is null
            );
            if (rows.Count > 0)
                throw TableException.AboutRows(rows, $"may have left, by what stands under \"{column.Heading}\"");
        }
    }

    // As among dated columns, the latest counts if no day is given.
    private PersonRow? OfTheDay(List<PersonRow> firstRows, PeopleColumn column, DateOnly? day)
    {
        if (!firstRows.TrueForAll(row => DateNormaliser.IsDay(row[column])) || firstRows.DistinctBy(DayOf).Count() < firstRows.Count)
            return null;
        return day is null ? firstRows.MaxBy(DayOf) : firstRows.Find(row => DayOf(row) == day);

        DateOnly DayOf(PersonRow row) => table.Day(row, column, DateNormaliser.Plain(row[column]));
    }

    // A register may have a row for each member at each meeting. The choice is made among the first rows of the meetings.
    private void KeepOneMeeting(PresenceReader presence, Func<PersonRow, string> meetingOf, Func<List<PersonRow>, PersonRow?> choose)
    {
        var meetings = table.Rows.GroupBy(meetingOf).Where(rows => rows.Any(row => presence.Of(row) == AttendanceMark.Yes)).ToList();
        if (meetings.Count < 2)
            return;
        var names = meetings.SelectMany(rows => rows.Select(row => row.Name).Distinct()).ToList();
        var repeats = names.Count - names.Distinct().Count();
        if (repeats < 2 || 4 * repeats < names.Count)
            return;
        if (choose(meetings.ConvertAll(rows => rows.First())) is { } chosen)
        {
            table.LeaveOut(table.Rows.Where(row => meetingOf(row) != meetingOf(chosen)), $"not the meeting of {meetingOf(chosen)}");
            return;
        }
        var latest = meetings.TakeLast(MostMeetings).ToList();
        throw new TableException(
            $"{table.Source} lists the same people for several meetings. Which is this one? Each answer leaves out the others.",
            [
                .. latest.Select(rows => new TableQuestionChoice(
                    TableReadingOptions.LeaveOut,
                    TableReadingOptions.Spell(table.Rows.Except(rows)),
                    rows.Key
                )),
            ]
        );
    }
}
