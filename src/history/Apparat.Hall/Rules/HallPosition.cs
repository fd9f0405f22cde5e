namespace Apparat.Hall;

/// <summary>Who holds a post.</summary>
/// <param name="AppointedIn">The chapter in which the player put them there, if the player did.</param>
internal readonly record struct HallTenure(HallPerson? Holder, int? AppointedIn = null);

/// <summary>All that matters at the start of a chapter, and the moves that it allows.</summary>
internal sealed class HallPosition
{
    private HallPosition(HallGame game, int index) => (Game, Index) = (game, index);

    public HallGame Game { get; }

    /// <summary>Of its chapter. After the last one, it is the number of chapters.</summary>
    public int Index { get; }

    public bool IsEnd => Index == Game.Chapters.Length;

    public HallChapter Chapter => Game.Chapters[Index];

    /// <summary>For each post.</summary>
    public ImmutableArray<HallTenure> Tenures { get; private init; }

    /// <summary>The tenures at the last congress. Empty before the first.</summary>
    public ImmutableArray<HallTenure> Elected { get; private init; } = [];

    /// <summary>Posts that an earlier deal keeps out of reach, each with the first chapter in which it is free again.</summary>
    private ImmutableArray<(HallPost Post, int Until)> Promises { get; init; } = [];

    /// <summary>This chapter's cards, without those who hold a post from the player.</summary>
    public HallPerson[] Hand =>
        field ??= [.. Chapter.Cards.Where(card => !Tenures.Any(tenure => tenure.AppointedIn is not null && tenure.Holder == card))];

    /// <summary>Equal for positions that play alike. It keeps loyalties and the cards still to come, and forgets other names.</summary>
    public string Signature =>
        field ??= string.Join(
            '\n',
            [
                Invariant($"{Index}"),
                .. Tenures.Concat(Elected).Select(Loyalty),
                .. Promises.Select(promise => Invariant($"{promise.Post.Name} {promise.Until}")).Order(StringComparer.Ordinal),
            ]
        );

    // Every move that may come first: the appointments card by card, and then the deals.
    private HallMove[] FirstMoves =>
        field ??= [
            .. from card in Hand from post in Chapter.Open where !IsOutOfReach(post, []) select new HallAppointment(card, post),
            .. Chapter.Deals,
        ];

    public static HallPosition Start(HallGame game) =>
        new(game, 0) { Tenures = WithNewHolders(game, 0, [.. game.Posts.Select(post => new HallTenure(post.FirstHolder))]) };

    public bool IsOutOfReach(HallPost post, ImmutableArray<HallMove> made) =>
        Promises.Any(promise => promise.Post == post) || made.OfType<HallDeal>().Any(deal => deal.HandsOff.Contains(post));

    /// <summary>The moves that may follow those already made in this chapter.</summary>
    public IEnumerable<HallMove> Legal(ImmutableArray<HallMove> made) =>
        made.Length >= Chapter.Moves ? [] : FirstMoves.Where(move => GoesWith(move, made));

    public bool Allows(ImmutableArray<HallMove> moves) => moves.Index().All(move => Legal(moves[..move.Index]).Contains(move.Item));

    /// <summary>Every set of moves in this chapter, the empty one included.</summary>
    public IEnumerable<ImmutableArray<HallMove>> Lines() => LinesAfter([], 0);

    /// <summary>The leader of somebody whom the player has not appointed.</summary>
    public HallPerson? LeaderOf(HallPerson person)
    {
        for (var chapter = Index; chapter >= 0; chapter--)
        {
            foreach (var turn in Game.Chapters[chapter].Turns)
            {
                if (turn.Person == person)
                    return turn.Leader;
            }
        }
        return person.Follows;
    }

    public HallTenure[] TenuresAfter(ImmutableArray<HallMove> moves)
    {
        HallTenure[] tenures = [.. Tenures];
        foreach (var move in moves)
        {
            if (move is HallAppointment appointment)
                tenures[appointment.Post.Index] = new(appointment.Person, Index);
        }
        return tenures;
    }

    /// <summary>The start of the next chapter, whether or not these moves won.</summary>
    public HallPosition After(ImmutableArray<HallMove> moves)
    {
        var tenures = TenuresAfter(moves);
        var promised = moves.OfType<HallDeal>().SelectMany(deal => deal.HandsOff, (deal, post) => (Post: post, Until: Index + deal.Lasts));
        return new(Game, Index + 1)
        {
            Elected = Chapter.HasCongress ? [.. tenures] : Elected,
            Tenures = WithNewHolders(Game, Index + 1, tenures),
            Promises = [.. Promises.Concat(promised).Where(promise => promise.Until > Index + 1)],
        };
    }

    private static ImmutableArray<HallTenure> WithNewHolders(HallGame game, int chapter, HallTenure[] before)
    {
        HallTenure[] tenures = [.. before];
        foreach (var (post, holder) in game.Chapters.ElementAtOrDefault(chapter)?.NewHolders ?? [])
        {
            if (tenures[post.Index].AppointedIn is null)
                tenures[post.Index] = new(holder);
        }
        return [.. tenures];
    }

    private static bool GoesWith(HallMove move, ImmutableArray<HallMove> made)
    {
        foreach (var other in made)
        {
            var clashes = (move, other) switch
            {
                (HallAppointment one, HallAppointment two) => one.Person == two.Person || one.Post == two.Post,
                (HallAppointment appointment, HallDeal deal) => deal.HandsOff.Contains(appointment.Post),
                (HallDeal deal, HallAppointment appointment) => deal.HandsOff.Contains(appointment.Post),
                (HallDeal one, HallDeal two) => one.Name == two.Name || (one.Calls is not null && two.Calls is not null),
            };
            if (clashes)
                return false;
        }
        return true;
    }

    private IEnumerable<ImmutableArray<HallMove>> LinesAfter(ImmutableArray<HallMove> made, int first)
    {
        yield return made;
        for (var next = first; made.Length < Chapter.Moves && next < FirstMoves.Length; next++)
        {
            if (!GoesWith(FirstMoves[next], made))
                continue;
            foreach (var line in LinesAfter(made.Add(FirstMoves[next]), next + 1))
                yield return line;
        }
    }

    private string Loyalty(HallTenure tenure) =>
        tenure switch
        {
            { Holder: null } => "",
            { AppointedIn: null, Holder: var holder } => holder.Name,
            { Holder: var appointee } => $"+{(ComesAgain(appointee) ? appointee.Name : "")}+{appointee.Friend?.Name}",
        };

    private bool ComesAgain(HallPerson person) =>
        Game.Chapters.Skip(Index).Any(chapter => chapter.Cards.Contains(person) || chapter.Deals.Any(deal => deal.Brings == person));
}
