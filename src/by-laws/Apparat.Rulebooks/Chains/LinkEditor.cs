namespace Apparat.Rulebooks;

/// <summary>Turns a link that a person adds or deletes into the rows that say so.</summary>
internal sealed class LinkEditor
{
    private const int LongestName = 120;

    private readonly Rulebook _book;
    private readonly TypedLink _link;

    /// <exception cref="ByLawException">A name cannot be that of a body.</exception>
    public LinkEditor(Rulebook book, TypedLink link)
    {
        (_book, _link) = (book, link);
        (From, To) = (BodyCalled(link.From), BodyCalled(link.To));
    }

    public SeatChooser From { get; }

    public SeatChooser To { get; }

    private SeatRow Seats => _book.Find<SeatRow>(To.Id) ?? _book.SeatsOf(To.Id) ?? new(To.Id, []);

    private FirstPeriodRow? FirstPeriod => _book.Find<FirstPeriodRow>(To.Id);

    private bool IsOfFirstPeriod => FirstPeriod?.Seats.Choosers.FirstOrDefault()?.Id == From.Id;

    /// <param name="cited">Its sentences, beside those of the rows that it changes.</param>
    /// <exception cref="ByLawException">The body cannot be held in that way.</exception>
    public IEnumerable<Row> Add(ImmutableArray<Excerpt> cited)
    {
        var rows = _link.Kind switch
        {
            LinkKind.Chooses => Choosing(),
            LinkKind.Admits => Admitting(),
            _ when _book.IsElectorate(To.Id) => throw new ByLawException(
                $"\"{_link.To}\" are the ordinary members, who hold no seats. Say who admits and expels them."
            ),
            LinkKind.Nominates => Given(RuleIds.Nominate, alone: true),
            LinkKind.Vets => Given(RuleIds.Vet),
            _ => [.. Given(RuleIds.Remove), .. Given(RuleIds.Vacancy)],
        };
        return
        [
            .. new[] { From, To }.Where(body => !BodyIds.IsMain(body.Id)).Select(body => new NameRow(body.Id, body.Name)),
            .. rows.Select(row => row with { Sources = [.. cited.Union(row.Sources)] }),
        ];
    }

    /// <exception cref="ByLawException">There is no such link.</exception>
    public IEnumerable<Row> Delete()
    {
        var link = new ChosenBody(To.Id, _book).Links.FirstOrDefault(one => (one.From, one.Kind) == (From.Id, _link.Kind))
            ?? throw new ByLawException($"There is no link \"{_link}\" to delete. Name one that the chain shows.");
        if (link.Kind == LinkKind.Chooses)
            return IsOfFirstPeriod ? [new HandoverRow(To.Id, HasHappened: true)] : [SeatedAs(Seats.Groups.Without(From))];
        return link.Rows.OfType<PowerRow>().Select(Withdrawn);
    }

    // A power that was read stays, but no longer decides the seats by itself. One without a clause was added by mistake.
    private Row Withdrawn(PowerRow power)
    {
        var others = _book.Powers(power.Id).Where(other => other.Key != power.Key).Select(other => _book.ChooserOf(other.Key.Body));
        if (power.Sources.IsEmpty)
            return new DecidersRow(power.Id, [.. others]);
        return _link.Kind == LinkKind.Nominates || power.Id == RuleIds.On(RuleIds.Appeal, To.Id)
            ? new DecidersRow(power.Id, [From, _book.ChooserOf(BodyIds.Members)]) { Sources = power.Sources }
            : new FreeRow(From.Id, power.Way, IsFree: false) { Sources = power.Sources };
    }

    private IEnumerable<Row> Choosing()
    {
        if (FirstPeriod is not null)
            yield return new HandoverRow(To.Id, HasHappened: !IsOfFirstPeriod);
        if (IsOfFirstPeriod)
            yield break;
        if (_book.Find<SizeRow>(To.Id) is { Certainty: not Certainty.PleaseCheck, Most: var most } size && _link.Seats > most)
            throw new ByLawException(
                $"\"{To.Name}\" has at most {most} seats. Give a smaller number, or first confirm \"{size.Key}={_link.Seats}\"."
            );
        var groups = _link.Amount is { } amount
            ? Seats.Groups.WithShare(new(From, amount, _link.Seats ?? 0))
            : Seats.Groups.WithChooser(From);
        yield return SeatedAs(groups);

        // A body that gets a chooser is no longer the end of a chain.
        if (_book.Find<OutsideRow>(To.Id) is { IsOutside: true })
            yield return new OutsideRow(To.Id, IsOutside: false);
        if (_book.Find<ElectorateRow>(To.Id) is { IsElectorate: true })
            yield return new ElectorateRow(To.Id, IsElectorate: false);
        if (_book.Find<TermRow>(To.Id) is { IsForLife: true } && To.Id != BodyIds.Board)
            yield return new TermRow(To.Id, null);
    }

    // The sentence of a chooser who has lost their seats is overruled.
    private SeatRow SeatedAs(ImmutableArray<SeatGroup> groups)
    {
        var staying = Seats.Groups.Where(old => old.By.IsBody && groups.Any(group => group.By.Id == old.By.Id));
        return new(To.Id, groups)
        {
            Sources = [.. staying.SelectMany(group => group.Source is { } own ? [own] : Seats.Sources).Distinct()],
        };
    }

    private IEnumerable<Row> Admitting()
    {
        if (To.Id == BodyIds.Board)
            throw new ByLawException($"Only ordinary members are admitted and expelled. Say who chooses or replaces \"{_link.To}\".");
        Row[] powers =
        [
            .. Given(RuleIds.Admit, alone: true),
            .. Given(RuleIds.Expel),
            new DecidersRow(RuleIds.On(RuleIds.Appeal, To.Id), []),
        ];
        return _book.IsElectorate(To.Id) ? powers : [.. powers, new ElectorateRow(To.Id, IsElectorate: true)];
    }

    private Row[] Given(string decision, bool alone = false)
    {
        var id = RuleIds.On(decision, To.Id);
        var kept = _book
            .Powers(id)
            .Where(power => power.Key.Body == From.Id || (!alone && power.Certainty != Certainty.PleaseCheck))
            .ToList();
        var holders = kept.Select(power => _book.ChooserOf(power.Key.Body)).Prepend(From).DistinctBy(body => body.Id);
        return
        [
            new DecidersRow(id, [.. holders]) { Sources = [.. kept.SelectMany(power => power.Sources).Distinct()] },
            new FreeRow(From.Id, id, IsFree: true),
        ];
    }

    private SeatChooser BodyCalled(string typed)
    {
        var name = typed.StartsWith("the ", StringComparison.OrdinalIgnoreCase) ? typed["the ".Length..] : typed;
        if (name.Length > LongestName || !name.Any(char.IsLetterOrDigit))
            throw new ByLawException($"The name of a body needs a letter, and may have up to {LongestName} characters.");
        if (BodyIds.For(name) is BodyIds.Automatic or "unknown" or "nobody" or RowWording.None)
            throw new ByLawException($"\"{name}\" cannot be the name of a body. Give its full name, or delete the link.");
        var words = new LinkWording(_book);
        var ids = _book.Bodies.Select(body => body.Id).Union([BodyIds.Board, BodyIds.Members, BodyIds.Chair]).ToList();
        var isShortForBoard = words.Name(BodyIds.Board).EndsWith($" {name}", StringComparison.OrdinalIgnoreCase);
        var known = ids.Find(id => id == typed)
            ?? ids.Find(id => new[] { typed, name }.Contains(words.Name(id), StringComparer.OrdinalIgnoreCase))
            ?? ids.Find(id => id == BodyIds.For(name) || (id == BodyIds.Members && id == BodyIds.For(Inflection.Plural(name))))
            ?? (isShortForBoard ? BodyIds.Board : null);
        return known is null ? new(BodyIds.Committee, name) { Id = BodyIds.NewFor(name, ids.Contains) } : _book.ChooserOf(known);
    }
}
