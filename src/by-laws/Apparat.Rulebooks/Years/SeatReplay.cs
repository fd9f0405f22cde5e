namespace Apparat.Rulebooks;

/// <summary>The seats that a new holder's people fill, year by year, until nothing changes any more.</summary>
/// <remarks>All terms begin in year 0. Each year, the seats that are due are filled in the order of the arrows.</remarks>
internal sealed class SeatReplay
{
    private readonly string _holder;
    private readonly OrderedDictionary<string, (Tier Tier, List<SeatBlock> Blocks, List<int> Own)> _bodies = [];

    /// <param name="tiers">The bodies.</param>
    /// <param name="holder">The id of the office, or of the voters whose seats are counted.</param>
    /// <param name="body">That of the body at which the count ends.</param>
    public SeatReplay(Tiers tiers, string holder, string body)
    {
        _holder = holder;
        var order = tiers.Behind(body, holder);
        OwnSeat = order.Exists(tier => tier.Id == BodyIds.Board) ? SeatOfHolder(tiers) : null;
        foreach (var tier in order)
            _bodies[tier.Id] = (tier, BlocksOf(tier), []);

        var longest = Blocks.Select(block => block.Rotation.Years).DefaultIfEmpty().Max();
        for (var (year, lastChange) = (0, 0); year <= lastChange + longest; year++)
            lastChange = Fill(year) ? year : lastChange;
    }

    /// <summary>The row by which the holder has a vote on the governing body, if that is counted here.</summary>
    public OwnSeatRow? OwnSeat { get; }

    public IEnumerable<SeatBlock> Blocks => _bodies.Values.SelectMany(body => body.Blocks);

    /// <summary>The bodies in which the holder's people come to have a seat, and in any case the last.</summary>
    public List<Tier> Entered =>
        [.. _bodies.Values.Where((body, at) => body.Own[^1] > 0 || at == _bodies.Count - 1).Select(body => body.Tier)];

    /// <summary>The seats that they have in a body in each year.</summary>
    public List<int> OwnIn(string body) => _bodies[body].Own;

    /// <summary>Whether the holder sits in a body in person.</summary>
    public bool SitsIn(string body) =>
        (OwnSeat is not null && body == BodyIds.Board) || _bodies[body].Tier.Body.Classes.Any(IsSeatOfHolder);

    private bool IsSeatOfHolder(ChosenSeats seats) => seats.Chooser == _holder && seats.Group.Verb == SeatGroup.VerbOfSitters;

    // A list of those who sit may have counted it already.
    private OwnSeatRow? SeatOfHolder(Tiers tiers) =>
        tiers.Book.Find<OwnSeatRow>(_holder) is { Seat: not HolderSeat.None } row && !tiers[BodyIds.Board].Body.Classes.Any(IsSeatOfHolder)
            ? row
            : null;

    // Seats that a body fills itself come last, since its other seats decide them.
    private List<SeatBlock> BlocksOf(Tier tier)
    {
        var taken = tier.Id == BodyIds.Board && OwnSeat is not null ? ClassOfOwnSeat(tier.Body) : null;
        return
        [
            .. from seats in tier.Body.Classes
            let number = seats == taken ? seats.Seats - 1 : seats.Seats
            where number > 0
            orderby seats.Chooser == tier.Id
            select new SeatBlock(tier, seats, number),
        ];
    }

    // Null if it is a seat that no chooser fills.
    private ChosenSeats? ClassOfOwnSeat(SeatedBody board)
    {
        var isElected = OwnSeat!.Seat == HolderSeat.Elected;
        return !isElected && board.Classes.Sum(seats => seats.Seats) < board.Size
            ? null
            : board.Classes.MinBy(seats => (isElected ? !seats.IsByMembers : seats.Chooser != _holder, seats.Chooser == _holder));
    }

    private bool Fill(int year)
    {
        var hasChanged = false;
        foreach (var (tier, blocks, own) in _bodies.Values)
        {
            foreach (var block in blocks)
                block.Fill(year, ShareOf);
            own.Add(ShareOf(tier.Id).Own);
            hasChanged |= year == 0 || own[^1] != own[^2];
        }

        return hasChanged;
    }

    private (int Own, int Seats) ShareOf(string id) =>
        _bodies.TryGetValue(id, out var body)
            ? (body.Blocks.Sum(block => block.Won) + (OwnSeat is not null && id == BodyIds.Board ? 1 : 0), body.Tier.Body.Size)
            : (id == _holder ? 1 : 0, 1);
}
