namespace Apparat.Seats;

/// <summary>The ballots of two kinds of member, and how often each kind took the holder's side. No presumed side counts, nor the holder's own.</summary>
internal sealed class HolderSupportComparison
{
    /// <summary>With fewer people on either side, an interval that is clustered by person cannot be trusted.</summary>
    public const int FewestPeople = 10;

    private readonly RegressionBallot[] _ballots;

    public HolderSupportComparison(IEnumerable<RecountedVote> votes, Func<RecountedVote, MemberStance, bool> isTheirs)
    {
        var (ballots, people) = (new List<RegressionBallot>(), new Dictionary<Member, int>());
        foreach (var v in votes)
        {
            var before = ballots.Count;
            foreach (var stance in v.Vote.Stances.Where(s => s.IsCast && s.Seat.Member != v.Vote.SittingHolder))
            {
                people.TryAdd(stance.Seat.Member, people.Count);
                ballots.Add(
                    new(
                        Votes,
                        people[stance.Seat.Member],
                        isTheirs(v, stance),
                        stance.Side == v.Vote.HolderSide,
                        IsOfTheirGroup(v.Vote, stance)
                    )
                );
            }
            Votes += ballots.Count > before ? 1 : 0;
        }
        _ballots = [.. ballots];
        (Theirs, Others) = (Frequency.Of(ballots.FindAll(b => b.X), b => b.Y), Frequency.Of(ballots.FindAll(b => !b.X), b => b.Y));
        var kinds = ballots.Select(b => (b.Person, b.X)).ToHashSet();
        (People, TheirPeople, OtherPeople) = (people.Count, kinds.Count(k => k.X), kinds.Count(k => !k.X));
    }

    public int Votes { get; }

    public Frequency Theirs { get; }

    public Frequency Others { get; }

    public int People { get; }

    public int TheirPeople { get; }

    public int OtherPeople { get; }

    /// <summary>People who are of one kind in some votes and of the other in the rest.</summary>
    public int SeenBothWays => TheirPeople + OtherPeople - People;

    /// <summary>How much more often the first kind took the holder's side; null if there are too few people to say.</summary>
    public ShareGapEstimate? Gap(bool perVote = false, bool perPerson = false) =>
        (perPerson ? SeenBothWays : Math.Min(TheirPeople, OtherPeople)) < FewestPeople
            ? null
            : new FixedEffectsRegression(_ballots, perVote, perPerson).Slope();

    /// <summary>Of the gap within both the vote and the person.</summary>
    public double? JackknifeError => SeenBothWays < FewestPeople ? null : field ??= WithinBoth.JackknifeError();

    /// <summary>That gap, allowing for being in the holder's group; null if nobody is.</summary>
    public ShareGapEstimate? GapBeyondTheGroup =>
        SeenBothWays < FewestPeople || !Array.Exists(_ballots, b => b.Z) ? null : field ??= WithinBoth.Slope(withZ: true);

    private FixedEffectsRegression WithinBoth => new(_ballots, perVote: true, perPerson: true);

    private static bool IsOfTheirGroup(Vote vote, MemberStance stance) =>
        vote.HolderGroup.Length > 0 && vote.HolderGroup.Equals(stance.Seat.Group, StringComparison.OrdinalIgnoreCase);
}

/// <summary>Do members take the side of the person who appointed them?</summary>
internal sealed class AppointeeLoyalty
{
    private AppointeeLoyalty(List<RecountedVote> votes)
    {
        Appointees = new(votes, (v, stance) => IsAppointee(v.Vote, stance));
        (Plain, WithinPerson) = (Appointees.Gap(), Appointees.Gap(perPerson: true));
        (AgainstColleagues, AgainstThemselves) = (Appointees.Gap(perVote: true), Appointees.Gap(perVote: true, perPerson: true));
        Appointers = votes.Where(v => v.Vote.Stances.Any(s => IsAppointee(v.Vote, s))).DistinctBy(v => v.Vote.Holder).Count();
        NewMembers = new(votes.Where(v => v.IsContested && v.New.Members > 0), (v, stance) => v.IsNew(stance));
        NewAgainstOld = NewMembers.Gap();
        var wins = votes.FindAll(v =>
            v.Carries == (v.Vote.HolderSide == Side.For)
            && v.All.AtBest != VoteResult.Tied
            && v.Vote.Stances.Any(s => s.IsCast && IsAppointee(v.Vote, s))
        );
        WinsThatNeedAppointees = Frequency.Of(wins, NeedsAppointees);
        if (AgainstThemselves is { } effect && Appointees.Theirs.Count > 0 && wins.TrueForAll(HasEqualVotes))
        {
            var swayed = Math.Clamp(effect.Value / Appointees.Theirs.Share.Value, 0, 1);
            WinsThatNeedTheEffect = wins.Sum(v => ChanceOfLosing(v, swayed));
        }
    }

    /// <summary>The ballots of the holder's own appointees, and all others.</summary>
    public HolderSupportComparison Appointees { get; }

    /// <summary>How many holders had appointees.</summary>
    public int Appointers { get; }

    /// <summary>The difference of the two shares, with nothing held constant.</summary>
    public ShareGapEstimate? Plain { get; }

    /// <summary>Within the same vote. This includes choosing people who already agree.</summary>
    public ShareGapEstimate? AgainstColleagues { get; }

    public ShareGapEstimate? WithinPerson { get; }

    /// <summary>Within the same vote and the same person. This comes closer to owing one's place.</summary>
    public ShareGapEstimate? AgainstThemselves { get; }

    /// <summary>The ballots of new and of old members in contested votes, no matter who appointed them.</summary>
    public HolderSupportComparison NewMembers { get; }

    public ShareGapEstimate? NewAgainstOld { get; }

    /// <summary>Of the holder's wins in which an appointee voted, those in which the others were tied or against the holder. A tie is no win.</summary>
    public Frequency WinsThatNeedAppointees { get; }

    /// <summary>How many of those wins are lost on average if only <see cref="AgainstThemselves"/> is removed; null with weights.</summary>
    public double? WinsThatNeedTheEffect { get; }

    public static AppointeeLoyalty? Of(IEnumerable<RecountedVote> votes) =>
        votes.Where(v => v.Vote.HolderSide is not null).ToList() is [_, ..] sided ? new(sided) : null;

    private static bool IsAppointee(Vote vote, MemberStance stance) =>
        vote.Holder.Length > 0 && stance.Seat.AppointedBy == vote.Holder && stance.Seat.Member != vote.SittingHolder;

    private static bool HasEqualVotes(RecountedVote v) => v.Vote.Stances.All(s => s.Weight == 1);

    private static bool NeedsAppointees(RecountedVote v)
    {
        var others = v.Everybody.Without(SubgroupTally.Of(v.Vote, v.Vote.Stances.Where(s => IsAppointee(v.Vote, s))));
        return !others.Heads.IsSilent
            && VoteCountBounds.AsGiven(others, v.Vote.Rule) != (v.Vote.HolderSide == Side.For ? VoteResult.Carried : VoteResult.Lost);
    }

    // Each appointee on the holder's side changes sides by themselves, with the chance that they were there only through the effect.
    private static double ChanceOfLosing(RecountedVote v, double swayed)
    {
        var backers = v.Vote.Stances.Count(s => s.IsCast && s.Side == v.Vote.HolderSide && IsAppointee(v.Vote, s));
        var chances = new double[backers + 1];
        chances[0] = 1;
        for (var i = 1; i <= backers; i++)
        {
            for (var k = i; k >= 0; k--)
                chances[k] = (chances[k] * (1 - swayed)) + (k > 0 ? chances[k - 1] * swayed : 0);
        }
        return chances.Skip(v.All.BreakEven!.Value.Most).Sum();
    }
}
