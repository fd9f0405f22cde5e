namespace Apparat.Rulebooks;

/// <summary>A body at one definite size, with its seats sorted by who fills them.</summary>
internal sealed class SeatedBody
{
    private const int UsualSize = 7;

    public SeatedBody(string id, Rulebook book, ControlFacts facts)
    {
        (Id, IsElectorate) = (id, book.IsElectorate(id));
        if (IsMembers)
        {
            (Size, Attendance, HasSize) = (facts.Roll, facts.Voters, true);
            return;
        }
        var (range, row) = (book.Find<SizeRow>(id), book.SeatsOf(id));
        // The number of members is not that of a general meeting which others fill.
        var stated = id != BodyIds.Members && facts.Seats.TryGetValue(id, out var given) ? given : StatedSize(book, range, row);
        var staysForLife = !facts.RefillsSeatsForLife && book.Find<TermRow>(id) is { IsForLife: true };
        IsFinal = !IsBoard && (IsElectorate || book.Find<OutsideRow>(id) is { IsOutside: true } || staysForLife);
        var groups = IsFinal ? [] : row?.Groups ?? [];
        var exact = (int)
            Math.Min(int.MaxValue, groups.Where(group => group.Amount == SeatCountQualifier.Exactly).Sum(group => (long)group.Seats));
        var nearest = Math.Max(range?.Least ?? 1, Math.Min(UsualSize, range?.Most ?? UsualSize));
        Size = Attendance = Math.Max(Math.Max(1, exact), stated ?? nearest);
        (HasSize, IsSizeAssumed) = (stated is not null || range is not null, stated != Size);
        // Beside one fixed number, a power to add seats at will can only be a power to raise that number.
        Room = range?.Most is { } most && most != range.Least ? Math.Max(0, most - Size) : null;
        Classes =
        [
            .. from seats in Share(groups, Size - exact).Index()
            let own = groups[seats.Index]
            where seats.Item > 0 && own.By.IsBody
            select new ChosenSeats(this, own, seats.Index, seats.Item, own.Source is { } source ? [source] : row!.Sources)
            {
                IsByMembers = own.By.Id == BodyIds.Members && book.IsElectorate(own.By.Id),
            },
        ];
        Unexplained = Size - Share(groups, Size - exact).Where((_, at) => groups[at].By != SeatChooser.Unknown).Sum();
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
    public ImmutableArray<ChosenSeats> Classes { get; } = [];

    /// <summary>The seats that no row accounts for.</summary>
    public int Unexplained { get; }

    public int Majority => (Size / 2) + 1;

    public bool IsBoard => Id == BodyIds.Board;

    public bool IsElectorate { get; }

    /// <summary>Whether nobody can win its seats: it is made up of voters, is outside the rules, or sits for life.</summary>
    public bool IsFinal { get; }

    public bool IsMembers => Id == BodyIds.Members && IsElectorate;

    public bool IsOnePerson => HasSize && Size == 1 && !IsBoard && !IsElectorate;

    private int? StatedSize(Rulebook book, SizeRow? range, SeatRow? row) =>
        Id == BodyIds.Chair ? 1
        : range is null ? row?.Sum ?? (book.IsOnePerson(Id) ? 1 : null)
        : range.Least == range.Most ? range.Least
        : null;

    // Limits that exceed the room share it in proportion.
    private int[] Share(ImmutableArray<SeatGroup> groups, int left)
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
        var open = groups
            .Where(group => !group.IsCounted)
            .OrderBy(group => group.Amount != SeatCountQualifier.Most)
            .DistinctBy(group => group.By.Id)
            .ToList();
        foreach (var (group, share) in ShareUncounted(open, left))
            seats[groups.IndexOf(group)] = share;
        return seats;
    }

    // "Most" is a bare majority, and "a minority" an even share below half. What is left goes to the last group, unless several remain.
    private IEnumerable<(SeatGroup Group, int Seats)> ShareUncounted(List<SeatGroup> open, int left)
    {
        while (open.Find(group => group.Amount is SeatCountQualifier.Most or SeatCountQualifier.Few) is { } next)
        {
            var seats = next.Amount == SeatCountQualifier.Most ? Math.Min(left, Majority) : Math.Min(left / open.Count, (Size - 1) / 2);
            yield return (next, seats);
            left -= seats;
            open.Remove(next);
        }
        if (open is [var last])
            yield return (last, left);
    }
}

/// <summary>The seats of a body that one row gives to one chooser.</summary>
internal sealed class ChosenSeats(SeatedBody body, SeatGroup group, int place, int seats, ImmutableArray<Excerpt> sources)
{
    public SeatedBody Body => body;

    public SeatGroup Group => group;

    /// <summary>Its index among the groups of its row.</summary>
    public int Place => place;

    public int Seats => seats;

    public ImmutableArray<Excerpt> Sources => sources;

    public string Chooser => group.By.Id;

    /// <summary>Whether the ordinary members fill them.</summary>
    public bool IsByMembers { get; init; }

    /// <summary>Null unless the members of each branch fill their own.</summary>
    public BranchSeats? Branches => IsByMembers ? group.PerBranch : null;
}
