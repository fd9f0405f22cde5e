namespace Apparat.Seats;

/// <summary>Tells which rows belong to one vote. Where a member has several rows under one title, it looks for the columns that part them.</summary>
internal sealed class VoteRowGrouper
{
    private readonly int[] _rows;
    private readonly int[] _members;

    /// <param name="list">With its roles.</param>
    /// <param name="rows">Those with a ballot.</param>
    /// <param name="day">The day of a row.</param>
    public VoteRowGrouper(BallotList list, int[] rows, Func<int, string> day, Func<int, string> member)
    {
        _rows = rows;
        _members = Numbered(i => member(rows[i]));
        var (vote, body) = (list.Taken.GetValueOrDefault(KnownColumnRoles.Vote), list.Taken.GetValueOrDefault(KnownColumnRoles.Body));
        var (keys, above) = (new Dictionary<string, string>(), (Title: "", Day: ""));
        Votes = list.VoteOf is { } known
            ? Numbered(i => (known(rows[i]), body?[rows[i]]))
            : Numbered(i => (TitleOf(rows[i]), day(rows[i]), body?[rows[i]]));
        Repeats = FindRepeats();
        if (list.VoteOf is not null)
            return;
        var ofMembers = new[] { KnownColumnRoles.Name, KnownColumnRoles.Side, KnownColumnRoles.MemberId, KnownColumnRoles.Group }
            .Select(list.Taken.GetValueOrDefault)
            .OfType<BallotColumnValues>()
            .SelectMany(c => c.Parts.Append(c));
        // Two files may have the same vote. The sheets of a workbook without dates are mostly its meetings or years.
        var mayOverlap =
            list.Sheet.Parts is [var part, ..] && (part.File != list.Sheet.File || list.Taken.ContainsKey(KnownColumnRoles.Date));
        var columns = list.Columns.Skip(mayOverlap ? 1 : 0).Except(ofMembers).Where(c => c.Subject != ColumnSubject.Members).ToList();
        while (Repeats.Select(r => Votes[r.Again]).ToHashSet() is { Count: > 0 } mixed && Parting(columns, mixed) is { } column)
        {
            Votes = Numbered(i => (Votes[i], mixed.Contains(Votes[i]) ? column[rows[i]] : ""));
            Repeats = FindRepeats();
            columns.Remove(column);
            Further.Add(column);
        }

        // Merged cells have their title in the first row only.
        string TitleOf(int row)
        {
            var title = vote?[row] ?? "";
            if (title.Length > 0 || day(row) != above.Day)
                above = (
                    keys.TryGetValue(title, out var key) ? key : keys[title] = VoteReader.KeyOf(CellValueParser.Code(title)),
                    day(row)
                );
            return above.Title;
        }
    }

    /// <summary>The number of the vote of each ballot, from 0.</summary>
    public int[] Votes { get; private set; }

    /// <summary>The columns that were needed beside title, day and body.</summary>
    public List<BallotColumnValues> Further { get; } = [];

    /// <summary>The ballots of members who have an earlier one in the same vote, as places in <see cref="Votes"/>.</summary>
    public List<(int First, int Again)> Repeats { get; private set; }

    private List<(int First, int Again)> FindRepeats()
    {
        var (repeats, seen) = (new List<(int, int)>(), new Dictionary<int, int>());
        foreach (var vote in Enumerable.Range(0, _rows.Length).GroupBy(i => Votes[i]))
        {
            seen.Clear();
            foreach (var i in vote)
            {
                if (!seen.TryAdd(_members[i], i))
                    repeats.Add((seen[_members[i]], i));
            }
        }
        return repeats;
    }

    private int[] Numbered<T>(Func<int, T> key)
        where T : IEquatable<T>
    {
        var (known, numbers, above) = (new Dictionary<T, int>(), new int[_rows.Length], default(T));
        for (var i = 0; i < numbers.Length; i++)
        {
            // Most rows repeat the one above, and comparing is cheaper than looking up.
            var own = key(i);
            numbers[i] =
                i > 0 && own.Equals(above) ? numbers[i - 1]
                : known.TryGetValue(own, out var number) ? number
                : known[own] = known.Count;
            above = own;
        }
        return numbers;
    }

    // A column of the vote parts the repeated ballots without making more votes than they show. A column of the row or the member makes more.
    private BallotColumnValues? Parting(List<BallotColumnValues> columns, HashSet<int> mixed)
    {
        var ballots = Enumerable.Range(0, _rows.Length).Where(i => mixed.Contains(Votes[i])).ToList();
        var before = Count(_ => "");
        return columns
            .Select(column => (Column: column, After: Count(row => column[row])))
            .Where(c => c.After.Repeats < before.Repeats && 10 * c.After.LeastVotes <= 11 * before.LeastVotes)
            .OrderBy(c => c.After.Repeats)
            .Select(c => c.Column)
            .FirstOrDefault();

        (int Repeats, int LeastVotes) Count(Func<int, string> part)
        {
            var times = ballots.CountBy(i => (Vote: (Votes[i], part(_rows[i])), Member: _members[i])).ToList();
            return (
                ballots.Count - times.Count,
                times.AggregateBy(t => t.Key.Vote, 0, (most, t) => Math.Max(most, t.Value)).Sum(v => v.Value)
            );
        }
    }
}
