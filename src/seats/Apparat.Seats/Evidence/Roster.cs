namespace Apparat.Seats;

/// <summary>A person. There is one instance for each, however the tables spell the name.</summary>
internal sealed class Member(string name)
{
    public string Name => name;

    /// <summary>The day from which they were dead or too ill to vote.</summary>
    public DateOnly UnableFrom { get; set; } = DateOnly.MaxValue;
}

/// <summary>One unbroken time in a body, including its first and its last day.</summary>
internal sealed record Membership(Member Member, DateOnly From, DateOnly To, string AppointedBy = "")
{
    /// <summary>The columns that <see cref="As"/> reads.</summary>
    public static readonly string[] Details = ["appointed_by", "group", "weight"];

    /// <summary>Their party, chamber or kind of seat.</summary>
    public string Group { get; init; } = "";

    /// <summary>How many votes the seat has.</summary>
    public decimal Weight { get; init; } = 1;

    /// <summary>Whether a successor comes on the last day. The member then counts only in the votes in which they have a ballot.</summary>
    public bool HandsOver { get; init; }

    /// <summary>The same with the appointer, group and weight of a row, as far as it gives them.</summary>
    public Membership As(TableRow row) =>
        this with
        {
            AppointedBy = row.Lacks("appointed_by") ? AppointedBy : row["appointed_by"],
            Group = row.Lacks("group") ? Group : row["group"],
            Weight = row.Weight() ?? Weight,
        };

    public bool Includes(DateOnly day) => From <= day && (HandsOver ? day < To : day <= To);
}

/// <summary>Who sat in a body, and when.</summary>
internal sealed class Roster
{
    private readonly Dictionary<Member, Membership[]> _ofMember;

    public Roster(string body, IEnumerable<Membership> memberships)
    {
        Body = body;
        Memberships = [.. memberships.OrderBy(m => m.From).ThenBy(m => m.Member.Name, StringComparer.Ordinal)];
        _ofMember = Memberships.GroupBy(m => m.Member).ToDictionary(own => own.Key, own => own.ToArray());
        HasWeights = Memberships.Any(m => m.Weight != 1);
    }

    /// <summary>Empty if the tables name none.</summary>
    public string Body { get; }

    /// <summary>In the order in which they began.</summary>
    public ImmutableArray<Membership> Memberships { get; }

    public bool HasWeights { get; }

    public Membership[] Of(Member member) => _ofMember.TryGetValue(member, out var seats) ? seats : [];

    public Membership? SeatOf(Member member, DateOnly day) => SeatOf(member, day, day);

    /// <summary>Their first seat within some days.</summary>
    public Membership? SeatOf(Member member, DateOnly first, DateOnly last)
    {
        foreach (var seat in Of(member))
        {
            if (seat.From <= last && first <= seat.To)
                return seat;
        }
        return null;
    }

    /// <summary>Who sat on each of some days, by name. It takes one pass, however long the body's history is.</summary>
    public IEnumerable<(DateOnly Day, Membership[] Sitting)> On(IEnumerable<DateOnly> days)
    {
        var sitting = new List<Membership>();
        var next = 0;
        foreach (var day in days.Distinct().Order())
        {
            while (next < Memberships.Length && Memberships[next].From <= day)
                sitting.Add(Memberships[next++]);
            sitting.RemoveAll(m => !m.Includes(day));
            sitting.Sort((a, b) => string.CompareOrdinal(a.Member.Name, b.Member.Name));
            yield return (day, [.. sitting]);
        }
    }

    /// <summary>Whose seat each member took. Tables do not say, so it is taken to be the one that fell vacant last.</summary>
    public Dictionary<Membership, Membership> Predecessors()
    {
        var ending = new Queue<Membership>(Memberships.OrderBy(m => m.To));
        var vacant = new Stack<Membership>();
        var predecessors = new Dictionary<Membership, Membership>();
        foreach (var seat in Memberships)
        {
            while (ending.TryPeek(out var ended) && ended.To <= seat.From && ended.From < seat.From)
                vacant.Push(ending.Dequeue());
            if (vacant.TryPop(out var last))
                predecessors[seat] = last;
        }
        return predecessors;
    }
}
