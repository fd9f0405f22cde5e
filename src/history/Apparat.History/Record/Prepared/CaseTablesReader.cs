namespace Apparat.History;

/// <summary>Reads what <see cref="CaseTablesWriter"/> packed.</summary>
internal sealed class CaseTablesReader(PackReader pack)
{
    private readonly List<Grounds> _grounds = [];

    public CaseTables Tables() =>
        new(pack.Text(), pack.Days(), pack.OptionalText(), pack.Each(Source), Record(), Textbook(), pack.Each(Alias), pack.Each(Alias));

    private (string Alias, string Name) Alias() => (pack.Text(), pack.Text());

    private Source Source() =>
        new(pack.Text(), pack.Text(), Pairs().ToImmutableDictionary(StringComparer.OrdinalIgnoreCase))
        {
            Tex = Pairs().ToImmutableDictionary(StringComparer.OrdinalIgnoreCase),
            Surnames = Texts(),
        };

    private Dictionary<string, string> Pairs() => new(pack.Each(() => KeyValuePair.Create(pack.Text(), pack.Text())));

    private ImmutableArray<string> Texts() => pack.Each(pack.Text);

    private DatedRecord Record() =>
        new()
        {
            People = Texts(),
            Others = Texts(),
            ActNames = Texts(),
            CountNames = Texts(),
            VoteNames = Texts(),
            EventNames = Texts(),
            Offices = pack.Each(Office),
            Holdings = pack.Each(Holding),
            Lives = pack.Each(Life),
            Acts = pack.Each(Act),
            Counts = pack.Each(Count),
            Votes = pack.Each(Vote),
            Events = pack.Each(Event),
        };

    private OfficeEntry Office() => new(pack.Text(), pack.Flag(), pack.OptionalDay(), pack.OptionalDays(), Subjects(), Grounds());

    private ImmutableArray<SubjectId> Subjects() => pack.Each(() => new SubjectId(pack.Number()));

    private Holding Holding() =>
        new(new(pack.Number()), new(pack.Number()), pack.Day(), pack.OptionalDay(), Grounds()) { SeenUntil = pack.Day() };

    private Life Life() => new(new(pack.Number()), pack.OptionalDay(), pack.OptionalDay(), Grounds());

    private ActEntry Act() =>
        new(
            pack.Text(),
            new(pack.Number()),
            Subjects(),
            pack.OptionalNumber() is { } place ? new(place) : null,
            Subjects(),
            pack.Days(),
            (Happened)pack.Number(),
            Grounds()
        );

    private CountEntry Count() => new(new(pack.Number()), pack.Fraction(), pack.Days(), Grounds());

    private VoteEntry Vote() =>
        new(new(pack.Number()), pack.Day(), pack.Text(), pack.OptionalNumber(), pack.OptionalNumber(), pack.OptionalNumber(), Grounds());

    private EventEntry Event() => new(new(pack.Number()), pack.Days(), Grounds());

    private EssayReferenceFacts Textbook() =>
        new(pack.Each(NamedFact), pack.Each(NamedFact), pack.Each(Side), pack.Each(Wordings), pack.Each(Cause), Pairs())
        {
            Topics = pack.Each(Topic),
            Lesson = pack.Each(Lesson),
        };

    private NamedFact NamedFact() => new(pack.Text(), Fact());

    private DisputeSide Side() => new(pack.Text(), pack.Text(), pack.Text(), Fact());

    private FactWordings Wordings() => new(pack.Text(), pack.OptionalDays(), pack.Texts(), pack.Texts());

    private StandardExplanation Cause() =>
        new(
            pack.Text(),
            pack.Text(),
            pack.Texts(),
            pack.Flag() ? Fact() : null,
            pack.Text(),
            pack.Text(),
            pack.Text(),
            pack.Texts(),
            pack.Text()
        );

    private TopicRow Topic() =>
        new(pack.Text(), (TopicKind)pack.Number(), pack.Text(), pack.Texts(), pack.Text(), pack.Texts(), Span()) { Myth = pack.Texts() };

    private LessonRow Lesson() => new((LessonPart)pack.Number(), pack.Text(), pack.Text(), pack.Text(), pack.Text(), pack.Text());

    private RecordedFact Fact() => new(pack.OptionalDays(), pack.Text(), Grounds());

    private Grounds Grounds()
    {
        var number = pack.Number();
        if (number == _grounds.Count)
            _grounds.Add(
                new(pack.Text(), Texts(), (Confidence)pack.Number(), Span())
                {
                    IsChecked = pack.Flag(),
                    Id = pack.Text(),
                    Dates = pack.Flag() ? new(pack.Days(), pack.OptionalDays()) : null,
                }
            );
        return _grounds[number];
    }

    private SourceSpan Span() => new(pack.Text(), pack.Number(), pack.Number(), pack.Number());
}
