namespace Apparat.Seats;

/// <summary>The votes in which a scenario's office-holder took a side: whom did they need, who opposed them, and what became of those?</summary>
internal sealed class OfficeHolderVotes
{
    private readonly Dictionary<Member, DateOnly> _lastDefeated;

    private OfficeHolderVotes(RecountResults recount, Scenario scenario, Member holder)
    {
        (Recount, Scenario, Holder) = (recount, scenario, holder);
        Votes = [.. recount.Votes.Where(v => SideIn(v) is Side.For or Side.Against)];
        _lastDefeated = Votes
            .Where(IsWon)
            .SelectMany(Opponents, (v, member) => (member, v.Vote.Date))
            .GroupBy(defeat => defeat.member, defeat => defeat.Date)
            .ToDictionary(days => days.Key, days => days.Max());
        Seats = SeatLossRates.Of(recount.Record, holder.Name);
        SeatsBefore = SeatLossRates.Of(recount.Record.Before, holder.Name);
    }

    public RecountResults Recount { get; }

    public Scenario Scenario { get; }

    public Member Holder { get; }

    public string Name => InText.Person(Holder.Name);

    public ImmutableArray<RecountedVote> Votes { get; }

    /// <summary>The deciding body comes first.</summary>
    public IEnumerable<IGrouping<string, RecountedVote>> ByBody =>
        Votes.GroupBy(v => v.Vote.Roster.Body).OrderBy(body => body.Key != DecidingBody);

    public string DecidingBody => Scenario.Charter[Scenario.Question!.DecisiveBody].Name;

    public bool HasDecidingBody => ByBody.First().Key is var body && (body == DecidingBody || body.Length == 0);

    public SeatLossRates? Seats { get; }

    /// <summary>The same for the time before the holder had the office.</summary>
    public SeatLossRates? SeatsBefore { get; }

    /// <summary>Null unless the scenario asks about somebody who took a side in these votes.</summary>
    public static OfficeHolderVotes? Of(RecountResults recount, Scenario? scenario) =>
        scenario?.Question is { } question
        && recount.Record.Find(scenario[question.Holder].Name) is { } holder
        && new OfficeHolderVotes(recount, scenario, holder) is { Votes.IsEmpty: false } contest
            ? contest
            : null;

    public bool IsContender(Member member) => Scenario.Cast.Contenders.Any(person => Scenario[person].Name == member.Name);

    public Side SideIn(RecountedVote v) => v.Vote.SideOf(Holder);

    /// <summary>False if the tables say that a list of that body's members was not checked.</summary>
    public bool HasCheckedRoster(RecountedVote v) => Recount.Record.Renewals.All(r => r.Roster != v.Vote.Roster || r.IsChecked);

    public bool IsWon(RecountedVote v) => v.Carries == (SideIn(v) == Side.For);

    public bool IsLost(RecountedVote v) => v.Carries == (SideIn(v) != Side.For);

    public bool OldWon(RecountedVote v) => IsWon(v) && v.OldWereEnough;

    public bool NewWon(RecountedVote v) => IsWon(v) && v.NewDecided;

    /// <summary>Those on the holder's side whom the holder defeated in a later vote.</summary>
    public IEnumerable<Member> Allies(RecountedVote v) =>
        v.Vote.On(SideIn(v)).Where(member => _lastDefeated.GetValueOrDefault(member) > v.Vote.Date);

    public Func<MemberStance, LineUpPosition> PositionsIn(RecountedVote v)
    {
        var (side, allies) = (SideIn(v), Allies(v).ToHashSet());
        return s =>
            s.Side == side.Opposite() ? LineUpPosition.Against
            : s.Side != side ? LineUpPosition.Neither
            : s.Basis != SideEvidenceKind.Presumed && allies.Contains(s.Seat.Member) ? LineUpPosition.Ally
            : LineUpPosition.With;
    }

    /// <summary>Whether the holder would have lost with those allies on the other side, however the unknown sides fall.</summary>
    public bool NeededAllies(RecountedVote v)
    {
        var (side, allies) = (SideIn(v), v.VotesOf([.. Allies(v)]));
        return IsWon(v) && v.All.Plus(side, (-allies.All, -allies.Second)).Plus(side.Opposite(), allies).Carries == (side != Side.For);
    }

    /// <summary>Of the votes won with allies.</summary>
    public Frequency AlliesNeeded(IEnumerable<RecountedVote> votes) =>
        Frequency.Of(votes.Where(v => IsWon(v) && Allies(v).Any()), NeededAllies);

    /// <summary>How many of the old, and of the new, members of the deciding body ever opposed the holder there.</summary>
    /// <param name="withLeaders">Whether to count the scenario's leaders who sat in the body that they fought over.</param>
    public (Frequency Old, Frequency New) Dissent(bool withLeaders)
    {
        var votes = ByBody.First();
        var opposed = votes.SelectMany(Opponents).ToHashSet();
        var leaders = Scenario
            .Record.Tenures.Where(t => !withLeaders && t.Organ == Scenario.Question!.Prize && Scenario.Cast.Heads.Contains(t.Person))
            .Select(t => Recount.Record.Find(Scenario[t.Person].Name))
            .Append(Holder)
            .ToHashSet();
        var isNew = votes
            .SelectMany(v => v.Vote.Stances, (v, s) => (s.Seat.Member, IsNew: v.IsNew(s)))
            .DistinctBy(s => s.Member)
            .Where(s => !leaders.Contains(s.Member))
            .ToLookup(s => s.IsNew, s => s.Member);
        return (Among(isNew[false]), Among(isNew[true]));

        Frequency Among(IEnumerable<Member> members) =>
            Frequency.Of(members, opposed.Contains) with
            {
                IsChecked = HasCheckedRoster(votes.First()),
            };
    }

    private IEnumerable<Member> Opponents(RecountedVote v) => v.Vote.On(SideIn(v).Opposite());
}
