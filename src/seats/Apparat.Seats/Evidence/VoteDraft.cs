namespace Apparat.Seats;

/// <summary>A vote whose rows are being read. It checks them against the roster and the recorded totals.</summary>
internal sealed class VoteDraft(TableRow first, Vote vote, DateOnly lastDay, int usualSize)
{
    private const int MostVotes = 1_000_000_000;

    private readonly Dictionary<Member, (int Line, MemberStance Stance)> _named = new(usualSize);
    private Dictionary<Member, decimal>? _weights;

    public TableRow Row => first;

    public Vote Vote { get; set; } = vote;

    /// <summary>The result, in the words of its table.</summary>
    public string Result { get; set; } = "";

    /// <summary>What the motion needs, if its table says so.</summary>
    public (MajorityRule Rule, TableRow Row)? Stated { get; set; }

    public ICollection<Member> Named => _named.Keys;

    /// <summary>The weights that ballots give, instead of those of the seats.</summary>
    public IEnumerable<decimal> Weights => _weights?.Values ?? Enumerable.Empty<decimal>();

    public void Add(TableRow row, Member member, Side side, SideEvidenceKind basis, string source, string? group)
    {
        if (row.Weight() is { } weight)
            (_weights ??= [])[member] = weight;
        if (Vote.Roster.SeatOf(member, Vote.RosterOn, Vote.RosterOn == Vote.Date ? lastDay : Vote.RosterOn) is not { } seat)
            row.Error(
                "APP884",
                "name",
                $"{member.Name} had no seat on {DateText.Said(Vote.RosterOn)}{Tenures(member)}.",
                "Correct the date of the vote or of the tenure."
            );
        else if (
            !_named.TryAdd(
                member,
                (row.Line, new(group is null || group == seat.Group ? seat : seat with { Group = group }, side, basis, source, row["note"]))
            )
        )
            row.Error(
                "APP883",
                "name",
                $"{member.Name} already has a side in this vote (line {_named[member].Line}).",
                "Delete one of the rows. If these are two votes, give them different names."
            );
    }

    /// <summary>The vote with a stance for everybody who sat and could take part.</summary>
    /// <param name="sitting">By name.</param>
    /// <param name="scale">What one vote counts as.</param>
    public Vote Complete(Membership[] sitting, int scale)
    {
        // Some may have voted on the day of their handover, or come in after the first day of a vote that has only a month or a year.
        var later = _named.Values.Select(n => n.Stance.Seat).Where(seat => !seat.Includes(Vote.RosterOn)).ToList();
        var seats = later.Count == 0 ? sitting : [.. sitting.Concat(later).OrderBy(seat => seat.Member.Name, StringComparer.Ordinal)];
        var isWeighted = _weights is not null || Vote.Roster.HasWeights || scale > 1;
        if (isWeighted && seats.Sum(WeightOf) * scale > MostVotes)
        {
            first.Error(
                "APP881",
                "vote",
                "The weights in this vote add up to more than Apparat can count.",
                "Give them in thousands, or with fewer decimals."
            );
            return Vote;
        }
        var basis = Vote.Presumed == Side.Unknown ? SideEvidenceKind.Unknown : SideEvidenceKind.Presumed;
        var (yes, no, abstain, joinedBy) = Vote.Totals;
        var complete = Vote with
        {
            Scale = scale,
            Rule = Vote.Rule.Times(scale),
            Totals = scale == 1 ? Vote.Totals : new(yes * scale, no * scale, abstain * scale, joinedBy),
            Stances =
            [
                .. seats
                    .Where(seat => Vote.RosterOn < seat.Member.UnableFrom || _named.ContainsKey(seat.Member))
                    .Select(seat => _named.TryGetValue(seat.Member, out var named) ? named.Stance : new(seat, Vote.Presumed, basis))
                    .Select(s => isWeighted ? s with { Weight = (int)Math.Round(WeightOf(s.Seat) * scale) } : s),
            ],
        };
        if (complete.Stances.IsEmpty)
            first.Error(
                "APP884",
                "date",
                $"Nobody had a seat on {DateText.Said(Vote.RosterOn)}.",
                "Correct the date of the vote or of the tenures."
            );
        else
            CheckTotals(complete);
        // The vote has them now.
        _named.Clear();
        _named.TrimExcess();
        return complete;
    }

    private decimal WeightOf(Membership seat) => _weights?.GetValueOrDefault(seat.Member, seat.Weight) ?? seat.Weight;

    private void CheckTotals(Vote complete)
    {
        var unnamed = 0L;
        foreach (var side in (ReadOnlySpan<Side>)[Side.For, Side.Against, Side.Abstain])
        {
            if (complete.Totals[side] is not { } total)
                continue;
            var named = On(side);
            if (named > total)
                first.Error(
                    "APP885",
                    side.ToString().ToLowerInvariant(),
                    $"The total is {total}, but {named} members are named or presumed on this side.",
                    "Correct the total, or mark the doubtful sides as unknown."
                );
            unnamed += total - named;
        }
        if (unnamed > 0 && complete.Totals.AreExact && unnamed > On(Side.Unknown))
            first.Error(
                "APP885",
                "for",
                "These totals need more voters than the body has left.",
                "Correct the totals or the sides. If others voted too, name them under joined_by."
            );

        int On(Side side) => complete.Stances.Where(s => s.Side == side).Sum(s => s.Weight);
    }

    private string Tenures(Member member) =>
        Vote
            .Roster.Of(member)
            .Select(m => $"from {DateText.Said(m.From)}{(m.To == DateOnly.MaxValue ? "" : $" to {DateText.Said(m.To)}")}")
            .ToList()
            is [_, ..] times
            ? $", only {string.Join(" and ", times)}"
            : " in this body";
}
