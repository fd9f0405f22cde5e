namespace Apparat.Rulebooks.Chains;

/// <summary>Where the chain of choosers ends by the rows of one rulebook.</summary>
/// <remarks>
/// A side holds a body if it has more than half of its seats. The search first counts only what is settled. If that gives neither an
/// appointer nor a circle, it decides every doubt in their favour, so that nothing is cleared which is not known.
/// </remarks>
internal sealed class Chain
{
    public Chain(Rulebook book)
    {
        (Book, Graph) = (book, new(book));
        if (Graph.IsTooLarge)
            return;
        (Ends, Proof) =
            ToAppointer(Surely) is { } appointer ? (ChainEnd.Appointer, appointer)
            : ToCircle(Surely) is { } circle ? (ChainEnd.Circle, circle)
            : (ToMissingLink() ?? ToAppointer(Possibly) ?? ToCircle(Possibly)) is { } open ? (ChainEnd.Unknown, open)
            : ToMembers(Surely) is { } members ? (ChainEnd.Members, members)
            : ToMembers(Possibly) is { } likely ? (ChainEnd.Unknown, likely)
            : (ChainEnd.Shared, null);
        if (Ends is ChainEnd.Members or ChainEnd.Shared)
            Doubted = Unread() ?? (Ends == ChainEnd.Shared ? Board.Grips.SelectMany(ways => ways.Take(1)).FirstOrDefault()?.Doubted : null);
        Ends = Doubted is null ? Ends : ChainEnd.Unknown;
    }

    public Rulebook Book { get; }

    public ChooserGraph Graph { get; }

    public ChosenBody Board => Graph[BodyIds.Board];

    public ChainEnd Ends { get; }

    /// <summary>The side that holds the governing body, or may do so; null if none can.</summary>
    public Reach? Proof { get; }

    /// <summary>The row that keeps an otherwise complete chain open, if any.</summary>
    public Row? Doubted { get; }

    public bool IsWarning => Ends == ChainEnd.Circle || (Ends == ChainEnd.Appointer && Graph[Proof!.Start[0]].SitsForLife);

    /// <summary>How each body of the chain is held, the governing one first.</summary>
    public List<Holding> Holdings =>
        field ??=
            Proof is null ? []
            : Book.IsElectorate(Proof.Start[0]) ? Proof.Behind(BodyIds.Board)
            : Proof.Behind(BodyIds.Board, Proof.Start[0]);

    /// <summary>The ring of a circle, or else the line to the governing body as far as it is known.</summary>
    public List<Link> MainLine =>
        field ??= Proof?.LineTo(Ends == ChainEnd.Circle ? Proof.Start[0] : BodyIds.Board).FindAll(link => !link.IsFromUnknown) ?? [];

    /// <summary>The main line, all else that the side needs, and the other choosers of the governing body.</summary>
    public List<Link> Links =>
        field ??= [
            .. MainLine
                .Concat(Holdings.AsEnumerable().Reverse().SelectMany(holding => holding.Grips).SelectMany(grip => grip.Links))
                .Concat(Graph.IsTooLarge ? [] : Board.Links.Where(link => link.Kind == LinkKind.Chooses))
                .Where(link => !link.IsFromUnknown)
                .DistinctBy(link => (link.From, link.Kind, link.To)),
        ];

    private Reach Surely(string[] start) => Graph.ReachOf(start, mustBeSure: true);

    private Reach Possibly(string[] start) => Graph.ReachOf([.. start, SeatChooser.Unknown.Id], mustBeSure: false);

    private Reach? ToMissingLink() => Possibly([]) is { HoldsBoard: true } reach ? reach : null;

    private Reach? ToAppointer(Func<string[], Reach> reachOf) =>
        Graph.Bodies.Where(body => body.IsFinal).Select(body => reachOf([body.Id])).FirstOrDefault(reach => reach.HoldsBoard);

    // A circle is told from the one person on it, unless the governing body simply elects itself.
    private Reach? ToCircle(Func<string[], Reach> reachOf) =>
        Graph
            .Bodies.Where(body => !body.IsElectorate)
            .Select(body => reachOf([body.Id]))
            .Where(reach => reach is { HoldsBoard: true, HoldsItself: true })
            .OrderBy(reach => reach.LineTo(reach.Start[0]) is not [{ To: BodyIds.Board, Kind: LinkKind.Chooses }])
            .ThenBy(reach => !Book.IsOnePerson(reach.Start[0]))
            .ThenBy(reach => reach.LineTo(reach.Start[0])[^1].From != BodyIds.Board || !Book.IsOnePerson(reach.Start[0]))
            .FirstOrDefault();

    private Reach? ToMembers(Func<string[], Reach> reachOf) =>
        Graph.Bodies.Where(body => body.IsElectorate).Select(body => reachOf([body.Id])).FirstOrDefault(reach => reach.HoldsBoard);

    private UnreadRow? Unread() => Graph.Bodies.Select(body => Book.Find<UnreadRow>(body.Id)).FirstOrDefault(row => row is not null);
}
