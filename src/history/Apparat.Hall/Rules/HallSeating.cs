namespace Apparat.Hall;

internal enum HallSide
{
    For,
    Against,

    /// <summary>Joins the side that is ahead.</summary>
    Undecided,
    SitsOut,
}

/// <summary>Some dots in a room that vote together.</summary>
/// <param name="Post">Null for an old member of the committee.</param>
/// <param name="Deserts">They follow an older friend in this chapter.</param>
internal readonly record struct HallSeat(HallPost? Post, HallTenure Tenure, int Dots, HallPerson? Leader, HallSide Side, bool Deserts)
{
    /// <summary>How many of its dots back the player whatever its side: see <see cref="HallChange.Anyway"/>.</summary>
    public int Anyway { get; init; }
}

/// <summary>Who votes how, once some moves have been made in a chapter.</summary>
internal sealed class HallSeating
{
    private readonly HallPosition _position;
    private readonly HallChange _change;
    private readonly HallTenure[] _tenures;
    private readonly List<HallPerson> _partners = [];
    private readonly List<HallPerson> _rivals;

    public HallSeating(HallPosition position, ImmutableArray<HallMove> moves, HallChange change)
    {
        (_position, _change, _tenures) = (position, change, position.TenuresAfter(moves));
        _rivals = [.. position.Chapter.Against, .. change.United];
        foreach (var move in moves)
        {
            if (move is HallDeal { Calls: { } room })
                Called = room;
            if (move is HallDeal { Brings: { } partner } && !change.United.Contains(partner))
            {
                _partners.Add(partner);
                _rivals.Remove(partner);
            }
        }
    }

    /// <summary>Until the vote, the people appointed in this chapter look loyal.</summary>
    public bool IsBeforeTheVote { get; init; }

    /// <summary>The room to which a deal has moved the votes, if any.</summary>
    public HallRoom? Called { get; }

    public List<HallSeat> SeatsIn(HallRoom room)
    {
        var (game, seats) = (_position.Game, new List<HallSeat>());
        if (room != HallRoom.Committee)
        {
            foreach (var post in game.Posts)
            {
                if (post.Room == room)
                    seats.Add(Seat(post, _tenures[post.Index], post.Dots));
            }
            return seats;
        }
        foreach (var leader in game.OldMembers)
            seats.Add(Seat(null, new(leader), 1));
        if (_change.WithoutBossesSeats || _position.Elected.IsEmpty)
            return seats;
        foreach (var post in game.Posts)
        {
            if (post.Seats > 0)
                seats.Add(Seat(post, _position.Elected[post.Index], post.Seats));
        }
        return seats;
    }

    public HallCount Count(HallVote vote)
    {
        var room = Called ?? vote.Room;
        return new(vote, room, WithThoseWhoBackYouAnyway(SeatsIn(room)));
    }

    private HallSeat Seat(HallPost? post, HallTenure tenure, int dots)
    {
        if (tenure.Holder is not { } holder)
            return new(post, tenure, dots, null, SideOf(null), Deserts: false);
        var usual = tenure.AppointedIn is null ? _position.LeaderOf(holder) : _position.Game.You;
        if (_partners.Contains(holder))
            return new(post, tenure, dots, usual, HallSide.For, Deserts: false);
        var looksLoyal = IsBeforeTheVote && tenure.AppointedIn == _position.Index;
        var deserts = holder.Friend is { } friend && _rivals.Contains(friend) && !looksLoyal;
        var leader = deserts ? holder.Friend : usual;
        return new(post, tenure, dots, leader, SideOf(leader), deserts);
    }

    private HallSide SideOf(HallPerson? leader)
    {
        var chapter = _position.Chapter;
        if (leader is not null)
        {
            if (_rivals.Contains(leader))
                return HallSide.Against;
            if (leader == _position.Game.You || _partners.Contains(leader) || chapter.With.Contains(leader))
                return HallSide.For;
            if (chapter.SitOut.Contains(leader))
                return HallSide.SitsOut;
        }
        return chapter.IsHeadCount ? HallSide.SitsOut : HallSide.Undecided;
    }

    // They come first from the undecided, and then from opponents who are not leaders themselves.
    private List<HallSeat> WithThoseWhoBackYouAnyway(List<HallSeat> seats)
    {
        var left = _change.Anyway;
        foreach (var side in (ReadOnlySpan<HallSide>)[HallSide.Undecided, HallSide.Against])
        {
            for (var at = 0; at < seats.Count && left > 0; at++)
            {
                if (seats[at].Side != side || seats[at].Tenure.Holder is { IsLeader: true })
                    continue;
                seats[at] = seats[at] with { Anyway = Math.Min(left, seats[at].Dots) };
                left -= seats[at].Anyway;
            }
        }
        return seats;
    }
}
