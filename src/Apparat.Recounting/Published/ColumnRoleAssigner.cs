using Apparat.English;
using Apparat.Language.Files;
using Apparat.Recounting.Evidence;

namespace Apparat.Recounting.Published;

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
        BallotColumnRoles.KeyOf(heading) is var key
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
            else if (role != BallotColumnRoles.Result || !list.Used.Contains(column))
                list.Taken[role] = column;
        }
        // Whole numbers could be codes.
        var decision = choices.Columns.GetValueOrDefault(BallotColumnRoles.Side) is [_, ..]
            ? list.Taken.GetValueOrDefault(BallotColumnRoles.Result)
            : null;
        if (decision?.Sample.Exists(cell => BallotGrid.Figure(cell) % 1 > 0) == true)
            list.CompareWith(decision);
        foreach (var role in BallotColumnRoles.All.Where(IsOpen))
            Take(role, BallotColumnRoles.Candidates(role, list.Unused).FirstOrDefault(column => Suits(role, column)));
        JoinNames();
        JoinDescriptions();
        // Without a usual heading.
        TakeDate();
        Take(BallotColumnRoles.Body, list.Unused.FirstOrDefault(HasChambers));
        TakeFirst(BallotColumnRoles.Result, c => c.IsMostly(IsResultInWords));
        TakeFirst(
            BallotColumnRoles.Vote,
            c =>
                (IsOfVotes(c) || (c.Subject == ColumnSubject.Votes && (HasWords(c) || c.Key == "columna")))
                && Suits(BallotColumnRoles.Vote, c)
        );
        TakeFirst(
            BallotColumnRoles.Name,
            c => c.Subject == ColumnSubject.Members ? HasWords(c) : c.Key.EndsWith("name", StringComparison.Ordinal) && !IsOfVotes(c)
        );
        if (!list.Taken.ContainsKey(BallotColumnRoles.Name))
            TakeFirst(BallotColumnRoles.MemberId, IsIdOfMembers);
        if (
            IsOpen(BallotColumnRoles.Name)
            && list.Taken.TryGetValue(BallotColumnRoles.MemberId, out var id)
            && list.Taken.TryAdd(BallotColumnRoles.Name, id)
        )
            list.Notices.Add("The members have only ids. If another file has their names, give the folder with both.");
        CompareResults();
        CompareIds();
    }

    // Any heading of members, with "id" before or after it.
    private static bool IsIdOfMembers(BallotColumn column) =>
        column.Key switch
        {
            ['i', 'd', .. var rest] => BallotColumnRoles.IsHeadingOf(BallotColumnRoles.Name, rest),
            [.. var rest, 'i', 'd'] => BallotColumnRoles.IsHeadingOf(BallotColumnRoles.Name, rest),
            _ => false,
        };

    private static bool IsOfVotes(BallotColumn column) => Array.Exists(OfVotes, column.Key.Contains);

    // Two chambers vote on a bill apart, although one column has all their ballots.
    private static bool HasChambers(BallotColumn column) =>
        column.Subject != ColumnSubject.Votes
        && column.Sample.Distinct().ToList() is [_, _] both
        && (column.Key is "chamber" or "body" || both.TrueForAll(cell => Array.Exists(Chambers, BallotColumnRoles.KeyOf(cell).Contains)));

    private static bool IsResultInWords(string cell) =>
        cell.Length is > 1 and < LongestResult
        && VoteWords.SideOf(cell) is null
        && VoteWords.IsCarried(cell) is not null
        && !bool.TryParse(cell, out _);

    private static bool HasDates(BallotColumn column) =>
        column.IsMostly(
            Array.Exists(["date", "datum", "fecha", "data"], column.Key.EndsWith) ? DateNormaliser.IsDate : DateNormaliser.IsDay
        );

    // Of several, only a heading that speaks of the vote or the meeting is evidence.
    private void TakeDate()
    {
        var dates = Free(BallotColumnRoles.Date).Where(c => MayBeTheDate(c.Heading) && HasDates(c)).ToList();
        if (dates.FindAll(c => Array.Exists(OwnDates, c.Key.Contains)) is [_, ..] own)
            dates = own;
        if (dates.Skip(1).Any(c => Enumerable.Range(0, list.Count).Any(row => c[row] != dates[0][row])))
            Ask(BallotColumnRoles.Date, "Several columns could have the date of the vote", dates);
        Take(
            BallotColumnRoles.Date,
            dates.FirstOrDefault() ?? Free(BallotColumnRoles.Date).FirstOrDefault(c => c.Key == "year" && c.IsMostly(DateNormaliser.IsDate))
        );
    }

    private void CompareResults()
    {
        if (
            choices.Columns.ContainsKey(BallotColumnRoles.Result)
            || list.Taken.GetValueOrDefault(BallotColumnRoles.Result) is not { } taken
            || !list.Columns.Contains(taken)
        )
            return;
        foreach (
            var other in BallotColumnRoles.Candidates(BallotColumnRoles.Result, list.Unused).Where(c => Suits(BallotColumnRoles.Result, c))
        )
        {
            var row = Enumerable
                .Range(0, list.Count)
                .DistinctBy(i => (taken[i], other[i]))
                .FirstOrDefault(i => VoteWords.IsCarried(taken[i]) is { } carried && VoteWords.IsCarried(other[i]) == !carried, -1);
            if (row >= 0)
                Ask(
                    BallotColumnRoles.Result,
                    Invariant($"Line {list.LineOf(row)} has two results, \"{taken[row]}\" and \"{other[row]}\", in these columns"),
                    [taken, other]
                );
        }
    }

    // An id that nearly always goes with the name may be that of the member, or of the seat.
    private void CompareIds()
    {
        if (list.Taken.GetValueOrDefault(BallotColumnRoles.Name) is not { } name)
            return;
        foreach (var id in Free(BallotColumnRoles.MemberId).Where(c => c.Key is ['i', 'd', ..] or [.., 'i', 'd']))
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

    private void Ask(string role, string message, List<BallotColumn> columns) =>
        list.Question ??= (
            $"{message}: {Writing.List(columns.Select(c => $"\"{c.Heading}\""))}.",
            $"Add the right one:{string.Concat(columns.Select(c => VoteReadingOptions.Typed("column", $"{role}={c.Heading}")))}"
        );

    private static bool HasWords(BallotColumn column) => column.IsMostly(cell => cell.Any(char.IsLetter));

    private bool IsOpen(string role) => !list.Taken.ContainsKey(role) && !choices.Columns.ContainsKey(role);

    private IEnumerable<BallotColumn> Free(string role) =>
        IsOpen(role) ? list.Unused.Where(column => BallotColumnRoles.Fits(role, column)) : [];

    private void TakeFirst(string role, Func<BallotColumn, bool> fits) => Take(role, Free(role).FirstOrDefault(fits));

    private void Take(string role, BallotColumn? column)
    {
        if (column is not null && IsOpen(role))
            list.Taken[role] = column;
    }

    private bool Suits(string role, BallotColumn column) =>
        role switch
        {
            BallotColumnRoles.Vote or BallotColumnRoles.Description when TellsOfSides(column) || TellsOfMembers(column) => false,
            BallotColumnRoles.Description when BallotColumnRoles.IsKindOfMotion(column) => HasWords(column)
                && !column.IsMostly(cell => VoteWords.IsCarried(cell) is not null),
            // Merged cells leave most rows empty too, but never the first.
            BallotColumnRoles.Vote
            or BallotColumnRoles.Description when list is { VoteOf: null, Count: > 0 } && column[0].Length == 0 && !column.IsMostlyFilled =>
                false,
            // An id of the row is none of the vote, and an id of the member neither.
            BallotColumnRoles.Vote when list.VoteOf is null => column.Sample.Count > 0
                && 2 * column.Values().Count <= list.Count + 1
                && (column.Key != "id" || column.Subject == ColumnSubject.Votes),
            BallotColumnRoles.Name => HasWords(column),
            // Dates that cannot be read are an error at their place, and no reason to go without.
            BallotColumnRoles.Date => HasDates(column) || (column.Key == BallotColumnRoles.Date && column.Sample.Count > 0),
            BallotColumnRoles.Result => column.IsMostly(cell => VoteWords.IsCarried(cell) is not null),
            BallotColumnRoles.Majority => column.Sample.Count > 0
                && column.Values().Keys.All(cell => CellValueParser.IsMissing(cell) || MajorityRule.Read(cell) is { Least.IsShare: true }),
            BallotColumnRoles.Yes or BallotColumnRoles.No => column.IsMostly(cell => CellValueParser.Number(cell) is not null),
            _ => column.Sample.Count > 0,
        };

    // The sides may stand there twice, in words and in codes.
    private bool TellsOfSides(BallotColumn column) =>
        column.IsMostly(cell => cell.Length > 1 && VoteWords.SideOf(cell) is not null)
        || (
            BallotColumnRoles.IsHeadingOf(BallotColumnRoles.Side, column.Heading)
            && column.IsMostly(cell => BallotColumn.IsCode(cell, 2))
            && RowsForEach(column, BallotColumnRoles.Side) > 0
        );

    // Such as "Dr". Where each member has a single row, only a "title" can be meant so.
    private bool TellsOfMembers(BallotColumn column) =>
        RowsForEach(column, BallotColumnRoles.Name, BallotColumnRoles.FirstName, BallotColumnRoles.LastName, BallotColumnRoles.MemberId)
        >= (column.Key.StartsWith("tit", StringComparison.Ordinal) ? 1 : 2);

    // How many rows each value of some roles has, if the column changes with them and hardly otherwise. Else 0.
    private int RowsForEach(BallotColumn column, params string[] roles)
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
            choices.Columns.ContainsKey(BallotColumnRoles.Description)
            || !list.Taken.TryGetValue(BallotColumnRoles.Description, out var first)
            || !list.Columns.Contains(first)
        )
            return;
        BallotColumn[] all =
        [
            .. BallotColumnRoles
                .Candidates(BallotColumnRoles.Description, list.Unused)
                .Where(c => Suits(BallotColumnRoles.Description, c))
                .Prepend(first)
                .OrderByDescending(BallotColumnRoles.IsKindOfMotion),
        ];
        if (all.Length > 1)
            list.Derive(
                BallotColumnRoles.Description,
                row => string.Join(", ", all.Select(c => c[row]).Where(text => text.Length > 0).Distinct()),
                all
            );
    }

    // Beside one half of a name, "name" is the other half, unless it has both.
    private void JoinNames()
    {
        var (first, last, name) = (
            Remove(BallotColumnRoles.FirstName),
            Remove(BallotColumnRoles.LastName),
            list.Taken.GetValueOrDefault(BallotColumnRoles.Name)
        );
        if (choices.Columns.ContainsKey(BallotColumnRoles.Name) || name is { Heading: "" })
            return;
        if (name is not null && (first ?? (name.IsMostly(cell => cell.Contains(' ')) ? null : last)) is { } half && !IsMostlyIn(half))
            (first, last) = (first ?? name, last ?? name);

        if (first is null || last is null)
            Take(BallotColumnRoles.Name, last);
        else
            list.Taken[BallotColumnRoles.Name] = list.Join(" ", first, last);

        bool IsMostlyIn(BallotColumn part) =>
            2 * Enumerable.Range(0, list.Count).Count(row => name[row].Contains(part[row], StringComparison.OrdinalIgnoreCase))
            > list.Count;

        BallotColumn? Remove(string role) => list.Taken.Remove(role, out var column) ? column : null;
    }
}
