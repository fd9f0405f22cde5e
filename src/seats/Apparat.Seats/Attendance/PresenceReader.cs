namespace Apparat.Seats;

/// <summary>Finds what in a list says who came: a column, several that add up, the headings of its sections, or the log of a call.</summary>
internal sealed class PresenceReader
{
    private readonly PeopleTable _table;
    private readonly DateOnly? _day;
    private readonly List<AttendanceMarkReader> _present;
    private readonly List<AttendanceMarkReader> _absent;
    private readonly PeopleColumn? _waiting;
    private readonly Dictionary<string, AttendanceMark> _sections;
    private readonly AttendanceMark _unmarked;
    private readonly bool _absenceHolds;

    public PresenceReader(PeopleTable table, DateOnly? day)
    {
        (_table, _day) = (table, day);
        IsOfACall = table.Candidates(AttendanceColumnRoles.Call).Count > 0;
        var online = table.Candidates(AttendanceColumnRoles.Online).Where(column => AttendanceMarkReader.Fits(table, column));
        _present = [.. Choose().Union(online).Select(column => new AttendanceMarkReader(table, column, AttendanceColumnRoles.Present))];
        _absent =
        [
            .. table
                .Candidates(AttendanceColumnRoles.Absent)
                .Where(table.IsFilled)
                .Select(column => new AttendanceMarkReader(table, column, AttendanceColumnRoles.Absent)),
        ];
        _waiting = table.Take(AttendanceColumnRoles.Waiting, "says who only waited");
        _sections = table.Rows.Select(row => row.Section).Distinct().ToDictionary(section => section, OfSection);
        _absenceHolds = table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Absent);
        AskAboutDepartures();
        _unmarked = SettleUnmarked();
        IsKnown = _present.Count > 0 || table.Rows.Exists(row => Of(row) == AttendanceMark.Yes);
    }

    public static TableQuestionChoice EverybodyCame { get; } =
        new(TableReadingOptions.Means, $"{AttendanceMarkReader.Blank}=present", "Everybody on it came");

    /// <summary>Whether it holds only those who came, and so does not tell how many members there are.</summary>
    public bool IsSignInSheet => IsOfACall || (AreUnmarkedPresent && _present.Count == 0 && _table.Rows.TrueForAll(IsUnmarked));

    /// <summary>Whether the list is the export of a video call, with a row for each time that somebody joined or left.</summary>
    public bool IsOfACall { get; }

    /// <summary>Whether anything says who came.</summary>
    public bool IsKnown { get; }

    /// <summary>A sentence on the column that was taken; empty if it was plain.</summary>
    public string Assumed { get; private set; } = "";

    private bool AreUnmarkedPresent =>
        _table.Choices.MeaningOf(AttendanceMarkReader.Blank) is { } said && AttendanceMarkReader.Usual(said) == AttendanceMark.Yes;

    public AttendanceMark Of(PersonRow row) => Marked(row) is var mark and not AttendanceMark.Blank ? mark : _unmarked;

    public bool IsMarkedBothWays(PersonRow row) => IsMarkedAbsent(row) && Of(row) == AttendanceMark.Yes;

    /// <summary>Whether a mark, its column or its section speaks of an apology.</summary>
    public bool HasApologised(PersonRow row) =>
        _present
            .Select(marks => row[marks.Column])
            .Concat(_absent.Where(marks => marks[row] == AttendanceMark.Yes).Select(marks => $"{marks.Column.Heading} {row[marks.Column]}"))
            .Append(row.Section)
            .SelectMany(NonPersonRowWords.In)
            .Any(word => word is "apologies" or "apology" or "apols" or "apol" or "ap" or "excused" or "regrets");

    private bool IsUnmarked(PersonRow row) => Marked(row) == AttendanceMark.Blank;

    private static AttendanceMark OfSection(string section)
    {
        var words = NonPersonRowWords.In(section);
        if (words.Any(word => word is "proxy" or "proxies"))
            return words.Contains("holders") ? AttendanceMark.Blank : AttendanceMark.Proxy;
        if (words.Any(word => word is "absent" or "apologies" or "regrets" or "excused" or "not"))
            return AttendanceMark.No;
        return
            words.Contains("present")
            || words is ["online"] or ["in", "attendance"]
            || (words is ["in" or "on" or "via" or "by", ..] && AttendanceMarkReader.Usual(section) == AttendanceMark.Yes)
            ? AttendanceMark.Yes
            : AttendanceMark.Blank;
    }

    private static bool SpeaksOfPresence(string cell) =>
        NonPersonRowWords
            .In(cell)
            .Any(word =>
                word is "present" or "absent" or "apologies" or "attended" or "excused" or "checked" or "person" or "here" or "proxy"
            ) && AttendanceMarkReader.Usual(cell) is not null;

    private bool IsMarkedAbsent(PersonRow row) => _absent.Exists(column => column[row] == AttendanceMark.Yes);

    private AttendanceMark Marked(PersonRow row)
    {
        if (AttendanceMarkReader.Usual(row[_waiting]) == AttendanceMark.Yes || (_absenceHolds && IsMarkedAbsent(row)))
            return AttendanceMark.No;
        var mark = _present.Count == 0 ? AttendanceMark.Blank : _present.Max(column => column[row]);
        if (mark != AttendanceMark.Blank)
            return mark;
        return IsMarkedAbsent(row) ? AttendanceMark.No : _sections[row.Section];
    }

    // If all have signed out, the meeting is over.
    private void AskAboutDepartures()
    {
        var columns = _table
            .Candidates(AttendanceColumnRoles.Departure)
            .FindAll(column =>
                _table
                    .Rows.Where(row => Marked(row) == AttendanceMark.Yes)
                    .DistinctBy(row => AttendanceMarkReader.Usual(row[column]) == AttendanceMark.Yes)
                    .Count() > 1
            );
        if (!_absenceHolds && columns is [var first, ..])
            throw _table.AskForColumn(
                AttendanceColumnRoles.Absent,
                $"Some have gone again, by \"{first.Heading}\". Do they count as absent?",
                columns,
                TableQuestionChoice.NoColumn(AttendanceColumnRoles.Absent, "No, as present")
            );
    }

    // Some lists mark only those who are away.
    private AttendanceMark SettleUnmarked()
    {
        if (IsOfACall && _present.Count == 0)
            return AttendanceMark.Yes;
        if (_table.Choices.MeaningOf(AttendanceMarkReader.Blank) is { } said && AttendanceMarkReader.Usual(said) is { } meant)
            return meant;
        if (_present.Count == 0 && _absent.Count > 0 && ListLegendReader.TakesAllAsPresent(_table))
            return AttendanceMark.Yes;
        var marks = _table.Rows.Select(Marked).ToHashSet();
        if (marks.Contains(AttendanceMark.Yes) || !marks.IsSupersetOf([AttendanceMark.No, AttendanceMark.Blank]))
            return AttendanceMark.Blank;
        throw new TableException(
            $"{_table.Source} marks only those who are absent. Are those without a mark present?",
            new(TableReadingOptions.Means, $"{AttendanceMarkReader.Blank}=present", "They are present"),
            new(TableReadingOptions.Means, $"{AttendanceMarkReader.Blank}=absent", "They are absent")
        );
    }

    private List<PeopleColumn> Choose()
    {
        var headed = _table.Candidates(AttendanceColumnRoles.Present);
        if (_table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Present))
            return headed;
        var dated = _table
            .Candidates(AttendanceColumnRoles.Occasion)
            .Where(column => !_table.IsFilled(column) || AttendanceMarkReader.Fits(_table, column));
        var worded = _table.Unused.Where(column =>
            column is { Role: null or AttendanceColumnRoles.Status, IsHidden: false } && HasWordsOfPresence(column)
        );
        List<PeopleColumn> all = [.. headed.Concat(dated).Concat(worded).OrderBy(column => (column.IsHidden, column.Index))];
        if (all.Exists(column => !column.IsHidden))
            all.RemoveAll(column => column.IsHidden);
        // Initials that everybody has belong to the names.
        all.RemoveAll(column => ColumnHeading.KeyOf(column.Heading) == "initials" && _table.Rows.TrueForAll(row => row[column].Length > 0));
        if (all.FindAll(IsOfTheDay) is [var today])
            return [today];
        if (_day is null && LatestFilled(all) is { } latest)
        {
            Assumed = $"This counts \"{latest.Heading}\", the latest meeting that has marks. For another, give its day.";
            return [latest];
        }
        // A column for signatures stays empty in the file, but that of today's meeting may be empty too.
        if (all.Exists(_table.IsFilled))
            all.RemoveAll(column => !_table.IsFilled(column) && column.Heading.StartsWith("Signature", StringComparison.OrdinalIgnoreCase));
        if (all.Skip(1).Any(other => _table.Rows.Exists(row => Came(row, other) != Came(row, all[0]))))
            throw _table.AskForColumn(
                AttendanceColumnRoles.Present,
                "Several columns could say who is present, and they differ. Which counts?",
                all,
                AnyOf(all)
            );
        return all.Count > 0 ? all[..1] : WithoutAUsualHeading();

        static bool Came(PersonRow row, PeopleColumn column) => AttendanceMarkReader.Usual(row[column]) is null or AttendanceMark.Yes;
    }

    // A register has its meetings from left to right, and those to come are empty.
    private PeopleColumn? LatestFilled(List<PeopleColumn> columns)
    {
        var dates = columns.ConvertAll(column => DateText.Read(DateNormaliser.Plain(DateNormaliser.In(column.Heading))));
        var areInOrder = Ascend(dates.Select(date => date?.DayFirst ?? date?.MonthFirst)) || Ascend(dates.Select(date => date?.MonthFirst));
        return columns.Count > 1 && areInOrder
            ? columns.FindLast(column => _table.Values(column).Any(cell => AttendanceMarkReader.Usual(cell) == AttendanceMark.Yes))
            : null;

        static bool Ascend(IEnumerable<DateOnly?> days) => days.Zip(days.Skip(1)).All(pair => pair.First < pair.Second);
    }

    private bool HasWordsOfPresence(PeopleColumn column) =>
        (AttendanceMarkReader.Fits(_table, column) && _table.Values(column).Any(SpeaksOfPresence))
        || (_table.Candidates(AttendanceColumnRoles.Present) is [] && _table.IsMostly(column, ListLegendReader.Marks(_table).ContainsKey));

    private TableQuestionChoice AnyOf(List<PeopleColumn> columns) =>
        new(
            TableReadingOptions.Column,
            $"{AttendanceColumnRoles.Present}={string.Join(" + ", columns.Select(_table.NameOf))}",
            "A mark in any of them"
        );

    // A column in which all have the same tells nobody from anybody.
    private List<PeopleColumn> WithoutAUsualHeading()
    {
        var marked = _table
            .Unused.Where(column =>
                column.Role is null or AttendanceColumnRoles.Reply or AttendanceColumnRoles.Status
                && AttendanceMarkReader.Fits(_table, column)
            )
            .Where(column => _table.Rows.Exists(row => row[column] != _table.Rows[0][column]))
            .Where(column => column.Role != AttendanceColumnRoles.Status || !_table.Values(column).Any(VotingStatusWords.IsKnown))
            .ToList();
        if (IsOfACall || AreUnmarkedPresent)
            return [];
        // A form that is filled in at the door stamps each row with the same day.
        if (marked is [])
            return
            [
                .. _table.Unused.Where(column =>
                    ColumnHeading.KeyOf(column.Heading) is "timestamp" or "time"
                    && _table.IsFilled(column)
                    && _table.Values(column).DistinctBy(DateNormaliser.Plain).Count() == 1
                ),
            ];
        var hasNoHeading = marked[0].Heading == ColumnHeading.Named("", marked[0].Index) && _table.Columns.Count == 2;
        if (hasNoHeading || marked is [{ Role: AttendanceColumnRoles.Status }])
            return marked;
        throw _table.AskForColumn(
            AttendanceColumnRoles.Present,
            "No heading says \"present\". Which column shows who came?",
            marked,
            EverybodyCame,
            TableQuestionChoice.NoColumn(AttendanceColumnRoles.Present, "None of them")
        );
    }

    private bool IsOfTheDay(PeopleColumn column) =>
        _day is not null
        && DateText.Read(DateNormaliser.Plain(DateNormaliser.In(column.Heading))) is { } read
        && (read.DayFirst == _day || read.MonthFirst == _day);
}
