namespace Apparat.Rulebooks;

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
    public HeldBodies? Proof { get; }

    /// <summary>The row that keeps an otherwise complete chain open, if any.</summary>
    public Row? Doubted { get; }

    /// <summary>The chain if every guess is right, and nothing unread matters.</summary>
    public Chain Likely => field ??= Ends == ChainEnd.Unknown && !Graph.IsTooLarge ? new(WithGuessesTaken()) : this;

    public bool IsWarning => Ends == ChainEnd.Circle || (Ends == ChainEnd.Appointer && Graph[Proof!.Start[0]].SitsForLife);

    /// <summary>How each body of the chain is held, the governing one first.</summary>
    public List<BodyHold> Holdings =>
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

    private Rulebook WithGuessesTaken()
    {
        var guesses = Book
            .Rows.OfType<UnreadRow>()
            .SelectMany(unread => unread.Guesses)
            .Where(guess => !Book.Rows.Any(row => row.IsGiven && row.Id == guess.Id))
            .ToList();
        var kept = Book.Rows.Where(row => row is not UnreadRow && !guesses.Exists(guess => guess.Id == row.Id));
        var elections = Book.Bodies.Where(body => Book.StatedSeatsOf(body.Id) is null).Select(body => Book.SeatsOf(body.Id)).OfType<Row>();
        return Book with { Rows = [.. kept.Concat(guesses).Concat(elections).Select(Taken)] };

        static Row Taken(Row row)
        {
            if (row is FirstPeriodRow first)
                return first with { Seats = (SeatRow)Taken(first.Seats) };
            var isOnChain = row is SeatRow or FreeRow or SizeRow or PowerRow { Id: RuleIds.Appeal };
            return isOnChain && row.Certainty == Certainty.PleaseCheck ? row with { Certainty = Certainty.Sure } : row;
        }
    }

    private HeldBodies Surely(string[] start) => Graph.ReachOf(start, mustBeSure: true);

    private HeldBodies Possibly(string[] start) => Graph.ReachOf([.. start, SeatChooser.Unknown.Id], mustBeSure: false);

    private HeldBodies? ToMissingLink() => Possibly([]) is { HoldsBoard: true } reach ? reach : null;

    // A chain that returns is a circle, even if people on it sit for life.
    private HeldBodies? ToAppointer(Func<string[], HeldBodies> reachOf) =>
        Graph
            .Bodies.Where(body => body.IsFinal || body.SitsForLife)
            .Select(body => reachOf([body.Id]))
            .FirstOrDefault(reach => reach is { HoldsBoard: true, HoldsItself: false });

    // A circle is told from the one person on it, unless the governing body simply elects itself.
    private HeldBodies? ToCircle(Func<string[], HeldBodies> reachOf) =>
        Graph
            .Bodies.Where(body => !body.IsElectorate)
            .Select(body => reachOf([body.Id]))
            .Where(reach => reach is { HoldsBoard: true, HoldsItself: true })
            .OrderBy(reach => reach.LineTo(reach.Start[0]) is not [{ To: BodyIds.Board, Kind: LinkKind.Chooses }])
            .ThenBy(reach => !Book.IsOnePerson(reach.Start[0]))
            .ThenBy(reach => reach.LineTo(reach.Start[0])[^1].From != BodyIds.Board || !Book.IsOnePerson(reach.Start[0]))
            .FirstOrDefault();

    private HeldBodies? ToMembers(Func<string[], HeldBodies> reachOf) =>
        Graph.Bodies.Where(body => body.IsElectorate).Select(body => reachOf([body.Id])).FirstOrDefault(reach => reach.HoldsBoard);

    private UnreadRow? Unread() => Graph.Bodies.Select(body => Book.Find<UnreadRow>(body.Id)).FirstOrDefault(row => row is not null);
}
