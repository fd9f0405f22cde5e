namespace Apparat.Seats;

internal enum Side
{
    For,
    Against,
    Abstain,
    Absent,
    Unknown,
}

internal static class SideExtensions
{
    /// <summary>Of for and against, the other.</summary>
    public static Side Opposite(this Side side) => side == Side.For ? Side.Against : Side.For;
}

/// <summary>What a member's side rests on, the best evidence first.</summary>
internal enum SideEvidenceKind
{
    Ballot,
    Signature,
    Faction,
    Presumed,
    Unknown,
}

internal enum VoteStatus
{
    Voted,

    /// <summary>No vote of this body is on record, only how its members stood.</summary>
    Sides,
    Withdrawn,
}

/// <summary>Where one sitting member stood in one vote.</summary>
internal readonly record struct MemberStance(
    Membership Seat,
    Side Side,
    SideEvidenceKind Basis,
    string Source = "",
    string Note = "",
    int Weight = 1
)
{
    /// <summary>Whether they are known to have been for or against.</summary>
    public bool IsCast => Side is Side.For or Side.Against && Basis != SideEvidenceKind.Presumed;
}

/// <summary>The totals of a meeting, as far as they are recorded.</summary>
/// <param name="For">Votes for.</param>
/// <param name="Against">Votes against.</param>
/// <param name="Abstain">Abstentions.</param>
/// <param name="JoinedBy">Who voted too, without being in the roster. The totals are then only upper limits for the roster.</param>
internal sealed record RecordedVoteTotals(int? For = null, int? Against = null, int? Abstain = null, string JoinedBy = "")
{
    public static RecordedVoteTotals None { get; } = new();

    public bool AreExact => JoinedBy.Length == 0;

    public int? this[Side side] =>
        side switch
        {
            Side.For => For,
            Side.Against => Against,
            Side.Abstain => Abstain,
            _ => null,
        };
}

/// <summary>One motion in one body.</summary>
internal sealed record Vote(string Title, DateOnly Date, Roster Roster, MajorityRule Rule)
{
    /// <summary>The date of votes whose file gives none.</summary>
    public static DateOnly Undated { get; } = new(1, 1, 2);

    public bool IsDated => Date != Undated;

    /// <summary>What the vote was on, where its title is only a number.</summary>
    public string Description { get; init; } = "";

    /// <summary>Whether it carried by the record, if that says so.</summary>
    public bool? RecordedAsCarried { get; init; }

    /// <summary>The recorded result, if it says neither carried nor lost: "vetoed".</summary>
    public string? UnclearResult { get; init; }

    /// <summary>The file and line that give its rule; null if none does.</summary>
    public string? RuleStatedIn { get; init; }

    /// <summary>The member whose side wins a tie.</summary>
    public Member? Chair { get; init; }

    /// <summary>The side that wins a tie, where somebody outside the body breaks it.</summary>
    public Side? CastingVote { get; init; }

    /// <summary>Who had the power to appoint at the time, spelt as the seats spell their appointer.</summary>
    public string Holder { get; init; } = "";

    /// <summary>Their party, spelt as the seats spell their group.</summary>
    public string HolderGroup { get; init; } = "";

    /// <summary>For or against, if the holder took a side.</summary>
    public Side? HolderSide { get; init; }

    /// <summary>The holder, if they sat in the body.</summary>
    public Member? SittingHolder { get; init; }

    /// <summary>What one vote counts as: 100 if weights have two decimals.</summary>
    public int Scale { get; init; } = 1;

    /// <summary>The day whose members count. A vote that removes somebody may need the day before.</summary>
    public DateOnly RosterOn { get; init; } = Date;

    public VoteStatus Status { get; init; }

    public RecordedVoteTotals Totals { get; init; } = RecordedVoteTotals.None;

    /// <summary>The side of sitting members who have no row.</summary>
    public Side Presumed { get; init; } = Side.Unknown;

    /// <summary>Every sitting member, by name.</summary>
    public ImmutableArray<MemberStance> Stances { get; init; } = [];

    /// <summary>Whom the office-holder faced in it.</summary>
    public ImmutableArray<string> Rivals { get; init; } = [];

    public string Source { get; init; } = "";

    public string Note { get; init; } = "";

    public bool HasPresumptions => Stances.Any(s => s.Basis == SideEvidenceKind.Presumed);

    public Side SideOf(Member member) => Stances.Where(s => s.Seat.Member == member).Select(s => s.Side).FirstOrDefault(Side.Unknown);

    public IEnumerable<Member> On(Side side) => Stances.Where(s => s.Side == side).Select(s => s.Seat.Member);

    public Vote WithoutPresumptions() =>
        this with
        {
            Stances =
            [
                .. Stances.Select(s =>
                    s.Basis == SideEvidenceKind.Presumed ? new(s.Seat, Side.Unknown, SideEvidenceKind.Unknown, Weight: s.Weight) : s
                ),
            ],
        };
}

/// <summary>An election of a whole body.</summary>
/// <param name="Date">The first day of the new term.</param>
/// <param name="Roster">The body.</param>
/// <param name="Expelled">Who had been expelled since the election before.</param>
/// <param name="Source">Where the list of those elected comes from.</param>
/// <param name="IsChecked">Whether the roster was compared with it.</param>
internal sealed record WholeBodyElection(DateOnly Date, Roster Roster, ImmutableArray<Member> Expelled, string Source, bool IsChecked);

/// <summary>All that a recount reads.</summary>
/// <param name="Votes">By date, then by body and title.</param>
/// <param name="Rosters">One for each body.</param>
/// <param name="Notices">What the reader should know about how the tables were read.</param>
internal sealed record VotingRecord(ImmutableArray<Vote> Votes, ImmutableArray<Roster> Rosters, ImmutableArray<string> Notices)
{
    /// <summary>How a published file was understood. The same ballots in another layout differ only in this.</summary>
    public ImmutableArray<string> Reading { get; init; } = [];

    /// <summary>What was read and what was left out, in one line for the verdict. Empty if a recount's own tables were used whole.</summary>
    public string Account { get; init; } = "";

    /// <summary>Whether each seat is taken to run from a first ballot to a last.</summary>
    public bool HasSeatsFromBallots { get; init; }

    /// <summary>By date.</summary>
    public ImmutableArray<WholeBodyElection> Renewals { get; init; } = [];

    /// <summary>The same tables for the time before the office-holder, to compare with.</summary>
    public VotingRecord? Before { get; init; }

    public IEnumerable<Vote> Held => Votes.Where(v => v.Status != VoteStatus.Withdrawn);

    public IEnumerable<Membership> Memberships => Rosters.SelectMany(r => r.Memberships);

    /// <summary>As the ballots have them, which may be with another group than the roster's.</summary>
    public IEnumerable<Membership> SeatsInVotes =>
        Votes.SelectMany(v => v.Stances, (_, s) => s.Seat).Distinct<Membership>(ReferenceEqualityComparer.Instance);

    public IEnumerable<string> Appointers => Listed(Memberships.Select(m => m.AppointedBy));

    public IEnumerable<string> Groups => Listed(Memberships.Concat(SeatsInVotes).Select(m => m.Group));

    public Member? Find(string name) =>
        new NameSpellingMatcher(Memberships.Select(m => m.Member.Name)).Find(name) is { } found
            ? Memberships.First(m => m.Member.Name == found.Name).Member
            : null;

    private static IEnumerable<string> Listed(IEnumerable<string> names) =>
        names.Where(n => n.Length > 0).Distinct().Order(StringComparer.Ordinal);
}
