using Apparat.ByLaws.Words;
using Apparat.Reviewing.Asking;

namespace Apparat.ByLaws.Links;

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
            _readers[own.Key] = new(own.Key, [.. own], body?.IsPerson == true, body is null ? null : StatedSize(body)?.Most, cite);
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

    /// <summary>A row of seats with the term of each chooser's, where these differ.</summary>
    public SeatRow WithTerms(SeatRow seats) =>
        IsFullyParsed && _readers.GetValueOrDefault(seats.Body)?.TermsByChooser is { Count: > 0 } terms
            ? seats with
            {
                Groups =
                [
                    .. seats.Groups.Select(group =>
                        terms.TryGetValue(group.By.Id, out var months) ? group with { Months = months } : group
                    ),
                ],
            }
            : seats;

    private static bool IsSaidOutright(TenureFigure figure) =>
        figure is { Kind: TenureKind.Term or TenureKind.MostTerms } or { Kind: TenureKind.Interval, Turn.IsShare: true };

    private Row Sure(Row row, LinkSentence sentence) => row with { Sources = [_cite(sentence)], Certainty = Certainty.Sure };

    private IEnumerable<Row> Sizes()
    {
        foreach (
            var body in Bodies.Where(body => (body.IsChosen || body == _text.Board) && body is { IsPerson: false, IsElectorate: false })
        )
        {
            if ((StatedSize(body) ?? CountedSize(body)) is { } size)
                yield return size;
        }

        if (_sizes.OfMembers is var (members, sentence))
            yield return Sure(new SizeRow(BodyIds.Members, members, members), sentence);
    }

    private SizeRow? StatedSize(NamedBody body) =>
        _idOf(body) is not { } id ? null
        : (_sizes.OfList(body) ?? _sizes.Of(body) ?? _sizes.OfSitters(body) ?? _sizes.OfStated(body)) is var (size, sentence)
            ? (SizeRow)Sure(new SizeRow(id, size.Least, size.Seats), sentence)
        : Figures.Find(figure => figure.Kind == TenureKind.Seats && figure.Body == id) is { } jotted
            ? (SizeRow)Sure(new SizeRow(id, jotted.Value, jotted.Value), jotted.Sentence)
        : null;

    // "The Chair appoints nine directors", and nobody else appoints any. "Three directors each year for three years" are nine too.
    private Row? CountedSize(NamedBody body)
    {
        var choices = _text.Choices.FindAll(choice => choice.Of == body && !choice.IsRefill);
        if (
            _idOf(body) is not { } id
            || choices.DistinctBy(choice => choice.By).Count() != 1
            || choices.Exists(choice => choice.IsByEachOfMany || choice.Statement.IsOptional)
        )
            return null;
        var counts =
            from sentence in _text.Sentences
            from mention in sentence.Mentions
            where mention is { Share: { Amount: SeatCountQualifier.Exactly, Seats: > 1 }, IsPartOf: false } && mention.Body == body
            where choices.Exists(choice => choice.Patient == mention) || (mention.IsDefinite && !mention.Has("other", "remaining"))
            select (Mention: mention, Sentence: sentence);
        if (counts.FirstOrDefault() is not ({ } counted, var source) || counted.Has("additional", "further", "more", "new"))
            return null;

        var (seats, reader) = (counted.Share!.Seats, _readers.GetValueOrDefault(id));
        if (reader?.Turn is { IsTurnChosen: true } turn && turn.Sentence == source)
            seats *= Figures.Find(figure => figure.Kind == TenureKind.Term && figure.Body == id)!.Value / turn.Value;
        else if (counted.Has("other", "remaining"))
            seats += _onOffices.OfType<OwnSeatRow>().DistinctBy(row => row.Body).Count();
        return Sure(new SizeRow(id, seats, seats), source);
    }
}
