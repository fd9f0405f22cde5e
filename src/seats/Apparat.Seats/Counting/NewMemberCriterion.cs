namespace Apparat.Seats;

/// <summary>Who counts as a new member.</summary>
internal closed class NewMemberCriterion
{
    /// <summary>Those who came after the first vote. If there are none, the people of the latest appointer, or else the latest to come.</summary>
    public static NewMemberCriterion ByDefault(VotingRecord record)
    {
        var first = record.Held.Min(v => v.RosterOn);
        var seats = record.Held.SelectMany(v => v.Stances).Select(s => s.Seat);
        var latest = seats.MaxBy(m => m.From)!;
        return latest.From > first || seats.All(m => m.From == latest.From) ? new CameAfterCriterion(first) { IsAssumed = true }
            : latest.AppointedBy.Length > 0 ? new AppointedByCriterion([latest.AppointedBy], [])
            : new CameAfterCriterion(latest.From.AddDays(-1));
    }

    /// <summary>Those who came after a day, a month or a year.</summary>
    /// <exception cref="VoteChoiceException">It is no date, or lies before all seats.</exception>
    public static CameAfterCriterion Since(VotingRecord record, string text)
    {
        if (DateText.Span(text) is not var (_, day))
            throw new VoteChoiceException($"New members count from a day, a month or a year, such as 2019-12-31 or 2019, not \"{text}\".");
        if (!record.Votes[0].IsDated)
            throw new VoteChoiceException("These votes have no dates. Ask about an appointer or a group instead. Name one with --by.");
        var first = record.Held.Select(v => v.Roster).Distinct().Min(r => r.Memberships[0].From);
        return day >= first
            ? new(day)
            : throw new VoteChoiceException(
                $"The list of members starts on {DateText.Said(first)}. New members can be counted only from that day or a later one."
            );
    }

    /// <summary>The people of some appointers or groups. One text may list several.</summary>
    /// <exception cref="VoteChoiceException">One of them is neither.</exception>
    public static AppointedByCriterion By(VotingRecord record, IEnumerable<string> texts)
    {
        var (appointers, known) = (record.Appointers.ToList(), record.Appointers.Union(record.Groups).ToList());
        if (
            texts.FirstOrDefault(text =>
                Find(text) is null
                && text.Split(',', ';').Append(text).Any(name => Find(name.Trim()) is null && record.Find(name.Trim()) is not null)
            ) is
            { } member
        )
            throw new VoteChoiceException(
                $"Ask about an appointer or a group: \"{member}\" names a member who is neither. "
                    + "In members.csv, write that name under appointed_by for their appointees. To ask about some members themselves, give them a group there."
            );
        if (known.Count == 0)
            throw new VoteChoiceException(
                "The list of members does not say who appointed them. Add a column appointed_by or group to members.csv, or give such a list with --members. If the file has such a column, name it with --column group=HEADING. Or use --since."
            );
        var names = texts
            .SelectMany(text => Find(text) is null ? text.Split(text.Contains(';') ? ';' : ',', StringSplitOptions.TrimEntries) : [text])
            .Select(name =>
                Find(name)
                ?? throw VoteChoiceException.Unknown($"Nobody was appointed by \"{name}\", and no group has that name.", name, known)
            )
            .Distinct()
            .ToLookup(appointers.Contains);
        return new([.. names[true]], [.. names[false]]);

        string? Find(string name) => known.Find(k => k == name) ?? known.Find(k => k.Equals(name, StringComparison.OrdinalIgnoreCase));
    }

    public abstract bool Include(Membership seat, Vote vote);

    /// <summary>Old members who no longer sat at a vote, although they were alive and well.</summary>
    public virtual IReadOnlyCollection<Member> HadLeft(Vote vote) =>
        [.. Earlier(vote).Where(m => vote.RosterOn < m.UnableFrom && vote.Roster.SeatOf(m, vote.RosterOn) is null)];

    protected abstract IEnumerable<Member> Earlier(Vote vote);
}

/// <summary>Everybody who had no seat on a day. Somebody who had one, left and came back is an old member.</summary>
internal sealed class CameAfterCriterion(DateOnly day) : NewMemberCriterion
{
    private readonly Dictionary<Roster, HashSet<Member>> _old = [];
    private readonly Dictionary<(Roster, DateOnly), IReadOnlyCollection<Member>> _left = [];

    public DateOnly Day => day;

    /// <summary>Whether it is only the day of the first vote, which nobody chose.</summary>
    public bool IsAssumed { get; init; }

    public override bool Include(Membership seat, Vote vote) => seat.From > day && !Old(vote.Roster).Contains(seat.Member);

    public override IReadOnlyCollection<Member> HadLeft(Vote vote) =>
        _left.TryGetValue((vote.Roster, vote.RosterOn), out var left) ? left : _left[(vote.Roster, vote.RosterOn)] = base.HadLeft(vote);

    protected override IEnumerable<Member> Earlier(Vote vote) => vote.RosterOn > day ? Old(vote.Roster) : [];

    private HashSet<Member> Old(Roster roster) =>
        _old.TryGetValue(roster, out var old)
            ? old
            : _old[roster] = [.. roster.Memberships.Where(m => m.Includes(day)).Select(m => m.Member)];
}

/// <summary>The people of some appointers or groups. Those who had left are the ones whose seats the appointees took.</summary>
internal sealed class AppointedByCriterion(ImmutableArray<string> appointers, ImmutableArray<string> groups) : NewMemberCriterion
{
    private readonly Dictionary<Roster, Dictionary<Membership, Membership>> _predecessors = [];

    public ImmutableArray<string> Appointers => appointers;

    public ImmutableArray<string> Groups => groups;

    public override bool Include(Membership seat, Vote vote) => appointers.Contains(seat.AppointedBy) || groups.Contains(seat.Group);

    protected override IEnumerable<Member> Earlier(Vote vote)
    {
        var predecessors = _predecessors.GetOrAdd(vote.Roster, _ => vote.Roster.Predecessors());
        return vote
            .Stances.Where(s => appointers.Contains(s.Seat.AppointedBy))
            .Select(s => Replaced(vote.Roster.SeatOf(s.Seat.Member, s.Seat.From)))
            .OfType<Member>()
            .Distinct();

        Member? Replaced(Membership? seat)
        {
            while (seat is not null && Include(seat, vote))
                seat = predecessors.GetValueOrDefault(seat);
            return seat?.Member;
        }
    }
}
