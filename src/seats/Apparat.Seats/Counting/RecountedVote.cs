namespace Apparat.Seats;

/// <summary>What a recount shows. It concerns seats, and never says why anybody voted as they did.</summary>
public enum RecountVerdict
{
    /// <summary>The old members alone give the same result, even with all who had left against them.</summary>
    NotNeeded,

    /// <summary>The old members alone give the same result, but those who had left could have turned it.</summary>
    DependsOnThoseWhoLeft,

    /// <summary>The motion carried, and would have failed without the new members.</summary>
    MadeTheMajority,

    /// <summary>The motion failed, and would have carried without the new members.</summary>
    Blocked,

    /// <summary>It turns on members whose side is not known.</summary>
    DependsOnUnknownSides,

    /// <summary>Nobody had come or left.</summary>
    NoNewMembers,

    /// <summary>No old member took a side.</summary>
    NobodyToCompare,

    /// <summary>The rule does not give the recorded result, or that result says neither carried nor lost.</summary>
    RuleInDoubt,
}

/// <summary>One vote counted three ways: as it was, without the new members, and with those who had left in their place.</summary>
internal sealed class RecountedVote
{
    private readonly (int All, int Second) _votesThatLeft;
    private RecountVerdict? _verdict;

    public RecountedVote(Vote vote, NewMemberCriterion newcomers)
        : this(vote, newcomers, SubgroupTally.Of(vote)) { }

    private RecountedVote(Vote vote, NewMemberCriterion newcomers, SubgroupTally everybody, VoteCountBounds? all = null)
    {
        (Vote, Newcomers, Everybody) = (vote, newcomers, everybody);
        var added = default(SubgroupTally);
        foreach (var stance in vote.Stances)
        {
            if (IsNew(stance))
                added = added.Plus(stance, vote);
        }
        var (old, left) = (everybody.Without(added), newcomers.HadLeft(vote));
        (Old, New, HadLeft, _votesThatLeft) = (old.Heads, added.Heads, left.Count, VotesOf(left));
        All = all ?? VoteCountBounds.Of(everybody, everybody, vote);
        WithoutNew = added == default ? All : VoteCountBounds.Of(old, everybody, vote);
        DisagreesWithRecord = vote.RecordedAsCarried is { } recorded && All.Carries == !recorded;
    }

    public Vote Vote { get; }

    public NewMemberCriterion Newcomers { get; }

    public SubgroupTally Everybody { get; }

    public SideCount Old { get; }

    public SideCount New { get; }

    public int HadLeft { get; }

    public VoteCountBounds All { get; }

    public VoteCountBounds WithoutNew { get; }

    /// <summary>The side that won. Where that is open, the motion's.</summary>
    public Side Winner => All.Carries == false ? Side.Against : Side.For;

    /// <summary>The old members, with all who had left voting against the winner.</summary>
    public VoteCountBounds WorstCase => WithoutNew.Plus(Winner.Opposite(), _votesThatLeft);

    /// <summary>Whether there were votes on both sides.</summary>
    public bool IsContested => Everybody.Heads.IsSplit;

    public bool DisagreesWithRecord { get; }

    /// <summary>Whether the record has a result that the count does not explain.</summary>
    public bool IsInDoubt => DisagreesWithRecord || Vote.UnclearResult is not null;

    /// <summary>Null if unknown sides decide it, or the result is in doubt.</summary>
    public bool? Carries => IsInDoubt ? null : All.Carries;

    public RecountVerdict Verdict =>
        _verdict ??=
            New.Members == 0 && HadLeft == 0
                ? RecountVerdict.NoNewMembers
                : (All.Carries, WithoutNew.Carries) switch
                {
                    _ when IsInDoubt => RecountVerdict.RuleInDoubt,
                    _ when Old.IsSilent && New.Members > 0 => RecountVerdict.NobodyToCompare,
                    (null, _) or (_, null) => RecountVerdict.DependsOnUnknownSides,
                    (true, false) => RecountVerdict.MadeTheMajority,
                    (false, true) => RecountVerdict.Blocked,
                    _ => WorstCase.Carries == All.Carries ? RecountVerdict.NotNeeded : RecountVerdict.DependsOnThoseWhoLeft,
                };

    public bool OldWereEnough => Carries is { } carries && WithoutNew.Carries == carries && !Old.IsSilent;

    public bool NewDecided => Verdict is RecountVerdict.MadeTheMajority or RecountVerdict.Blocked;

    /// <summary>The fewest who must change sides, as a share of the winner's new members; null if those are too few.</summary>
    public double? BreakEvenShare => All.BreakEven is var (least, _) && least <= New[Winner] ? (double)least / New[Winner] : null;

    public bool IsNew(MemberStance stance) => Newcomers.Include(stance.Seat, Vote);

    /// <summary>The votes that some people have by their latest seats, in all and for the rule's second condition.</summary>
    public (int All, int Second) VotesOf(IReadOnlyCollection<Member> members)
    {
        if (Vote is { Roster.HasWeights: false, Rule.Also: null })
            return (members.Count * Vote.Scale, 0);
        var seats = members
            .Select(m => Vote.Roster.Of(m).LastOrDefault(seat => seat.From <= Vote.RosterOn) ?? Vote.Roster.Of(m)[0])
            .ToList();
        return (Sum(seats), Sum(seats.Where(Vote.Rule.CountsTwice)));

        int Sum(IEnumerable<Membership> some) => (int)Math.Min(int.MaxValue / 2, Math.Round(some.Sum(seat => seat.Weight) * Vote.Scale));
    }

    public RecountedVote With(NewMemberCriterion others) => new(Vote, others, Everybody, All);

    public RecountedVote WithoutPresumptions() => Vote.HasPresumptions ? new(Vote.WithoutPresumptions(), Newcomers) : this;
}
