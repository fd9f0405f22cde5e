namespace Apparat.Sentences;

/// <summary>The rows on how long each body's seats are held, and on what protects the holder of an office.</summary>
/// <remarks>
/// In a plain text, of which the parser has understood every sentence on choosing, these rows are sure, and they include sizes and votes.
/// In any other, they are guesses from the sentences that name a term outright.
/// </remarks>
internal sealed class TenureRows
{
    private readonly ResolvedText _text;
    private readonly Func<NamedBody, string?> _idOf;
    private readonly Func<LinkSentence, Excerpt> _cite;
    private readonly List<Row> _onOffices = [];
    private readonly List<UnusedWords> _unused = [];
    private readonly Dictionary<string, TenureReader> _readers = [];
    private readonly SizeReader _sizes;

    /// <param name="text">The sentences on choosing, and those on terms.</param>
    /// <param name="isFullyParsed">Whether the parser has understood all of the first.</param>
    /// <param name="idOf">Gives the id of a body or an office; null if the rulebook has no place for it.</param>
    /// <param name="impliedAt">Gives the id of the further body that a sentence is about, if any.</param>
    /// <param name="cite">Gives the citation of a sentence.</param>
    public TenureRows(
        ResolvedText text,
        bool isFullyParsed,
        Func<NamedBody, string?> idOf,
        Func<LinkSentence, string?> impliedAt,
        Func<LinkSentence, Excerpt> cite
    )
    {
        (_text, IsFullyParsed, _idOf, _cite, _sizes) = (text, isFullyParsed, idOf, cite, new(text));
        var (owners, guesses) = (new FigureOwners(text), new List<TenureFigure>());
        foreach (var sentence in text.Sentences)
        {
            var finder = new TenureFinder(sentence, text, OwnersOf, idOf);
            var found = finder.Find();
            Figures.AddRange(found.Where(figure => isFullyParsed || IsSaidOutright(figure)));
            if (!isFullyParsed)
                continue;
            _onOffices.AddRange(new OfficeReader(sentence, text, owners, idOf, finder.Used).Rows().Select(row => Sure(row, sentence)));
            _unused.Add(new(sentence, finder.Used, found, finder.IsOnSeats));
            guesses.AddRange(finder.IsOnSeats ? finder.Guess() : []);

            IEnumerable<string> OwnersOf(Token word, bool mayBePerson) =>
                owners.Named(sentence, word) is [_, ..] named ? named.Select(idOf).OfType<string>()
                : impliedAt(sentence) is { } further ? [further]
                : isFullyParsed && idOf(owners.Meant(sentence, mayBePerson)) is { } meant ? [meant]
                : [];
        }

        Figures.AddRange(
            guesses.FindAll(guess =>
                !Figures.Exists(one => one.Body == guess.Body && (one.Kind == guess.Kind || one.Kind == TenureKind.Life))
            )
        );
        foreach (var own in Figures.GroupBy(figure => figure.Body))
        {
            var body = Bodies.FirstOrDefault(one => idOf(one) == own.Key);
            _readers[own.Key] = new(own.Key, [.. own], body?.IsPerson == true, body is null ? null : _sizes.Of(body)?.Most, cite);
        }
    }

    public bool IsFullyParsed { get; }

    public List<TenureFigure> Figures { get; } = [];

    private IEnumerable<NamedBody> Bodies => _text.Bodies.Union([_text.Board]);

    public IEnumerable<Row> Rows()
    {
        var tenures = _readers.Values.SelectMany(reader => reader.Rows());
        return IsFullyParsed
            ?
            [
                .. tenures,
                .. _onOffices
                    .OrderByDescending(row => row is OwnSeatRow { Seat: not HolderSeat.Any })
                    .DistinctBy(row => (row.Key, row is RuleRow)),
                .. Sizes(),
            ]
            : tenures.Select(row => row with { Certainty = Certainty.PleaseCheck });
    }

    /// <summary>The sentences with a figure or a power that went into none of some rows. It may change any term.</summary>
    public ImmutableArray<Excerpt> SentencesLeftBy(List<Row> rows) =>
        [.. _unused.Where(words => words.MayMatter(rows, _cite(words.Sentence))).Select(words => _cite(words.Sentence))];

    /// <summary>A row of seats with all that each chooser fills over a term, and with their terms where these differ.</summary>
    public SeatRow WithTerms(SeatRow seats)
    {
        if (!IsFullyParsed || !_readers.TryGetValue(seats.Body, out var reader))
            return seats;
        var terms = reader.TermsByChooser;
        return seats with { Groups = [.. seats.Groups.Select(OverATerm).Select(WithTerm)] };

        SeatGroup OverATerm(SeatGroup group) =>
            group.Amount == SeatCountQualifier.Exactly && reader.SeatsOverATerm(group.By.Id, group.Seats) is { } all
                ? group with
                {
                    Seats = all,
                }
                : group;

        SeatGroup WithTerm(SeatGroup group) => terms.TryGetValue(group.By.Id, out var months) ? group with { Months = months } : group;
    }

    private static bool IsSaidOutright(TenureFigure figure) =>
        figure is { Kind: TenureKind.Term or TenureKind.MostTerms } or { Kind: TenureKind.Interval, Turn.IsShare: true };

    private Row Sure(Row row, LinkSentence sentence) => row with { Sources = [_cite(sentence)], Certainty = Certainty.Sure };

    private IEnumerable<Row> Sizes()
    {
        var holders = _onOffices.OfType<OwnSeatRow>().DistinctBy(row => row.Body).Count();
        foreach (var body in Bodies.Where(HasSeats))
        {
            if (
                _idOf(body) is { } id
                && (_sizes.Of(body) ?? _sizes.OfChosen(body, sentence => RoundsIn(sentence, id), holders)) is { } size
            )
                yield return Sure(size.ToRow(id), size.Sentence);
        }

        if (_sizes.OfMembers is { } members)
            yield return Sure(members.ToRow(BodyIds.Members), members.Sentence);
    }

    private bool HasSeats(NamedBody body) => (body.IsChosen || body == _text.Board) && body is { IsPerson: false, IsElectorate: false };

    // Three for "appoints two directors each year for three years"; null if the sentence gives no such round.
    private int? RoundsIn(LinkSentence sentence, string body) =>
        _readers.GetValueOrDefault(body)?.Turn is { IsTurnChosen: true } turn && turn.Sentence == sentence
            ? Figures.Find(figure => figure.Kind == TenureKind.Term && figure.Body == body)!.Value / turn.Value
            : null;
}
