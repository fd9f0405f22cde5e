namespace Apparat.Seats;

/// <summary>Finds who had the casting vote in each vote, and who held the power to appoint.</summary>
internal sealed class ChairAndHolderFinder
{
    /// <summary>Stands for somebody outside the body, such as a mayor, who breaks ties as the recorded results show.</summary>
    public const string Outsider = "outsider";

    private readonly NameSpellingMatcher _people;
    private readonly NameSpellingMatcher _appointers;
    private readonly List<Member> _chairs;
    private readonly List<Member> _holders;
    private readonly bool _hasNamedHolders;
    private readonly bool _hasOutsider;
    private readonly bool _hasSittingAppointers;

    /// <exception cref="VoteChoiceException">The user named somebody who is no member.</exception>
    public ChairAndHolderFinder(RosterReader rosters, VoteReadingOptions choices, bool tablesNameHolders)
    {
        _people = rosters.People;
        _appointers = new(rosters.Rosters.SelectMany(r => r.Memberships).Select(m => m.AppointedBy).Where(a => a.Length > 0));
        (_chairs, _holders) = ([.. choices.Chairs.Except([Outsider]).Select(Named)], [.. choices.Holders.Select(Named)]);
        _hasOutsider = choices.Chairs.Contains(Outsider);
        _hasSittingAppointers = _appointers.All.Any(name => _people.Find(name) is not null);
        _hasNamedHolders = tablesNameHolders || _holders.Count > 0;
    }

    public Vote AddTo(Vote vote)
    {
        var holder =
            vote.Holder.Length > 0 ? _people.Find(vote.Holder)
            : _hasNamedHolders ? FirstSitting(_holders, vote)
            : LatestAppointer(vote);
        var side = vote.HolderSide
            ?? vote.Stances.Where(s => s.Seat.Member == holder && s.IsCast).Select(s => (Side?)s.Side).FirstOrDefault();
        return vote with
        {
            Chair = vote.Chair ?? (vote.CastingVote is null ? FirstSitting(_chairs, vote) : null),
            CastingVote = vote.CastingVote ?? (_hasOutsider && vote.RecordedAsCarried == true && IsTied(vote) ? Side.For : null),
            Holder = _appointers.Spelt(vote.Holder.Length > 0 ? vote.Holder : holder?.Name ?? ""),
            HolderSide = side is Side.For or Side.Against ? side : null,
            SittingHolder = holder,
        };
    }

    private static bool IsTied(Vote vote) =>
        vote.Stances.Sum(s =>
            s.Side == Side.For ? s.Weight
            : s.Side == Side.Against ? -s.Weight
            : 0
        ) == 0;

    private static Member? FirstSitting(List<Member> members, Vote vote) => members.Find(m => vote.Stances.Any(s => s.Seat.Member == m));

    // A former mayor may stay on the council, so it is the one who filled a seat last, or else the only appointer there.
    private Member? LatestAppointer(Vote vote)
    {
        if (!_hasSittingAppointers)
            return null;
        var sitting = vote.Stances.Select(s => s.Seat.Member).Where(m => _appointers.Find(m.Name) is not null).ToList();
        var latest = vote.Roster.Memberships.LastOrDefault(m => m.AppointedBy.Length > 0 && m.From <= vote.RosterOn);
        var named = latest is null
            ? sitting
            : sitting.FindAll(m => vote.Roster.Memberships.Any(seat => seat.From == latest.From && _people.Find(seat.AppointedBy) == m));
        return named is [var only] ? only : null;
    }

    private Member Named(string name) =>
        _people.Find(name) ?? throw VoteChoiceException.Unknown($"There is no member \"{name}\".", name, _people.All);
}
