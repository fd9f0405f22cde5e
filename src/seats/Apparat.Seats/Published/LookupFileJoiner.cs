namespace Apparat.Seats;

/// <summary>Adds what another file says of each vote or each member, where the ballots have only their ids.</summary>
internal static class LookupFileJoiner
{
    /// <summary>Whether the other sheet has one row for nearly every ballot, so that its columns were added.</summary>
    public static bool Add(BallotList list, RawSheet other)
    {
        var headings = other.HeadingRow(h => KnownColumnRoles.IsKnown(h) || list.Find(h) is not null);
        var theirs = other.ColumnsBelow(headings);
        var own = list.Columns.FindAll(c => c.Subject == ColumnSubject.Anything);
        var keys = own.Join(theirs, c => c.Key, c => c.Key, (a, b) => (Own: a, Theirs: b)).Where(k => k.Own.Key != "id").ToList();
        // The column member_id stands for the column id of members.csv.
        if (
            theirs.Find(c => c.Key == "id") is { } id
            && own.Find(c =>
                c.Key.Length > 2
                && c.Key.EndsWith("id", StringComparison.Ordinal)
                && ColumnHeading.KeyOf(Path.GetFileName(other.File.Name)).StartsWith(c.Key[..^2], StringComparison.Ordinal)
            )
                is { } pointer
        )
            keys = [(pointer, id)];
        else if (!keys.Exists(k => IsId(k.Own)) && ByValues(own, theirs, list.Count, other.Rows.Count - headings - 1) is { } ids)
            keys = [ids];
        // Where each vote has a file of its own, that is named after its id.
        else if (keys is [] && list.Sheet.Parts is [_, ..] && theirs is [var first, ..])
            keys = [(own[0], first)];
        var rows = new Dictionary<string, int>();
        if (keys.Count == 0 || !Enumerable.Range(0, other.Rows.Count - headings - 1).All(IsNewOrSame))
            return false;
        int[] found = [.. Enumerable.Range(0, list.Count).Select(row => rows.GetValueOrDefault(Key(keys.Select(k => k.Own[row])), -1))];
        if (10L * found.Count(row => row >= 0) < 9L * list.Count)
            return false;
        var subject = keys.Exists(k => IsOfMembers(k.Own)) ? ColumnSubject.Members : ColumnSubject.Votes;
        list.Columns.AddRange(
            theirs
                .Except(keys.Select(k => k.Theirs))
                .Select(c => new BallotColumnValues(c.Heading, list.Count, row => found[row] < 0 ? "" : c[found[row]], subject))
        );
        list.Used.UnionWith(keys.Select(k => k.Own).Where(c => !KnownColumnRoles.IsKnown(c.Heading)));
        list.Reading.Add($"{other.Said} says more of the {(subject == ColumnSubject.Members ? "members" : "votes")}.");
        return true;

        bool IsNewOrSame(int row) =>
            Key(keys.Select(k => k.Theirs[row])) is var key && (rows.TryAdd(key, row) || theirs.TrueForAll(c => c[row] == c[rows[key]]));
    }

    /// <summary>Whether a file is far shorter than another and shares only some of its headings, as a table of votes or members does.</summary>
    public static bool MayExplain(RawSheet sheet, RawSheet ballots) =>
        sheet.File != ballots.File
        && 5 * sheet.Rows.Count < ballots.Rows.Count
        && sheet.Rows[0].Cells.Intersect(ballots.Rows[0].Cells).Count() is > 0 and var shared
        && 2 * shared <= ballots.Width;

    private static bool IsId(BallotColumnValues column) => column.Key.Length > 2 && column.Key.EndsWith("id", StringComparison.Ordinal);

    // A file of results may head its ids otherwise. Those of members may be the same numbers, and are no key to it.
    private static (BallotColumnValues Own, BallotColumnValues Theirs)? ByValues(
        List<BallotColumnValues> own,
        List<BallotColumnValues> theirs,
        int ballots,
        int rows
    )
    {
        var isOfVotes = theirs.Exists(c => KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Result, c.Heading));
        var pairs =
            from id in theirs
            where isOfVotes && (id.Key == "id" || IsId(id))
            let known = Enumerable.Range(0, rows).Select(row => CellValueParser.Code(id[row])).ToHashSet()
            from pointer in own
            where (IsId(pointer) || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Vote, pointer.Heading)) && !IsOfMembers(pointer)
            where Enumerable.Range(0, ballots).All(row => known.Contains(CellValueParser.Code(pointer[row])))
            select (pointer, id);
        return pairs.ToList() is [var only] ? only : null;
    }

    private static bool IsOfMembers(BallotColumnValues column) =>
        KnownColumnRoles.IsHeadingOf(KnownColumnRoles.MemberId, column.Heading)
        || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, column.Key is [.. var who, 'i', 'd'] ? who : column.Key);

    private static string Key(IEnumerable<string> cells) => string.Join('\n', cells.Select(CellValueParser.Code));
}
