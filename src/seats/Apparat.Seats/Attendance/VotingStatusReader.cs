namespace Apparat.Seats;

/// <summary>Tells who on a list has a vote. Where that depends on the rules, as for associates or unpaid dues, it asks.</summary>
internal sealed class VotingStatusReader
{
    private const int MostKinds = 8;

    private readonly PeopleTable _table;
    private readonly bool _isOfACall;
    private readonly AttendanceMarkReader? _withVote;
    private readonly List<AttendanceMarkReader> _withoutVote;
    private readonly List<PeopleColumn> _kinds;
    private readonly List<PeopleColumn> _notes;
    private readonly PeopleColumn? _mayVote;
    private readonly Dictionary<PersonRow, VotingStatus> _ofRows;
    private readonly Dictionary<(string Text, bool IsNote), VotingStatus> _known = [];

    /// <param name="table">The list.</param>
    /// <param name="isOfACall">To a video service, a "guest" is anybody outside the host's account.</param>
    public VotingStatusReader(PeopleTable table, bool isOfACall)
    {
        (_table, _isOfACall) = (table, isOfACall);
        var ignoresGuests = isOfACall && !table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Guest);
        _mayVote = ChooseMayVote();
        _withVote = _mayVote is null ? null : new(table, _mayVote, AttendanceColumnRoles.MayVote);
        _withoutVote = [.. Marks(AttendanceColumnRoles.NoVote), .. ignoresGuests ? [] : Marks(AttendanceColumnRoles.Guest)];
        _kinds = isOfACall ? [] : [.. table.Candidates(AttendanceColumnRoles.Status).Intersect(table.Unused)];
        _notes =
            isOfACall || table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Status) ? [] : [.. table.Unused.Where(HasNotesOnStanding)];
        foreach (var column in _kinds.Concat(_notes))
            table.Use(column);
        _ofRows = table.Rows.ToDictionary(row => row, Read);
        AskAboutUnclearKinds();
        AskAboutDues(AttendanceColumnRoles.Dues, AttendanceColumnRoles.MayVote, cell =>
            AttendanceMarkReader.Usual(cell) is AttendanceMark.No or AttendanceMark.Blank
        );
        AskAboutDues(AttendanceColumnRoles.Arrears, AttendanceColumnRoles.NoVote, cell =>
            AttendanceMarkReader.Usual(cell) is not (AttendanceMark.No or AttendanceMark.Blank)
        );
    }

    /// <summary>A sentence on the kinds of member that were taken to have a vote; empty if none is unusual.</summary>
    public string Assumed
    {
        get
        {
            var members = _table.Rows.Where(row => _mayVote is null && Of(row) == VotingStatus.Member);
            var kinds = members.SelectMany(row => _kinds.Select(column => row[column])).Where(kind => kind.Length > 0).Distinct().ToList();
            return kinds.Count < 2 || kinds.TrueForAll(VotingStatusWords.IsKnown)
                ? ""
                : $"All of these are counted as having a vote: {TableOmissions.Some(kinds, MostKinds)}. If some have none, add a column \"may vote\".";
        }
    }

    public VotingStatus Of(PersonRow row) => _ofRows[row];

    private VotingStatus Read(PersonRow row)
    {
        var byWords = Texts(row).Max(Meaning);
        if (byWords == VotingStatus.Former && _table.Choices.Keeps(row) != true)
            return byWords;
        var isBarred = _withoutVote.Exists(column => column[row] > AttendanceMark.No) || (row.Has(_mayVote) && !MayVote(_withVote![row]));
        if (isBarred || byWords == VotingStatus.Guest)
            return VotingStatus.Guest;
        var isSettled = row.Has(_mayVote) && !_mayVote!.Heading.Contains("paid", StringComparison.OrdinalIgnoreCase);
        return byWords == VotingStatus.Unclear && !isSettled ? byWords : VotingStatus.Member;
    }

    // A column may mark only those who have no vote.
    private bool MayVote(AttendanceMark mark) => mark == AttendanceMark.Yes || (mark == AttendanceMark.Blank && !_withVote!.HasAYes);

    private IEnumerable<AttendanceMarkReader> Marks(string role) =>
        _table.Candidates(role).Select(column => new AttendanceMarkReader(_table, column, role));

    // Under "Member" or "Votes" may stand a yes or a no.
    private PeopleColumn? ChooseMayVote()
    {
        var all = _table.Candidates(AttendanceColumnRoles.MayVote).FindAll(_table.IsFilled);
        if (_table.Choices.Columns.ContainsKey(AttendanceColumnRoles.MayVote))
            return all.FirstOrDefault();
        all.AddRange(
            _table.Unused.Where(column =>
                column.Role is KnownColumnRoles.Name or AttendanceColumnRoles.Weight && _table.IsMostly(column, IsYesOrNo)
            )
        );
        if (
            all.Skip(1)
                .Any(other => _table.Rows.Exists(row => AttendanceMarkReader.Usual(row[other]) != AttendanceMarkReader.Usual(row[all[0]])))
        )
            throw _table.AskForColumn(AttendanceColumnRoles.MayVote, "Which column says who may vote?", all);
        return all.FirstOrDefault();

        static bool IsYesOrNo(string cell) => !cell.Any(char.IsDigit) && AttendanceMarkReader.Usual(cell) is not null;
    }

    // Under an unknown heading, a cell counts only if it is one word or speaks of membership: an address may be a guest house.
    private bool HasNotesOnStanding(PeopleColumn column) =>
        column.Role is null or AttendanceColumnRoles.Note
        && _table
            .Values(column)
            .Any(cell => cell.Any(char.IsLetter) && MayBeANote(column, cell) && VotingStatusWords.Of(cell) > VotingStatus.Member);

    private static bool MayBeANote(PeopleColumn column, string cell) =>
        column.Role == AttendanceColumnRoles.Note
        || column.Heading.StartsWith("column ", StringComparison.Ordinal)
        || cell.Contains("member", StringComparison.OrdinalIgnoreCase)
        || cell.Contains("voting", StringComparison.OrdinalIgnoreCase)
        || cell.All(c => char.IsLetter(c) || c == '-');

    private IEnumerable<(string Text, bool IsNote)> Texts(PersonRow row)
    {
        yield return (row.Section, false);
        yield return (row.Footnote, true);
        foreach (var column in _kinds)
            yield return (row[column], false);
        foreach (var column in _notes.Where(column => MayBeANote(column, row[column])))
            yield return (row[column], true);
        if (_isOfACall)
            yield return (row.Name.Contains("notetaker", StringComparison.OrdinalIgnoreCase) ? "notetaker" : "", false);
        else if (row.Name.Split(["(", "[", " - ", " – "], 2, StringSplitOptions.TrimEntries) is [_, var remark])
            yield return (remark.TrimEnd(')', ']'), true);
        else if (
            NonPersonRowWords.In(row.Name) is ["guest" or "visitor"] or ["guest", "of" or "speaker", ..]
            || row.Name.StartsWith("Guest:", StringComparison.OrdinalIgnoreCase)
        )
            yield return ("guest", false);
    }

    private VotingStatus Meaning((string Text, bool IsNote) said)
    {
        if (_known.TryGetValue(said, out var known))
            return known;
        var usual = ByTheList(said.Text, said.IsNote) ?? VotingStatusWords.Of(said.Text) ?? VotingStatus.Member;
        // "Resigned in May" speaks of this member. "Brings a guest" and "resigned as treasurer" may not.
        var words = NonPersonRowWords.In(said.Text);
        var isOutright =
            VotingStatusWords.Of(string.Join(' ', words.Take(words is ["non" or "no" or "not", ..] ? 3 : 1))) == usual
            && !words.Any(word => word is "as" or "from" or "rejoined");
        isOutright |= said
            .Text.Split(';', ',')
            .Any(clause =>
                NonPersonRowWords.In(clause) is ["no", "vote"] or ["no", "vote", "and", ..] or ["non", "voting"] or ["not", "a", "member"]
            );
        return _known[said] = _table.Choices.MeaningOf(said.Text) switch
        {
            "member" => VotingStatus.Member,
            "guest" => VotingStatus.Guest,
            "former" => VotingStatus.Former,
            _ => said.IsNote && usual > VotingStatus.Unclear && !isOutright ? VotingStatus.Unclear : usual,
        };
    }

    // A note on a proxy names somebody else.
    private VotingStatus? ByTheList(string text, bool isNote)
    {
        if (isNote && NonPersonRowWords.In(text) is ["proxy", not "holder", ..] or ["holds", ..])
            return VotingStatus.Member;
        var isOpen = VotingStatusWords.Of(text) == VotingStatus.Unclear || (!isNote && !VotingStatusWords.IsKnown(text));
        return isOpen ? ListLegendReader.StandingOf(_table, text) : null;
    }

    private void AskAboutUnclearKinds()
    {
        var rows = _table.Rows.FindAll(row => Of(row) == VotingStatus.Unclear);
        if (rows is [])
            return;
        var kinds = rows.SelectMany(Texts)
            .Where(said => Meaning(said) == VotingStatus.Unclear)
            .Select(said => said.Text)
            .Distinct()
            .Take(MostKinds)
            .ToList();
        var all = string.Join(" + ", kinds);
        throw new TableException(
            $"{rows[0].Place}: some people are listed as {TableOmissions.Some(kinds.Select(TableOmissions.Quote), MostKinds)}. Do they count as members with a vote, or as guests without one?",
            [
                new(TableReadingOptions.Means, $"{all}=member", "They have a vote"),
                new(TableReadingOptions.Means, $"{all}=guest", "They have no vote"),
                .. kinds
                    .Where(_ => kinds.Count > 1)
                    .Select(kind => new TableQuestionChoice(TableReadingOptions.Means, $"{kind}=guest", $"{kind}: no vote")),
            ]
        );
    }

    private void AskAboutDues(string role, string roleIfItCounts, Func<string, bool> isBehind)
    {
        if (_mayVote is not null || _table.Choices.Columns.ContainsKey(roleIfItCounts))
            return;
        var columns = _table
            .Candidates(role)
            .FindAll(column =>
                _table.IsFilled(column) && _table.Rows.Exists(row => isBehind(row[column]) && Of(row) == VotingStatus.Member)
            );
        if (columns.Count > 0)
            throw _table.AskForColumn(
                roleIfItCounts,
                $"Does \"{columns[0].Heading}\" decide who may vote?",
                columns,
                TableQuestionChoice.NoColumn(roleIfItCounts, "No, all may vote")
            );
    }
}
