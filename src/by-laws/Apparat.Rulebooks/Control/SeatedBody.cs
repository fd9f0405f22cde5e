namespace Apparat.Rulebooks.Control;

/// <summary>A body at one definite size, with its seats sorted by who fills them.</summary>
internal sealed class SeatedBody
{
    private const int UsualSize = 7;

    public SeatedBody(string id, Rulebook book, ControlFacts facts)
    {
        Id = id;
        if (id == BodyIds.Members)
        {
            (Size, Attendance, HasSize) = (facts.Roll, facts.Voters, true);
            return;
        }
        var (range, row) = (book.Find<SizeRow>(id), book.SeatsOf(id));
        var stated = facts.Seats.TryGetValue(id, out var given) ? given : StatedSize(id, range, row);
        var groups = row?.Groups ?? [];
        var exact = (int)
            Math.Min(int.MaxValue, groups.Where(group => group.Amount == SeatCountQualifier.Exactly).Sum(group => (long)group.Seats));
        var nearest = Math.Max(range?.Least ?? 1, Math.Min(UsualSize, range?.Most ?? UsualSize));
        Size = Attendance = Math.Max(Math.Max(1, exact), stated ?? nearest);
        (HasSize, IsSizeAssumed) = (stated is not null || range is not null, stated != Size);
        Room = range?.Most is { } most ? Math.Max(0, most - Size) : null;
        Classes =
        [
            .. from seats in Share(groups, Size - exact).Index()
            let own = groups[seats.Index]
            where seats.Item > 0 && own.By.IsBody
            select new SeatClass(this, own, seats.Index, seats.Item, own.Source is { } source ? [source] : row!.Sources),
        ];
        Unexplained = Size - Share(groups, Size - exact).Sum();
    }

    public string Id { get; }

    public int Size { get; }

    /// <summary>How many usually come. Only members stay at home.</summary>
    public int Attendance { get; }

    /// <summary>False if nothing bounds its size. Then nobody can say how many people its votes take.</summary>
    public bool HasSize { get; }

    public bool IsSizeAssumed { get; }

    /// <summary>How many seats can be added; null if there is no limit.</summary>
    public int? Room { get; }

    /// <summary>The seats that can be won.</summary>
    public ImmutableArray<SeatClass> Classes { get; } = [];

    /// <summary>The seats that no row accounts for.</summary>
    public int Unexplained { get; }

    public int Majority => (Size / 2) + 1;

    public bool IsBoard => Id == BodyIds.Board;

    public bool IsMembers => Id == BodyIds.Members;

    private static int? StatedSize(string id, SizeRow? range, SeatRow? row) =>
        id == BodyIds.Chair ? 1
        : range is null ? row?.Sum
        : range.Least == range.Most ? range.Least
        : null;

    // Limits that exceed the room share it in proportion. What is left goes to the group without a number, unless several have one.
    private static int[] Share(ImmutableArray<SeatGroup> groups, int left)
    {
        var seats = new int[groups.Length];
        var limits = groups.Where(group => group.Amount == SeatCountQualifier.AtMost).Sum(group => (long)group.Seats);
        foreach (var (at, group) in groups.Index().OrderBy(one => (one.Item.By.Id == BodyIds.Members, one.Item.Seats)))
        {
            if (group.Amount == SeatCountQualifier.Exactly)
                seats[at] = group.Seats;
            else if (group.Amount == SeatCountQualifier.AtMost && limits > 0)
            {
                left -= seats[at] = (int)Math.Min(group.Seats, (long)left * group.Seats / limits);
                limits -= group.Seats;
            }
        }
        var open = groups.Where(group => !group.IsCounted);
        if (open.DistinctBy(group => group.By.Id).ToList() is [var rest])
            seats[groups.IndexOf(rest)] = left;
        return seats;
    }
}

/// <summary>The seats of a body that one row gives to one chooser.</summary>
internal sealed class SeatClass(SeatedBody body, SeatGroup group, int place, int seats, ImmutableArray<Excerpt> sources)
{
    public SeatedBody Body => body;

    public SeatGroup Group => group;

    /// <summary>Its index among the groups of its row.</summary>
    public int Place => place;

    public int Seats => seats;

    public ImmutableArray<Excerpt> Sources => sources;

    public string Chooser => group.By.Id;
}
