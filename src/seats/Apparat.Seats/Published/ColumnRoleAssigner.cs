namespace Apparat.Seats;

/// <summary>Gives the columns of a list their roles: as the user says, or else by their headings and what stands in them.</summary>
internal sealed class ColumnRoleAssigner(BallotList list, VoteReadingOptions choices)
{
    private const int LongestResult = 25;
    private const int RowsCompared = 5000;

    private static readonly string[] OtherDates =
        "birth born death died dob term appoint elect join since updat creat modif publi argu referr intro enact withdr".Split(' ');
    private static readonly string[] Chambers = ["house", "senat", "assembly", "representative", "commons", "lords"];
    private static readonly string[] OwnDates = "vot meeting sitting session sitzung abstimm event action decision division".Split(' ');
    private static readonly string[] OfVotes = "motion bill item case resolution title subject question division proposal roll".Split(' ');

    public static bool MayBeTheDate(string heading) =>
        ColumnHeading.KeyOf(heading) is var key
        && key is not ("from" or "to" or "start" or "end")
        && !Array.Exists(OtherDates, key.Contains);

    /// <exception cref="VoteChoiceException">The user named a column that is not there.</exception>
    public void Assign()
    {
        foreach (var (role, heading) in choices.Columns)
        {
            // In a grid of figures, the user's result is what the figures are compared with.
            if (heading.Length == 0)
                list.Taken.Remove(role);
            else if (list.Find(heading) is not { } column)
                throw VoteChoiceException.Unknown(
                    $"{list.Sheet.Said} has no column \"{heading}\".",
                    heading,
                    list.Columns.Select(c => c.Heading)
                );
            else if (role != KnownColumnRoles.Result || !list.Used.Contains(column))
                list.Taken[role] = column;
        }
        // Whole numbers could be codes.
        var decision = choices.Columns.GetValueOrDefault(KnownColumnRoles.Side) is [_, ..]
            ? list.Taken.GetValueOrDefault(KnownColumnRoles.Result)
            : null;
        if (decision?.Sample.Exists(cell => CellValueParser.Figure(cell) % 1 > 0) == true)
            list.CompareWith(decision);
        foreach (var role in KnownColumnRoles.All.Where(IsOpen))
            Take(role, KnownColumnRoles.Candidates(role, list.Unused).FirstOrDefault(column => Suits(role, column)));
        JoinNames();
        JoinDescriptions();
        // Without a usual heading.
        TakeDate();
        Take(KnownColumnRoles.Body, list.Unused.FirstOrDefault(HasChambers));
        TakeFirst(KnownColumnRoles.Result, c => c.IsMostly(IsResultInWords));
        TakeFirst(KnownColumnRoles.Vote, c =>
            (IsOfVotes(c) || (c.Subject == ColumnSubject.Votes && (HasWords(c) || c.Key == "columna"))) && Suits(KnownColumnRoles.Vote, c)
        );
        TakeFirst(KnownColumnRoles.Name, c =>
            c.Subject == ColumnSubject.Members ? HasWords(c) : c.Key.EndsWith("name", StringComparison.Ordinal) && !IsOfVotes(c)
        );
        if (!list.Taken.ContainsKey(KnownColumnRoles.Name))
            TakeFirst(KnownColumnRoles.MemberId, IsIdOfMembers);
        if (
            IsOpen(KnownColumnRoles.Name)
            && list.Taken.TryGetValue(KnownColumnRoles.MemberId, out var id)
            && list.Taken.TryAdd(KnownColumnRoles.Name, id)
        )
            list.Notices.Add("The members have only ids. If another file has their names, give the folder with both.");
        CompareResults();
        CompareIds();
    }

    // Any heading of members, with "id" before or after it.
    private static bool IsIdOfMembers(BallotColumnValues column) =>
        column.Key switch
        {
            ['i', 'd', .. var rest] => KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, rest),
            [.. var rest, 'i', 'd'] => KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, rest),
            _ => false,
        };

    private static bool IsOfVotes(BallotColumnValues column) => Array.Exists(OfVotes, column.Key.Contains);

    // Two chambers vote on a bill apart, although one column has all their ballots.
    private static bool HasChambers(BallotColumnValues column) =>
        column.Subject != ColumnSubject.Votes
        && column.Sample.Distinct().ToList() is [_, _] both
        && (column.Key is "chamber" or "body" || both.TrueForAll(cell => Array.Exists(Chambers, ColumnHeading.KeyOf(cell).Contains)));

    private static bool IsResultInWords(string cell) =>
        cell.Length is > 1 and < LongestResult
        && VoteWords.SideOf(cell) is null
        && VoteWords.IsCarried(cell) is not null
        && !bool.TryParse(cell, out _);

    private static bool HasDates(BallotColumnValues column) =>
        column.IsMostly(
            Array.Exists(["date", "datum", "fecha", "data"], column.Key.EndsWith) ? DateNormaliser.IsDate : DateNormaliser.IsDay
        );

    // Of several, only a heading that speaks of the vote or the meeting is evidence.
    private void TakeDate()
    {
        var dates = Free(KnownColumnRoles.Date).Where(c => MayBeTheDate(c.Heading) && HasDates(c)).ToList();
        if (dates.FindAll(c => Array.Exists(OwnDates, c.Key.Contains)) is [_, ..] own)
            dates = own;
        if (dates.Skip(1).Any(c => Enumerable.Range(0, list.Count).Any(row => c[row] != dates[0][row])))
            Ask(KnownColumnRoles.Date, "Several columns could have the date of the vote", dates);
        Take(
            KnownColumnRoles.Date,
            dates.FirstOrDefault() ?? Free(KnownColumnRoles.Date).FirstOrDefault(c => c.Key == "year" && c.IsMostly(DateNormaliser.IsDate))
        );
    }

    private void CompareResults()
    {
        if (
            choices.Columns.ContainsKey(KnownColumnRoles.Result)
            || list.Taken.GetValueOrDefault(KnownColumnRoles.Result) is not { } taken
            || !list.Columns.Contains(taken)
        )
            return;
        foreach (
            var other in KnownColumnRoles.Candidates(KnownColumnRoles.Result, list.Unused).Where(c => Suits(KnownColumnRoles.Result, c))
        )
        {
            var row = Enumerable
                .Range(0, list.Count)
                .DistinctBy(i => (taken[i], other[i]))
                .FirstOrDefault(i => VoteWords.IsCarried(taken[i]) is { } carried && VoteWords.IsCarried(other[i]) == !carried, -1);
            if (row >= 0)
                Ask(
                    KnownColumnRoles.Result,
                    Invariant($"Line {list.LineOf(row)} has two results, \"{taken[row]}\" and \"{other[row]}\", in these columns"),
                    [taken, other]
                );
        }
    }

    // An id that nearly always goes with the name may be that of the member, or of the seat.
    private void CompareIds()
    {
        if (list.Taken.GetValueOrDefault(KnownColumnRoles.Name) is not { } name)
            return;
        foreach (var id in Free(KnownColumnRoles.MemberId).Where(c => c.Key is ['i', 'd', ..] or [.., 'i', 'd']))
        {
            var pairs = Enumerable
                .Range(0, list.Count)
                .Select(row => (Name: name[row], Id: id[row]))
                .Where(p => p.Id.Length > 0)
                .Distinct()
                .Take(RowsCompared)
                .ToList();
            var odd = pairs.GroupBy(p => p.Id).Concat(pairs.GroupBy(p => p.Name)).Where(same => same.Count() > 1).ToList();
            if (odd is [var first, ..] && 4 * odd.Sum(same => same.Count() - 1) <= pairs.Count)
                list.Notices.Add(
                    $"Members are known by their names, but \"{id.Heading}\" has {Writing.List(first.Take(2).Select(p => $"{p.Id} for {p.Name}"))}. To go by it, add --column \"member_id={id.Heading}\"."
                );
        }
    }

    private void Ask(string role, string message, List<BallotColumnValues> columns) =>
        list.Question ??= (
            $"{message}: {Writing.List(columns.Select(c => $"\"{c.Heading}\""))}.",
            $"Add the right one:{string.Concat(columns.Select(c => ShellOption.Typed("column", $"{role}={c.Heading}")))}"
        );

    private static bool HasWords(BallotColumnValues column) => column.IsMostly(cell => cell.Any(char.IsLetter));

    private bool IsOpen(string role) => !list.Taken.ContainsKey(role) && !choices.Columns.ContainsKey(role);

    private IEnumerable<BallotColumnValues> Free(string role) =>
        IsOpen(role) ? list.Unused.Where(column => KnownColumnRoles.Fits(role, column)) : [];

    private void TakeFirst(string role, Func<BallotColumnValues, bool> fits) => Take(role, Free(role).FirstOrDefault(fits));

    private void Take(string role, BallotColumnValues? column)
    {
        if (column is not null && IsOpen(role))
            list.Taken[role] = column;
    }

    private bool Suits(string role, BallotColumnValues column) =>
        role switch
        {
            KnownColumnRoles.Vote or KnownColumnRoles.Description when TellsOfSides(column) || TellsOfMembers(column) => false,
            KnownColumnRoles.Description when KnownColumnRoles.IsKindOfMotion(column) => HasWords(column)
                && !column.IsMostly(cell => VoteWords.IsCarried(cell) is not null),
            // Merged cells leave most rows empty too, but never the first.
            KnownColumnRoles.Vote
            or KnownColumnRoles.Description when list is { VoteOf: null, Count: > 0 } && column[0].Length == 0 && !column.IsMostlyFilled =>
                false,
            // An id of the row is none of the vote, and an id of the member neither.
            KnownColumnRoles.Vote when list.VoteOf is null => column.Sample.Count > 0
                && 2 * column.Values().Count <= list.Count + 1
                && (column.Key != "id" || column.Subject == ColumnSubject.Votes),
            KnownColumnRoles.Name => HasWords(column),
            // Dates that cannot be read are an error at their place, and no reason to go without.
            KnownColumnRoles.Date => HasDates(column) || (column.Key == KnownColumnRoles.Date && column.Sample.Count > 0),
            KnownColumnRoles.Result => column.IsMostly(cell => VoteWords.IsCarried(cell) is not null),
            KnownColumnRoles.Majority => column.Sample.Count > 0
                && column
                    .Values()
                    .Keys.All(cell => CellValueParser.IsMissing(cell) || MajorityRule.Read(cell) is { Least.Amount.IsShare: true }),
            KnownColumnRoles.Yes or KnownColumnRoles.No => column.IsMostly(cell => CellValueParser.Number(cell) is not null),
            _ => column.Sample.Count > 0,
        };

    // The sides may stand there twice, in words and in codes.
    private bool TellsOfSides(BallotColumnValues column) =>
        column.IsMostly(cell => cell.Length > 1 && VoteWords.SideOf(cell) is not null)
        || (
            KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Side, column.Heading)
            && column.IsMostly(cell => BallotColumnValues.IsCode(cell, 2))
            && RowsForEach(column, KnownColumnRoles.Side) > 0
        );

    // Such as "Dr". Where each member has a single row, only a "title" can be meant so.
    private bool TellsOfMembers(BallotColumnValues column) =>
        RowsForEach(column, KnownColumnRoles.Name, KnownColumnRoles.FirstName, KnownColumnRoles.LastName, KnownColumnRoles.MemberId)
        >= (column.Key.StartsWith("tit", StringComparison.Ordinal) ? 1 : 2);

    // How many rows each value of some roles has, if the column changes with them and hardly otherwise. Else 0.
    private int RowsForEach(BallotColumnValues column, params string[] roles)
    {
        var (by, rows) = (
            roles.Select(list.Taken.GetValueOrDefault).ToList(),
            list.VoteOf is null ? Math.Min(list.Count, RowsCompared) : 0
        );
        var pairs = Enumerable
            .Range(0, rows)
            .Select(row => (By: string.Join('\n', by.Select(c => c?[row])), Cell: column[row]))
            .ToHashSet();
        var values = pairs.DistinctBy(p => p.By).Count();
        return 10 * pairs.Count <= 11 * values && pairs.DistinctBy(p => p.Cell).Count() > 1 ? rows / values : 0;
    }

    // The majority that a motion needs may stand in any of them. Its kind comes first, since labels are cut short.
    private void JoinDescriptions()
    {
        if (
            choices.Columns.ContainsKey(KnownColumnRoles.Description)
            || !list.Taken.TryGetValue(KnownColumnRoles.Description, out var first)
            || !list.Columns.Contains(first)
        )
            return;
        BallotColumnValues[] all =
        [
            .. KnownColumnRoles
                .Candidates(KnownColumnRoles.Description, list.Unused)
                .Where(c => Suits(KnownColumnRoles.Description, c))
                .Prepend(first)
                .OrderByDescending(KnownColumnRoles.IsKindOfMotion),
        ];
        if (all.Length > 1)
            list.Derive(
                KnownColumnRoles.Description,
                row => string.Join(", ", all.Select(c => c[row]).Where(text => text.Length > 0).Distinct()),
                all
            );
    }

    // Beside one half of a name, "name" is the other half, unless it has both.
    private void JoinNames()
    {
        var (first, last, name) = (
            Remove(KnownColumnRoles.FirstName),
            Remove(KnownColumnRoles.LastName),
            list.Taken.GetValueOrDefault(KnownColumnRoles.Name)
        );
        if (choices.Columns.ContainsKey(KnownColumnRoles.Name) || name is { Heading: "" })
            return;
        if (name is not null && (first ?? (name.IsMostly(cell => cell.Contains(' ')) ? null : last)) is { } half && !IsMostlyIn(half))
            (first, last) = (first ?? name, last ?? name);

        if (first is null || last is null)
            Take(KnownColumnRoles.Name, last);
        else
            list.Taken[KnownColumnRoles.Name] = list.Join(" ", first, last);

        bool IsMostlyIn(BallotColumnValues part) =>
            2 * Enumerable.Range(0, list.Count).Count(row => name[row].Contains(part[row], StringComparison.OrdinalIgnoreCase))
            > list.Count;

        BallotColumnValues? Remove(string role) => list.Taken.Remove(role, out var column) ? column : null;
    }
}
