namespace Apparat.Rulebooks;

/// <summary>Finds the office on a chain that protects its holder most, and counts its years.</summary>
internal sealed class YearCounter(Organisation rules)
{
    private readonly Tiers _tiers = new(rules);
    private readonly Chain _chain = rules.Chain.Likely;

    private Rulebook Book => _chain.Book;

    /// <summary>The count; null while it is open who chooses whom.</summary>
    /// <remarks>Its arrows come with it if a review should open with it: where the holder has half of what it takes, or can block something.</remarks>
    public (YearCount Years, List<Link>? Opening)? Count()
    {
        if (_chain.Graph.IsTooLarge)
            return null;
        var best = _chain
            .Graph.Bodies.Where(MayHold)
            .Select(body => CountFor(body.Id))
            .OfType<OfficeCount>()
            .MaxBy(count => (count.Stake != Stake.Nothing, (double)count.Ceiling / count.Seats, IsStart(count.Holder)));
        if (best is null)
            return WithoutHolder() is { } board ? (board, null) : null;

        var figures = new YearFigures(_tiers, best.Replay, best);
        var wording = new YearWording(best, figures, isGuessed: IsGuessed(best));
        if (!wording.IsWorthOpening)
            return (wording.Tell(), null);
        var links = LinksOf(best).ToList();
        var cut = links.Find(link => link.From == best.Holder && link.Group?.Verb != SeatGroup.VerbOfSitters) is { } first
            ? new TestedChange(Cuts.Of(first), rules)
            : null;
        return (wording.Tell() with { Cut = cut }, links);
    }

    // A likely circle is worth telling. That the members are likely in charge would be an all-clear on a guess.
    private YearCount? WithoutHolder() =>
        rules.Chain.Ends != ChainEnd.Unknown ? new BoardWithoutHolder(_tiers, _chain).Tell(isGuessed: false)
        : _chain.Ends == ChainEnd.Circle ? new BoardWithoutHolder(_tiers, _chain).Tell(isGuessed: true)
        : null;

    private bool IsStart(string body) => _chain.Proof?.Start[0] == body;

    private bool MayHold(ChosenBody body) =>
        !body.IsElectorate && (Book.IsPerson(body.Id) || (_chain.Ends == ChainEnd.Appointer && IsStart(body.Id)));

    // A holder whom no election is due to test is protected by the votes that a removal takes.
    private OfficeCount? CountFor(string holder)
    {
        var electors = Book.SeatsOf(holder) is { Groups: [var only] } && only.By.IsBody ? CountIn(only.By.Id, Stake.Election) : null;
        var removers = Book.Powers(RuleIds.On(RuleIds.Remove, holder))
            .Where(power => !power.IsShared)
            .Select(power => CountIn(power.Key.Body, Stake.Removal))
            .FirstOrDefault(count => count is not null);
        return electors is { Term: null } && removers?.VotesToCarry > removers?.Deciders.Body.Majority
            ? removers
            : electors ?? removers ?? CountIn(BodyIds.Board, Stake.Nothing);

        OfficeCount? CountIn(string body, Stake stake) =>
            body != holder
            && body != BodyIds.Automatic
            && !Book.IsElectorate(body)
            && new OfficeCount(_tiers, holder, body, stake) is { WinsSeats: true } count
                ? count
                : null;
    }

    private bool IsGuessed(OfficeCount count)
    {
        var read = _tiers.Read;
        var bodies = count.Replay.Entered.Select(tier => tier.Id).Concat(count.Stake == Stake.Election ? [count.Holder] : []);
        return bodies.Any(body => read.SeatsOf(body) is not { IsSure: true })
            || (count.Stake == Stake.Nothing && read.SeatsOf(count.Holder)?.Choosers.Any(by => by.Id == count.Deciders.Id) == true)
            || (count.Stake == Stake.Removal && !read.Powers(count.Decision).Any(power => power.IsSure))
            || (rules.Chain.Ends == ChainEnd.Unknown && read.Rows.Any(row => row is UnreadRow or FreeRow { IsSure: false }));
    }

    private IEnumerable<Link> LinksOf(OfficeCount count) =>
        count
            .Replay.Blocks.SelectMany(block => block.WonBy?.Links ?? [])
            .Concat(_chain.Graph[count.Holder].Links.Where(link => link.Kind == LinkKind.Chooses && link.From == count.Deciders.Id));
}
