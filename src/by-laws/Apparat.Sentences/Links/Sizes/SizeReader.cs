namespace Apparat.Sentences;

/// <summary>How many seats a sentence gives a body.</summary>
internal sealed record StatedSize(int? Least, int Most, LinkSentence Sentence)
{
    /// <summary>Those among them that go to office-holders whom the sentence names.</summary>
    public int Officers { get; init; }

    public static StatedSize? Of(PeopleMeant? count, LinkSentence sentence) =>
        count is { Seats: > 1 } ? new(count.Least, count.Seats, sentence) : null;

    public SizeRow ToRow(string body) => new(body, Least, Most);
}

/// <summary>Finds how many seats a body has, and how many each class of its members has. All other readers ask here.</summary>
internal sealed class SizeReader
{
    private static readonly TokenPattern Sitters = new(
        "size/sitters",
        "Eleven people sit on the Board.",
        "<number> .. ( make up | form|comprise | sit|serve on )"
    );

    private static readonly TokenPattern Jotted = new(
        "size/jotted",
        "Board: 9 seats, 3-year terms.",
        "( : | <open> | [,] whose ) seats=<number> seat|member|people | <open> seats=<number> ,|<close>"
    );

    private readonly Dictionary<NamedBody, StatedSize> _ofBodies = [];
    private readonly Dictionary<string, PeopleMeant> _ofClasses = [];
    private readonly ResolvedText _text;

    // The first size that is found for a body stands, so the plainest wordings come first.
    public SizeReader(ResolvedText text)
    {
        _text = text;
        text.Statements.ForEach(ReadList);
        text.Sentences.ForEach(ReadInPassing);
        text.Sentences.ForEach(ReadSitters);
        text.Statements.ForEach(ReadThereAre);
        text.Sentences.ForEach(ReadJotted);
    }

    /// <summary>The number in "the club has 120 members".</summary>
    public StatedSize? OfMembers =>
        _text.Statements.Find(CountsMembers) is { } stated ? StatedSize.Of(stated.Objects[0].Share, stated.Sentence) : null;

    public StatedSize? Of(NamedBody body) => _ofBodies.GetValueOrDefault(body);

    /// <summary>Seven for "the independent directors", if another sentence says "seven independent directors".</summary>
    public PeopleMeant? OfClass(BodyName name) => _ofClasses.GetValueOrDefault(name.Key);

    /// <summary>The size that any sentence of a document gives one of the further bodies that it names; null if it gives none.</summary>
    /// <param name="tokens">The sentence, which need not have been parsed.</param>
    /// <param name="mentions">Its words for those bodies.</param>
    /// <param name="implied">The body that "it" means there, if any.</param>
    public static SizeRow? OfFurther(Token[] tokens, List<BodyMention> mentions, FurtherBody? implied) =>
        new ListOpenings(tokens)
            .Counted(mentions, implied)
            .Select(one => one.Size is var (least, most, _) && (least ?? most) > 1 ? new SizeRow(one.Body.Id, least, most) : null)
            .FirstOrDefault(size => size is not null);

    /// <summary>Nine, if "the Chair appoints nine directors" and nobody else appoints any. Only a text that was all understood shows that.</summary>
    /// <param name="body">A body for which no sentence states a size.</param>
    /// <param name="roundsIn">Gives how many such choices fill the body: three for "three directors each year for three years".</param>
    /// <param name="holders">How many office-holders sit there besides "the other eight".</param>
    public StatedSize? OfChosen(NamedBody body, Func<LinkSentence, int?> roundsIn, int holders)
    {
        var choices = _text.Choices.FindAll(choice => choice.Of == body && !choice.IsRefill);
        var hasOneChooser = choices.DistinctBy(choice => choice.By).Count() == 1;
        if (!hasOneChooser || choices.Exists(choice => choice.IsByEachOfMany || choice.Statement.IsOptional))
            return null;
        var counts =
            from sentence in _text.Sentences
            from mention in sentence.Mentions
            where IsSeveral(mention) && !mention.IsPartOf && mention.Body == body
            where choices.Exists(choice => choice.Patient == mention) || (mention.IsDefinite && !mention.IsRest)
            select (Mention: mention, Sentence: sentence);
        if (counts.FirstOrDefault() is not ({ } counted, var source) || counted.Has("additional", "further", "more", "new"))
            return null;
        if (counted.IsRest && holders == 0)
            return null;

        var seats = (counted.Share!.Seats * roundsIn(source)) ?? counted.Share.Seats + (counted.IsRest ? holders : 0);
        return new(seats, seats, source);
    }

    private static bool IsSeveral(Mention people) => people.Share is { Amount: SeatCountQualifier.Exactly, Seats: > 1 };

    private static bool AreSeatsOf(Mention seats, Mention whole) => seats.Sense == Sense.Seats || seats.Body == whole.Body;

    private bool CountsMembers(VerbClause statement) =>
        statement
            is {
                Act: VerbMeaning.Has,
                IsAsserted: true,
                Subjects: [{ Body: { IsChosen: false } whole }],
                Objects: [{ SaysMembers: true } all]
            }
        && IsSeveral(all)
        && whole != _text.Board
        && (whole == _text.Members || whole.Head.Is(WordClass.Organisation));

    // "The Board consists of the Chair and six other directors", "has nine directors, who serve a year". Not "has two co-chairs".
    private void ReadList(VerbClause statement)
    {
        if (statement is not { IsAsserted: true, Subjects: [{ Share: null, Body.IsPerson: false } whole], Objects: [var first, ..] })
            return;
        var sentence = statement.Sentence;
        var listsSeats =
            statement.Act == VerbMeaning.Consist
            || (statement.Act is VerbMeaning.Has or VerbMeaning.Is && (AreSeatsOf(first, whole) || first.Body is { IsPerson: true }));
        if (!listsSeats || sentence.Words.Has("quorum", "each"))
            return;
        var tokens = ParsedText.Of(sentence.Text).Tokens;
        var start = Array.FindIndex(tokens, word => word.Start >= first.Start);
        if (start >= 0 && new MemberListCounter(tokens, word => MeantBy(word, sentence)).SumFrom(start) is { Most: > 1 and var most } sum)
            Add(whole.Body, new(sum.Least, most, sentence) { Officers = sum.Officers });
    }

    private static NamedBody? MeantBy(Token noun, LinkSentence sentence) =>
        sentence.Mentions.LastOrDefault(one => one.Start <= noun.Start) is { Name.Head: var head } mention
        && Array.Exists(sentence.Words, word => word.Start == noun.Start && word.Symbol == head)
            ? mention.Body
            : null;

    // "A board of nine", "run by nine trustees", "appoints the 20 secretaries".
    private void ReadInPassing(LinkSentence sentence)
    {
        var actedOn = sentence
            .Statements.Where(statement =>
                statement.Act is not (VerbMeaning.Is or VerbMeaning.Has or VerbMeaning.Consist or VerbMeaning.Govern or VerbMeaning.Form)
            )
            .SelectMany(statement => statement.Mentions)
            .ToHashSet();
        // The parts of one body may be members of another.
        var parts = sentence
            .Statements.Where(one => one.Act == VerbMeaning.Consist)
            .SelectMany(one => one.Objects)
            .Where(part => part.SaysMembers)
            .ToList();
        foreach (var mention in sentence.Mentions)
        {
            if (mention is { Share.Seats: > 0, Name.Modifiers: [_, ..] })
                _ofClasses.TryAdd(mention.Name.Key, mention.Share);
            Add(mention.Body, StatedSize.Of(mention.Size ?? (IsWhole(mention) ? mention.Share : null), sentence));
        }

        foreach (var statement in sentence.Statements)
        {
            if (
                statement
                    is {
                        Act: VerbMeaning.Has or VerbMeaning.Consist or VerbMeaning.Is,
                        Subjects: [var whole],
                        Objects: [var seats],
                        SaysEach: false
                    }
                && !actedOn.Contains(seats)
                && AreSeatsOf(seats, whole)
            )
                Add(whole.Body, StatedSize.Of(seats.Share, sentence));
        }

        bool IsWhole(Mention people) =>
            people.Name?.Key == people.Body?.Name.Key
            && !parts.Contains(people)
            && !sentence.Words.Has("quorum")
            && (!actedOn.Contains(people) || MeansAll(people));

        static bool MeansAll(Mention people) =>
            people is { IsPartOf: false, IsRest: false, Name.IsDefinite: true }
            && (people.IsDefinite || people.Has("all"))
            && !people.Has("last");
    }

    // "Eleven people sit on the Board", if that is all that the sentence counts.
    private void ReadSitters(LinkSentence sentence)
    {
        if (
            sentence.Mentions.ToList() is [{ IsPartOf: false } people, .., { Share: null } whole]
            && IsSeveral(people)
            && !sentence.Words.Has("also", "and", "ex-officio")
            && Sitters.IsIn(ParsedText.Of(sentence.Text).Tokens)
        )
            Add(whole.Body, StatedSize.Of(people.Share, sentence));
    }

    // "There are ten assistants."
    private void ReadThereAre(VerbClause statement)
    {
        if (statement is { Act: VerbMeaning.Is, IsAsserted: true, Subjects: [], Objects: [{ Name.Modifiers: [] } all] } && IsSeveral(all))
            Add(all.Body, StatedSize.Of(all.Share, statement.Sentence));
    }

    // The figure must stand right after the name, or the number of any item in a list would count.
    private void ReadJotted(LinkSentence sentence)
    {
        var tokens = ParsedText.Of(sentence.Text).Tokens;
        foreach (var match in Jotted.All(tokens))
        {
            if (match.Start > 0 && match.Number("seats") is > 1 and var seats)
                Add(MeantBy(tokens[match.Start - 1], sentence), new(seats, seats, sentence));
        }
    }

    private void Add(NamedBody? body, StatedSize? size)
    {
        if (body is { IsElectorate: false } && size is not null)
            _ofBodies.TryAdd(body, size);
    }
}
