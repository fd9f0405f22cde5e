namespace Apparat.Rulebooks.Chains;

/// <summary>Turns a link that a person adds or deletes into the rows that say so.</summary>
internal sealed class LinkEditor
{
    private const int LongestName = 120;

    private readonly Rulebook _book;
    private readonly TypedLink _link;
    private readonly SeatChooser _from;
    private readonly SeatChooser _to;

    /// <exception cref="ByLawException">A name is empty or too long.</exception>
    public LinkEditor(Rulebook book, TypedLink link)
    {
        (_book, _link) = (book, link);
        (_from, _to) = (BodyCalled(link.From), BodyCalled(link.To));
    }

    private SeatRow Seats => _book.SeatsOf(_to.Id) ?? new(_to.Id, []);

    /// <param name="cited">Its sentences; none to keep those of the rows that it replaces.</param>
    /// <exception cref="ByLawException">The body cannot be held in that way.</exception>
    public IEnumerable<Row> Add(ImmutableArray<Excerpt> cited)
    {
        IEnumerable<Row> rows = _link.Kind switch
        {
            LinkKind.Chooses => [Filled(), .. AsChosen()],
            LinkKind.Admits when _to.Id == BodyIds.Board => throw new ByLawException(
                $"Only ordinary members are admitted and expelled. Say who chooses or replaces \"{_link.To}\"."
            ),
            LinkKind.Admits =>
            [
                .. Given(RuleIds.Admit, alone: true),
                .. Given(RuleIds.Expel),
                new DecidersRow(RuleIds.On(RuleIds.Appeal, _to.Id), []),
                .. AsElectorate(),
            ],
            _ when _book.IsElectorate(_to.Id) => throw new ByLawException(
                $"\"{_link.To}\" are the ordinary members, who hold no seats. Say who admits and expels them."
            ),
            LinkKind.Nominates => Given(RuleIds.Nominate, alone: true),
            LinkKind.Vets => Given(RuleIds.Vet),
            _ => [.. Given(RuleIds.Remove), .. Given(RuleIds.Vacancy)],
        };

        return
        [
            .. new[] { _from, _to }.Where(body => !BodyIds.IsMain(body.Id)).Select(body => new NameRow(body.Id, body.Name)),
            .. rows.Select(row => row with { Sources = [.. cited.Union(row.Sources)] }),
        ];
    }

    /// <exception cref="ByLawException">There is no such link.</exception>
    public IEnumerable<Row> Delete()
    {
        var link =
            new ChosenBody(_to.Id, _book).Links.FirstOrDefault(one => (one.From, one.Kind) == (_from.Id, _link.Kind))
            ?? throw new ByLawException($"There is no link \"{_link}\" to delete. Name one that the chain shows.");
        if (link.Kind == LinkKind.Chooses)
            return [Seats with { Groups = [.. Seats.Groups.Select(Emptied)] }, .. EndOfFirstPeriod()];

        // The power stays, but no longer decides the seats by itself.
        var powers = link.Rows.OfType<PowerRow>().Where(power => power.Id != RuleIds.On(RuleIds.Appeal, _to.Id)).ToList();
        return link.Kind == LinkKind.Nominates
                ? [new DecidersRow(powers[0].Id, [_from, _book.ChooserOf(BodyIds.Members)]) { Sources = link.Sources }]
            : powers is [] ? [new DecidersRow(link.Rows[0].Id, [])]
            : powers.Select(power => new FreeRow(_from.Id, power.Way, IsFree: false) { Sources = power.Sources });

        SeatGroup Emptied(SeatGroup group) => group.By.Id == _from.Id ? new(SeatChooser.Unknown, group.Amount, group.Seats) : group;
    }

    private SeatRow Filled()
    {
        var same = Seats.Groups.FirstOrDefault(group => group.By.Id == _from.Id);
        var others = Seats.Groups.RemoveAll(group => group.By.Id == _from.Id || group.By == SeatChooser.Unknown);
        var own = new SeatGroup(_from, _link.Seats is null ? SeatCountQualifier.Rest : SeatCountQualifier.Exactly, _link.Seats ?? 0)
        {
            Consent = same?.Consent,
        };

        // Without a number, a new chooser takes the seats that nobody fills, or else all.
        var open = Seats.Groups.FirstOrDefault(group => group.By == SeatChooser.Unknown);
        ImmutableArray<SeatGroup> groups =
            _link.Seats is not null ? [own, .. others, .. open is { IsCounted: false } || others.IsEmpty ? Unfilled : []]
            : open is not null && same is null ? [open with { By = _from }, .. others]
            : same is { IsCounted: false } && open is null ? [same, .. others.Where(group => group.Amount != SeatCountQualifier.Some)]
            : [own];
        return new(_to.Id, groups) { Sources = Seats.Sources };
    }

    private static SeatGroup[] Unfilled => [new(SeatChooser.Unknown, SeatCountQualifier.Rest)];

    // A body that gets a chooser is no longer the end of a chain.
    private IEnumerable<Row> AsChosen()
    {
        if (_book.Find<OutsideRow>(_to.Id) is { IsOutside: true })
            yield return new OutsideRow(_to.Id, IsOutside: false);
        if (_book.Find<ElectorateRow>(_to.Id) is { IsElectorate: true })
            yield return new ElectorateRow(_to.Id, IsElectorate: false);
        foreach (var row in EndOfFirstPeriod())
            yield return row;
    }

    private Row[] AsElectorate() => _book.IsElectorate(_to.Id) ? [] : [new ElectorateRow(_to.Id, IsElectorate: true)];

    private Row[] EndOfFirstPeriod() => _book.Find<FirstPeriodRow>(_to.Id) is null ? [] : [new HandoverRow(_to.Id, HasHappened: true)];

    private Row[] Given(string decision, bool alone = false)
    {
        var id = RuleIds.On(decision, _to.Id);
        var kept = _book
            .Powers(id)
            .Where(power => power.Key.Body == _from.Id || (!alone && power.Certainty != Certainty.PleaseCheck))
            .ToList();
        var holders = kept.Select(power => _book.ChooserOf(power.Key.Body)).Prepend(_from).DistinctBy(body => body.Id);
        return
        [
            new DecidersRow(id, [.. holders]) { Sources = [.. kept.SelectMany(power => power.Sources).Distinct()] },
            new FreeRow(_from.Id, id, IsFree: true),
        ];
    }

    private SeatChooser BodyCalled(string typed)
    {
        var name = typed.StartsWith("the ", StringComparison.OrdinalIgnoreCase) ? typed["the ".Length..] : typed;
        if (name.Length > LongestName || !name.Any(char.IsLetterOrDigit))
            throw new ByLawException($"The name of a body needs a letter, and may have up to {LongestName} characters.");
        var words = new LinkWording(_book);
        var ids = _book.Bodies.Select(body => body.Id).Union([BodyIds.Board, BodyIds.Members]).ToList();
        var known =
            ids.Find(id => id == typed)
            ?? ids.Find(id => new[] { typed, name }.Contains(words.Name(id), StringComparer.OrdinalIgnoreCase))
            ?? ids.Find(id => id == BodyIds.For(name));
        return known is null ? new(BodyIds.Committee, name) { Id = BodyIds.NewFor(name, ids.Contains) } : _book.ChooserOf(known);
    }
}
