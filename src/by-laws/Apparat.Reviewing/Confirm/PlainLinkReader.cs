namespace Apparat.Reviewing;

/// <summary>A link that a person states or denies, with what their words say of its ends.</summary>
internal sealed record PlainLink(TypedLink Link, bool IsDenied = false)
{
    public bool IsFromOutside { get; init; }

    public bool IsFromElectorate { get; init; }

    public bool IsForLife { get; init; }
}

/// <summary>Reads a person's own words with the reader of links: a few sentences, or just the name that the chain has asked for.</summary>
internal sealed class PlainLinkReader
{
    private readonly DocumentRules _draft;
    private readonly ResolvedText _text;
    private readonly CancellationToken _cancel;

    public PlainLinkReader(DocumentRules document, string words, CancellationToken cancel)
    {
        // The known names go first, so that "the Council" or "the directors" mean what they do in the document.
        var known = document
            .Page.Rulebook.Bodies.OrderBy(body => body.Id == BodyIds.Board)
            .TakeLast(ChooserGraph.MostBodies)
            .Select(body => $"the {body.Name}");
        int[] starts = [0, .. SentenceSplitter.Starts(words), words.Length];
        var sentences = known.Concat(starts.Zip(starts[1..], (start, end) => words[start..end].Trim().TrimEnd('?'))).ToList();
        (_draft, _cancel, _text) = (
            document,
            cancel,
            LinkReader.Read(
                [.. sentences.Select(sentence => new SourceSentence(sentence, []))],
                Enumerable.Range(0, sentences.Count),
                document.Page.Names.Board,
                cancel
            )
        );
    }

    public IEnumerable<PlainLink> Read() =>
        _text.Sentences.LastOrDefault()?.Phrases is [{ Kind: SentencePartKind.Noun, Mention.Body: { } named }]
            ? DocumentChain.WithoutFix(_draft, _cancel).Question?.AsksFor is { } asked
                ? [From(named, asked)]
                : []
            : [.. Denials(), .. Choices(), .. Powers()];

    private string NameOf(NamedBody body) =>
        body == _text.Board ? BodyIds.Board
        : body == _text.Members ? BodyIds.Members
        : body.Shown;

    private PlainLink From(NamedBody chooser, TypedLink link) =>
        new(link with { From = NameOf(chooser) })
        {
            IsFromElectorate = chooser.IsElectorate,
            IsFromOutside = chooser is { IsElectorate: false, IsChosen: false, HasOutsideName: true },
        };

    private IEnumerable<PlainLink> Choices()
    {
        foreach (var same in _text.Choices.Where(choice => !choice.IsRefill).GroupBy(choice => choice.Of))
        {
            var (all, isShared) = (new TypedLink("", LinkKind.Chooses, NameOf(same.Key)), same.DistinctBy(choice => choice.By).Count() > 1);

            // Several choosers together take the place of those before them.
            if (isShared)
                yield return From(same.First().By, all);
            foreach (var choice in same)
            {
                var share = (choice.IsByEachOfMany ? null : choice.Patient.Share) ?? (isShared ? new(SeatCountQualifier.Some) : null);
                yield return From(choice.By, all with { Amount = share?.Amount, Seats = share?.Seats }) with
                {
                    IsForLife = choice.Statement.Has(Sign.ForLife),
                };
            }
        }
    }

    private IEnumerable<PlainLink> Powers()
    {
        var read = LinkRows.Alone(_text, _draft.Page.Names);
        return from body in read.Bodies.Select(one => one.Id).Append(BodyIds.Members)
            from link in new ChosenBody(body, read).Links.DistinctBy(link => (link.From, link.Kind))
            where link.Kind != LinkKind.Chooses
            select new PlainLink(new(Called(link.From), link.Kind, Called(link.To)))
            {
                IsFromOutside = read.Find<OutsideRow>(link.From) is not null,
            };

        string Called(string id) => BodyIds.IsMain(id) ? id : read.NameOf(id);
    }

    private IEnumerable<PlainLink> Denials()
    {
        var denied =
            from statement in _text.Statements
            where statement is { IsPower: true, IsDenied: true }
            from actor in statement.Actors
            from body in statement.Patients.Bodies().DefaultIfEmpty(statement.Verb is "admit" or "expel" ? _text.Members : _text.Board)
            select new TypedLink(NameOf(actor), KindOf(statement.Act, body), NameOf(body));

        // If the members may nominate, nobody does so alone.
        var ended =
            from link in _text.Sentences.Exists(sentence => sentence.Has(Sign.OpenBallot, isDenied: false))
                ? DocumentChain.WithoutFix(_draft, _cancel).Links
                : []
            where link.Kind == LinkKind.Nominates
            select new TypedLink(link.From, link.Kind, link.To);
        return denied.Concat(ended).Distinct().Select(link => new PlainLink(link, IsDenied: true));
    }

    private static LinkKind KindOf(VerbMeaning act, NamedBody over) =>
        act switch
        {
            VerbMeaning.Choose => LinkKind.Chooses,
            _ when over.IsElectorate => LinkKind.Admits,
            VerbMeaning.Nominate => LinkKind.Nominates,
            VerbMeaning.Approve or VerbMeaning.Bar => LinkKind.Vets,
            _ => LinkKind.Replaces,
        };
}
