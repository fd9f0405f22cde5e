namespace Apparat.Seats;

/// <summary>Writes a list whose roles and sides are settled as ballots.csv would have it, and tells what it leaves out.</summary>
internal sealed class BallotTableWriter
{
    private const int FewestPieces = 20;

    private static readonly string[] OfTheVote =
    [
        KnownColumnRoles.Vote,
        KnownColumnRoles.Date,
        KnownColumnRoles.Description,
        KnownColumnRoles.Body,
    ];

    private readonly BallotList _list;
    private readonly SideWords _words;
    private readonly BallotColumnValues _sides;
    private readonly Dictionary<string, string> _days = [];
    private readonly Func<int, string> _name;
    private readonly int[] _rows;
    private readonly VoteRowGrouper _identity;

    public BallotTableWriter(BallotList list, SideWords words)
    {
        (_list, _words, _sides, _name) = (list, words, list.Taken[KnownColumnRoles.Side], Members(list));
        var (name, isDated) = (list.Taken[KnownColumnRoles.Name], list.Taken.ContainsKey(KnownColumnRoles.Date));
        var ballots = Enumerable
            .Range(0, list.Count)
            .Where(row => SideOf(row) is not null)
            .ToLookup(row => name[row].Length > 0 && (!isDated || !CellValueParser.IsMissing(Day(row))));
        _rows = [.. ballots[true]];
        list.Report("Left out", "ballot", "without a name or a date", ballots[false].Select(list.LineOf));
        if (list.VoteOf is not null || _rows.Length < list.Count)
            list.Report("Left out", "row", "without a ballot", list.Lines.Except(ballots.SelectMany(rows => rows).Select(list.LineOf)));
        if (_days.Keys.Any(DateNormaliser.HasShortYear))
            list.Notices.Add("Years with two digits are taken to lie between 1950 and 2049.");
        var groups = _rows
            .Select(row => (Name: _name(row), Group: Cell(KnownColumnRoles.Group, row)))
            .Distinct()
            .CountBy(seat => seat.Name);
        if (list.Taken.ContainsKey(KnownColumnRoles.Group) && groups.FirstOrDefault(member => member.Value > 1).Key is { } changer)
            list.Notices.Add(
                $"Some members change their group, such as {changer}. Each ballot counts for the group beside it. An empty cell changes nothing."
            );
        _identity = new(list, _rows, Day, _name);
        list.Used.UnionWith(_identity.Further);
        if (_identity.Further.Count > 0)
            list.Reading.Add($"Some votes are told from each other by {Writing.List(_identity.Further.Select(c => $"\"{c.Heading}\""))}.");
    }

    /// <summary>Null, with an error, if a date cannot be read or too many votes cannot be told from each other.</summary>
    public TableText? Write(Diagnostics diagnostics)
    {
        if (_days.Keys.FirstOrDefault(cell => !CellValueParser.IsMissing(cell) && !DateNormaliser.IsDate(cell)) is { } noDate)
            return Refuse(
                "APP120",
                _rows.First(row => Cell(KnownColumnRoles.Date, row) == noDate),
                $"\"{noDate}\"{(_list.Taken[KnownColumnRoles.Date].Heading is [_, ..] heading ? $" under \"{heading}\"" : "")} is not a date.",
                "Write it like 2023-06-30. If another column has the dates, put its heading after the = of this option. To go without dates, add it as it is:\n--column date="
            );
        var (votes, repeats) = (_identity.Votes, _identity.Repeats);
        // A column that numbers the rows parts any votes, but into pieces.
        if (_identity.Further is [var parting, ..] && votes.Max() + 1 is >= FewestPieces and var pieces && votes.Length <= 2 * pieces)
            return Refuse(
                "APP883",
                _rows[0],
                $"Members stand more than once in a vote, and \"{parting.Heading}\" would cut the votes into pieces of one or two ballots.",
                "Name the column with the members after --column name=, and the one with the votes after --column vote=. Delete rows that repeat the ballots under another name."
            );
        var clashes = repeats.FindAll(r => SideOf(_rows[r.First]) != SideOf(_rows[r.Again]));
        var (mixed, again) = (clashes.Select(r => votes[r.Again]).ToHashSet(), repeats.Select(r => r.Again).ToHashSet());
        if (clashes is [var (one, other), ..])
        {
            var example = Invariant(
                $"{_name(_rows[one])} has two sides in one vote, in lines {_list.LineOf(_rows[one])} and {_list.LineOf(_rows[other])}."
            );
            const string repair =
                "If these are two votes, name the column that numbers the votes with --column vote=HEADING. If they are two people, add a column in which they differ, as in --column \"name=Name + District\".";
            if (5 * mixed.Count > votes.Max() + 1)
                return Refuse(
                    "APP883",
                    _rows[other],
                    _list.Taken[KnownColumnRoles.Name].Heading is [_, ..] names
                        ? $"{example} The names are taken from \"{names}\"."
                        : example,
                    repair
                );
            _list.Notices.Add($"Left out: {Writing.Count(mixed.Count, "vote")} that no column tells from another. {example}");
        }
        _list.Report(
            "Counted once",
            "ballot",
            "that an earlier row has too",
            repeats.Where(r => !mixed.Contains(votes[r.Again])).Select(r => _list.LineOf(_rows[r.Again]))
        );
        var kept = Enumerable.Range(0, _rows.Length).Where(i => !mixed.Contains(votes[i]) && !again.Contains(i)).ToList();
        LeaveOutUnheld(kept);
        CheckTotals(kept);
        ImmutableArray<string> headings =
        [
            .. KnownColumnRoles.Chosen.Where(role =>
                role == KnownColumnRoles.Vote || (role != KnownColumnRoles.MemberId && _list.Taken.ContainsKey(role))
            ),
        ];
        var ofVotes = OfVotes(kept);
        var cells = headings.Select(role => CellOf(role, ofVotes)).ToArray();
        return TableText.Of(
            _list.Sheet.File.Name,
            _list.Sheet.Outline(),
            headings,
            kept.Select(i => (_list.LineOf(_rows[i]), Array.ConvertAll(cells, cell => cell(i))))
        );

        TableText? Refuse(string code, int row, string message, string repair)
        {
            diagnostics.Error(code, new(_list.Sheet.File.Name, _list.LineOf(row), 1, 1), message, repair: repair);
            return null;
        }
    }

    // Namesakes with different ids are different people.
    private static Func<int, string> Members(BallotList list)
    {
        var name = list.Taken[KnownColumnRoles.Name];
        if (list.Taken.GetValueOrDefault(KnownColumnRoles.MemberId) is not { } id)
            return row => name[row];
        var people = Enumerable
            .Range(0, list.Count)
            .Select(row => (Name: name[row], Id: CellValueParser.Code(id[row])))
            .Distinct()
            .Where(p => p.Id.Length > 0)
            .ToList();
        var names = people.GroupBy(p => p.Id).ToDictionary(p => p.Key, p => p.Last().Name);
        var shared = names.Values.CountBy(PersonNameNormaliser.Key).Where(n => n.Value > 1).Select(n => n.Key).ToHashSet();
        names = names.ToDictionary(p => p.Key, p => shared.Contains(PersonNameNormaliser.Key(p.Value)) ? $"{p.Value} ({p.Key})" : p.Value);
        return row => names.GetValueOrDefault(CellValueParser.Code(id[row])) ?? name[row];
    }

    private Side? SideOf(int row) => _words.Of(_sides[row]).Side;

    private string Cell(string role, int row) => _list.Taken.GetValueOrDefault(role)?[row] ?? "";

    private string Day(int row) =>
        Cell(KnownColumnRoles.Date, row) is var cell && _days.TryGetValue(cell, out var day)
            ? day
            : _days[cell] = DateNormaliser.Plain(cell);

    // A result may be the word of the side that won. A short code may mean something else there.
    private Func<int, string> CellOf(string role, Dictionary<int, string[]> ofVotes)
    {
        var sides = Enum.GetValues<Side>().ToDictionary(side => side, RecountWording.Word);
        var (at, column) = (Array.IndexOf(OfTheVote, role), _list.Taken.GetValueOrDefault(role));
        return role switch
        {
            KnownColumnRoles.Name => i => _name(_rows[i]),
            KnownColumnRoles.Side => i => sides[SideOf(_rows[i])!.Value],
            KnownColumnRoles.Result => i =>
                _words.Of(column![_rows[i]]) switch
                {
                    { Side: Side.For, Text.Length: > 2 } => "carried",
                    { Side: Side.Against, Text.Length: > 2 } => "lost",
                    var other => other.Text,
                },
            _ when at >= 0 => i => ofVotes[_identity.Votes[i]][at],
            _ => i => column![_rows[i]],
        };
    }

    // A vote without a title is named after its day or its file. Votes of one day with the same title are numbered.
    private Dictionary<int, string[]> OfVotes(List<int> kept)
    {
        var (votes, titles) = (new Dictionary<int, string[]>(), new HashSet<(string, string, string)>());
        foreach (var i in kept.DistinctBy(i => _identity.Votes[i]))
        {
            var (row, file) = (_rows[i], Path.GetFileNameWithoutExtension(_list.Sheet.File.Name));
            var (day, body, description) = (Day(row), Cell(KnownColumnRoles.Body, row), Cell(KnownColumnRoles.Description, row));
            var stem = new[]
            {
                CellValueParser.Code(Cell(KnownColumnRoles.Vote, row)),
                description,
                day.Length > 0 ? $"Vote of {day}" : file,
            }.First(text => text.Length > 0);
            var title = stem;
            for (var n = 2; !titles.Add((VoteReader.KeyOf(title), day, body)); n++)
                title = Invariant($"{stem} ({n})");
            votes[_identity.Votes[i]] = [title, day, description, body];
        }
        return votes;
    }

    // Minutes list who was away beside every item of the agenda, voted on or not.
    private void LeaveOutUnheld(List<int> kept)
    {
        var held = new bool[_rows.Length];
        foreach (var i in kept.Where(i => !held[_identity.Votes[i]]))
            held[_identity.Votes[i]] = SideOf(_rows[i]) != Side.Absent;
        var unheld = kept.Where(i => !held[_identity.Votes[i]]).DistinctBy(i => _identity.Votes[i]);
        _list.Report("Left out", "item", "with nothing but absences", unheld.Select(i => _list.LineOf(_rows[i])));
        kept.RemoveAll(i => !held[_identity.Votes[i]]);
    }

    private void CheckTotals(List<int> kept)
    {
        if (
            !_list.Taken.ContainsKey(KnownColumnRoles.Yes)
            || !_list.Taken.ContainsKey(KnownColumnRoles.No)
            || _list.Taken.ContainsKey(KnownColumnRoles.Weight)
        )
            return;
        var wrong = kept.GroupBy(i => _identity.Votes[i], i => _rows[i])
            .Where(rows => Differs(rows, KnownColumnRoles.Yes, Side.For) || Differs(rows, KnownColumnRoles.No, Side.Against))
            .ToList();
        if (wrong.Count > 0)
            _list.Notices.Add(
                $"In {Writing.Count(wrong.Count, "vote")} the names do not add up to the file's own totals, the first in line {Figures.Count(_list.LineOf(wrong[0].First()))}. Apparat counts the names."
            );

        bool Differs(IEnumerable<int> rows, string role, Side side) =>
            CellValueParser.Number(Cell(role, rows.First())) is { } total && total != rows.Count(row => SideOf(row) == side);
    }
}
