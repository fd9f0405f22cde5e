namespace Apparat.History;

/// <summary>A usual question with its answers: the causes of something, a short life, or the meaning of a term.</summary>
/// <param name="Kind">What is asked.</param>
/// <param name="Question">The question in its plainest form.</param>
/// <param name="Direction">Who acts on whom in it.</param>
/// <param name="Cues">The words by which other questions ask the same.</param>
/// <param name="Answers">Each has the rows behind it as its evidence, and their sources as its own.</param>
internal sealed record RecordTopic(TopicKind Kind, string Question, Direction Direction, KeywordCue[] Cues, SearchedRow[] Answers)
{
    private const double OfWordInAnswer = 0.6;
    private const double OfSpareWord = 2.5;
    private const double YearsOfScene = 3;

    public static List<RecordTopic> All(FactFinder finder, List<SearchedRow> rows)
    {
        var byId = ById(finder, rows);
        return
        [
            .. from topic in finder.Textbook.Topics.GroupBy(row => row.Id, StringComparer.Ordinal)
            let first = topic.First()
            select new RecordTopic(
                first.Kind,
                first.Question,
                Direction.Of(finder.Lexer.Read(first.Question)),
                Array.ConvertAll(first.Cues, cue => new KeywordCue(cue, finder.Lexer)),
                [.. topic.Select(row => Answer(row, first.Kind, [.. row.Facts.SelectMany(id => Named(byId[id]))], finder.Lexer))]
            ),
        ];
    }

    /// <summary>How well its best cue fits a question; null if the question has none of its cues, or asks the reverse.</summary>
    public TopicFit? Fit(RecordQuestion question, SoughtWord[] words) =>
        question.Direction.Reverses(Direction)
            ? null
            : Cues.Where(question.Has).Select(cue => new TopicFit(this, cue, Coverage(question, words, cue))).MaxBy(fit => fit.Rank);

    private double Coverage(RecordQuestion question, SoughtWord[] words, KeywordCue cue)
    {
        // "In the 1920s" only sets the scene.
        var dateWeight = question.When is { } asked && DateComparer.Years(asked) < YearsOfScene ? SoughtWord.OfDate : 0;
        var hasDate = Answers.SelectMany(a => a.Evidence).Any(row => question.When is { } days && row.Row.Fact.When?.Meets(days) == true);
        var (covered, whole) = (hasDate ? OfWordInAnswer * dateWeight : 0, dateWeight);
        foreach (var word in words)
        {
            var fit = word.IsFrame ? 1 : Math.Max(word.FitIn(cue.Words), OfWordInAnswer * Answers.Max(answer => answer.Mentions(word)));
            // Pupils ask for causes at length, and only a person, place or event that the topic lacks shows that they mean something else.
            var isSpare = fit == 0 && (!word.IsName || word.Token.Name?.Kind is "" or "body");
            var weight = Kind == TopicKind.Why && isSpare ? Math.Min(word.Weight, OfSpareWord) : word.Weight;
            (covered, whole) = (covered + (weight * fit), whole + weight);
        }
        return whole == 0 ? 0 : covered / whole;
    }

    // The id of a dispute names all its sides. Any other id names one row, though a fact and an event may share it.
    private static IEnumerable<SearchedRow> Named(IEnumerable<SearchedRow> sameId) =>
        sameId.FirstOrDefault() is { Row.IsView: true } ? sameId : sameId.Take(1);

    private static ILookup<string, SearchedRow> ById(FactFinder finder, List<SearchedRow> rows)
    {
        var (textbook, record) = (finder.Textbook, finder.Record);
        var otherIds = textbook
            .Dated.Select(vote => (vote.Fact.Grounds.Span, vote.Id))
            .Concat(textbook.Views.Select(view => (view.Fact.Grounds.Span, view.Id)))
            .Concat(record.Holdings.Select(held => (held.Grounds.Span, Id: EssayReferenceFacts.IdOf(held, record))))
            .ToLookup(named => named.Span, named => named.Id);
        return rows.SelectMany(row => otherIds[row.Row.Fact.Grounds.Span].Append(row.Row.Id).Distinct(), (row, id) => (row, id))
            .ToLookup(named => named.id, named => named.row);
    }

    private static SearchedRow Answer(TopicRow answer, TopicKind kind, SearchedRow[] evidence, Lexer lexer)
    {
        var behind = Array.ConvertAll(evidence, row => row.Row.Fact.Grounds);
        var confidence = behind.Select(grounds => grounds.Confidence).DefaultIfEmpty(Confidence.Low).Min();
        var grounds = new Grounds("", [.. behind.SelectMany(row => row.Sources).Distinct()], confidence, answer.Span)
        {
            Id = $"topic/{answer.Id}",
            IsChecked = evidence is not [] && Array.TrueForAll(evidence, row => row.Row.IsSourced),
        };
        return new(new(new(null, answer.Answer, grounds)), SearchedRow.Sought(lexer.Shared(answer.Answer)), [], [], Seat: null)
        {
            Answers = kind,
            Evidence = evidence,
        };
    }
}

/// <summary>A topic whose cue a question has.</summary>
/// <param name="Coverage">How much of the question the cue and the answers account for, from 0 to 1.</param>
internal sealed record TopicFit(RecordTopic Topic, KeywordCue Cue, double Coverage)
{
    private const double LeastOfCauses = 0.55;
    private const double LeastOfSummary = 0.85;
    private const double LeastOfNarrowSummary = 0.75;

    /// <summary>Of two that cover as much, the cue with more parts says more.</summary>
    public (double, int) Rank => (Coverage, Cue.Parts);

    public bool IsClose =>
        Coverage
        >= (
            Topic.Kind == TopicKind.Why ? LeastOfCauses
            : Cue.Parts > 1 ? LeastOfNarrowSummary
            : LeastOfSummary
        );

    /// <summary>Whether the cue or an answer has a word.</summary>
    public bool Mentions(SoughtWord word) => word.FitIn(Cue.Words) > 0 || Array.Exists(Topic.Answers, answer => answer.Mentions(word) > 0);
}
