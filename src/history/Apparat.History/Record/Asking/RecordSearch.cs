namespace Apparat.History;

/// <summary>A row that bears on a question.</summary>
/// <param name="Case">Whose record has it.</param>
/// <param name="Searched">The row.</param>
/// <param name="Score">Higher is better, on one scale for all records.</param>
/// <param name="Lacks">The names and rare words of the question that it does not have.</param>
internal sealed record FoundRow(CaseTables Case, SearchedRow Searched, double Score, string[] Lacks)
{
    public RecordedFact Fact => Searched.Row.Fact;

    /// <summary>The rows behind it, if it is the answer of a topic.</summary>
    public IEnumerable<FoundRow> Evidence => Searched.Evidence.Select(row => this with { Searched = row });

    /// <summary>A cause is shown with its evidence. A life or a term has said it all already.</summary>
    public bool IsCause => Searched.Answers == TopicKind.Why;

    /// <summary>It answers the topic that the question was read as, so the lead says who wrote it.</summary>
    public bool IsAskedFor { get; init; }

    /// <summary>The fact for a reader, who must not take one side of a dispute, a summary, or a row without a source, for settled.</summary>
    public RecordedFact Shown =>
        new(
            Fact.When,
            Searched.Row.IsView ? $"One view: {Fact.Text}"
                : Searched.Answers is not null && !IsAskedFor ? $"Summary by an AI: {Fact.Text}"
                : Fact.Text,
            Fact.Grounds with
            {
                IsChecked = Searched.Row.IsSourced,
            }
        );
}

/// <summary>The topic that a question asks about, and its answers. Those with more of the question's words come first.</summary>
internal sealed record FoundTopic(TopicFit Fit, List<FoundRow> Answers)
{
    private const double WholeQuestion = 0.95;

    /// <summary>Only one clause of the question asks about it.</summary>
    public bool IsOfPart { get; init; }

    public bool IsWholeAnswer => !IsOfPart && Fit.Coverage >= WholeQuestion;
}

/// <summary>What one record has on a question.</summary>
/// <param name="AsksWhy">The question wants causes, which single rows seldom give.</param>
/// <param name="Topic">Null if it is none of the usual questions.</param>
/// <param name="Nearest">A topic to fall back on if no row answers it.</param>
/// <param name="Rows">Those that share enough with it.</param>
/// <param name="Pronouns">Whom its pronouns were taken to mean.</param>
internal sealed record FoundInRecord(
    bool AsksWhy,
    FoundTopic? Topic,
    FoundTopic? Nearest,
    List<FoundRow> Rows,
    ImmutableArray<string> Pronouns
);

/// <summary>Scores the rows of one record by how much of a question they have. It uses the wordings and synonyms of the essay check.</summary>
internal sealed class RecordSearch(FactFinder finder)
{
    private const double LeastCoverage = 0.45;
    private const double LeastMention = 0.58;
    private const int WordsOfLongQuestion = 5;
    private const double OnSomebodyElse = 0.55;
    private const double ShortQuestion = 13;
    private const double OfWordsBeyondThat = 0.45;
    private const double OfSummary = 0.9;
    private const double OfCueWord = 0.85;
    private const double WithoutNews = 0.8;
    private const double OfNote = 0.85;
    private const double OfScatteredWord = 0.7;
    private const double OfOrder = 0.25;
    private const double OfFocus = 0.25;
    private const double OfKind = 0.2;
    private const double ManyWordings = 60;
    private const double WithoutWantedDetail = 0.75;
    private const double WithoutExactDay = 0.97;
    private const double WithoutName = 0.75;
    private const double OfOtherDays = 0.8;
    private const double OfSeatWithoutSource = 0.95;
    private const double WithoutSource = 0.82;

    private readonly List<SearchedRow> _rows = SearchedRow.All(finder);

    /// <summary>Whom "he" means in a question on this case that names nobody.</summary>
    public string? Subject => finder.Holder?.Title;

    public List<RecordTopic> Topics => field ??= RecordTopic.All(finder, _rows);

    /// <summary>The topic that a text asks about or states, if there is one.</summary>
    public FoundTopic? TopicOf(string text)
    {
        var (question, words) = Read(text, Subject);
        return Answering(Fits(question, words), question, words);
    }

    public FoundInRecord Find(string text, string? subject)
    {
        var (question, words) = Read(text, subject);
        var fits = Fits(question, words);
        // "What did Anna stand for?" is not answered by a row in which Anna stands for election.
        var isNameAndCommonVerb =
            question.Wanted is not (WantedDetail.Date or WantedDetail.Place)
            && words.Length > 1
            && Array.FindAll(words, word => !SoughtWord.IsCommonVerb(word.Token)) is [{ Token.IsPerson: true }];
        var summaries = Topics.Where(topic => topic.Kind != TopicKind.Why).SelectMany(topic => topic.Answers);
        var searched = question.When is null && (words is [] || isNameAndCommonVerb) ? [] : _rows.Concat(summaries);
        // A topic that is not asked about may still be touched on. Its cue is then one more wording of its summary.
        var touched = fits.Where(fit => fit.Cue.Parts > 1).SelectMany(fit => fit.Topic.Answers, (fit, answer) => (answer, fit.Cue));
        var cues = touched.ToLookup(one => one.answer, one => one.Cue.Words);
        SentenceToken[] CueOf(SearchedRow row) => row.Answers is null ? [] : [.. cues[row].SelectMany(cue => cue)];
        var whole = Whole(question, words);
        var found = searched.Select(row => Score(row, CueOf(row), question, words, whole));
        var (topic, nearest) = Concession.In(text) is { } concession
            ? (Despite(concession, subject), null)
            : (Answering(fits, question, words) ?? OfPart(RecordQuestion.OpeningOf(text), subject), Nearest(fits, question, words));
        return new(question.Wanted == WantedDetail.Cause, topic, nearest, [.. found.OfType<FoundRow>()], question.Pronouns);
    }

    // What a question grants is not what it asks, so a topic on that alone is no answer.
    private FoundTopic? Despite(Concession concession, string? subject)
    {
        var (question, words) = Read(concession.Whole, subject);
        var onBoth = Fits(question, words).FindAll(fit => fit.Cue.Needs(Concession.Word));
        var named = finder.Lexer.Read(concession.Granted).Find(token => token.IsPerson)?.Name!.Title;
        return Answering(onBoth, question, words) ?? OfPart(concession.Asked, named ?? subject);
    }

    private FoundTopic? OfPart(string? clause, string? subject)
    {
        if (clause is null)
            return null;
        var (question, words) = Read(clause, subject);
        return Answering(Fits(question, words), question, words) is { } topic ? topic with { IsOfPart = true } : null;
    }

    private (RecordQuestion, SoughtWord[]) Read(string text, string? subject)
    {
        var question = new RecordQuestion(text, finder, subject);
        return (question, Array.ConvertAll(question.Words, word => new SoughtWord(word, finder.Index)));
    }

    private List<TopicFit> Fits(RecordQuestion question, SoughtWord[] words) =>
        [.. Topics.Select(topic => topic.Fit(question, words)).OfType<TopicFit>().OrderByDescending(fit => fit.Rank)];

    private FoundTopic? Answering(List<TopicFit> fits, RecordQuestion question, SoughtWord[] words) =>
        Found(fits.Find(fit => fit.IsClose && question.Asks(fit.Topic.Kind)), words);

    // A long question has words that no answer needs, and any question on a term is helped by its meaning.
    // The topic must still have all its names.
    private FoundTopic? Nearest(List<TopicFit> fits, RecordQuestion question, SoughtWord[] words)
    {
        var withAllNames = fits.FindAll(fit => words.Where(word => word.IsName).All(fit.Mentions));
        return Found(withAllNames.Find(AnswersLongQuestion) ?? withAllNames.Find(ExplainsTerm), words);

        bool AnswersLongQuestion(TopicFit fit) => words.Length >= WordsOfLongQuestion && fit.Cue.Parts > 1 && question.Asks(fit.Topic.Kind);

        static bool ExplainsTerm(TopicFit fit) => fit is { Topic.Kind: TopicKind.What, Cue.Parts: 1 };
    }

    private FoundTopic? Found(TopicFit? fit, SoughtWord[] words)
    {
        if (fit is null)
            return null;
        var beyondCue = Array.FindAll(words, word => word is { IsTelling: true, IsFrame: false } && word.FitIn(fit.Cue.Words) == 0);
        var lacks = SoughtWord.Lacking(words, word => !word.IsFrame && !fit.Mentions(word));
        var answers = fit.Topic.Answers.OrderByDescending(answer => beyondCue.Sum(word => word.Weight * answer.Mentions(word)));
        return new(fit, [.. answers.Select(answer => new FoundRow(finder.Case, answer, fit.Coverage, lacks) { IsAskedFor = true })]);
    }

    // No row has all the words of a long question.
    private static double Whole(RecordQuestion question, SoughtWord[] words)
    {
        var whole = words.Sum(word => word.Weight) + (question.When is null ? 0 : SoughtWord.OfDate);
        return whole - ((1 - OfWordsBeyondThat) * Math.Max(0, whole - ShortQuestion));
    }

    // Words count three times: in the row itself, together in one wording, and anywhere among its wordings.
    private FoundRow? Score(SearchedRow row, SentenceToken[] cue, RecordQuestion question, SoughtWord[] words, double whole)
    {
        var (dateWeight, dateFit) = question.When is { } days ? (SoughtWord.OfDate, DateFit(row, days)) : (0, 1);
        if (question.MayBeMisdated && words.Length > 1)
            dateFit = Math.Max(dateFit, OfOtherDays);
        double Coverage(double[] fits)
        {
            var covered = 0.0;
            for (var at = 0; at < words.Length; at++)
                covered += words[at].Weight * fits[at];
            return (covered + (dateWeight * dateFit)) / whole;
        }

        // Every row comes this far. In a browser, LINQ in place of these loops doubles the time of a search.
        var (own, anywhere, inWording) = (new double[words.Length], new double[words.Length], new double[words.Length]);
        for (var at = 0; at < words.Length; at++)
        {
            var word = words[at];
            own[at] = Math.Max(word.FitIn(row.Words), Math.Max(OfNote * word.FitIn(row.NoteWords), OfCueWord * word.FitIn(cue)));
            anywhere[at] = Math.Max(own[at], word.FitInAny(row.Wordings));
        }
        if (Coverage(anywhere) < LeastCoverage)
            return null;
        var together = 0.0;
        foreach (var wording in row.Wordings.Append([.. row.Words, .. row.NoteWords, .. cue]))
        {
            for (var at = 0; at < words.Length; at++)
                inWording[at] = Math.Max(words[at].FitIn(wording), OfScatteredWord * own[at]);
            together = Math.Max(together, Coverage(inWording) + (OfOrder * SameOrder(words, wording)));
        }
        if (together < LeastCoverage)
            return null;
        var focus = row.Words.Count(word => words.Any(asked => asked.LikenessTo(word) > 0)) / (row.Words.Length + 2.0);
        var score = Coverage(own) + together + Coverage(anywhere) + (OfFocus * focus) + (OfKind * KindFit(row, question));
        bool IsMissing(SoughtWord word) => anywhere[Array.IndexOf(words, word)] < LeastMention;
        score *= row.Has(question.Wanted, question.Words) ? 1 : WithoutWantedDetail;
        score *= question.Wanted == WantedDetail.Date && row is { Seat: null, Row.Fact.When.IsDay: false } ? WithoutExactDay : 1;
        score *= words.Any(word => word.IsName && IsMissing(word)) ? WithoutName : 1;
        score *= IsOnSomebodyElse(row, question, words) ? OnSomebodyElse : 1;
        score *= OnlyRepeats(row, question, words) ? WithoutNews : 1;
        score *= row.Answers is null ? 1 : OfSummary;
        score *= dateFit == 0 ? OfOtherDays : 1;
        score *=
            row.Row.IsSourced ? 1
            : row.Seat is null ? WithoutSource
            : OfSeatWithoutSource;
        return new(finder.Case, row, score, SoughtWord.Lacking(words, IsMissing));
    }

    // "Bert was chair" can answer "Was Anna chair?" and "Who succeeded Anna?", but not "When was Anna chair?" or "Who was Anna's chair?"
    private static bool IsOnSomebodyElse(SearchedRow row, RecordQuestion question, SoughtWord[] words) =>
        !question.MayBeMisdated
        && Array.Exists(row.Words, word => word.IsPerson)
        && Array.FindAll(words, word => word.Token.IsPerson) is [_, ..] people
        && (question.Wanted != WantedDetail.Person || people.Any(person => person.Token.IsPossessive))
        && !Array.Exists(people, row.IsAbout);

    // "Anna was killed" says when, and whether, but not how.
    private static bool OnlyRepeats(SearchedRow row, RecordQuestion question, SoughtWord[] words) =>
        question is { Wanted: not WantedDetail.Date, MayBeMisdated: false }
        && row.Row.Id is not []
        && Array.TrueForAll(row.Words, word => Array.Exists(words, asked => asked.LikenessTo(word) > 0));

    // "Who" or "when" and an office ask for its holders, and a bare name for rows on it alone.
    // Otherwise, the more a fact is written about, the more wordings it has.
    private static double KindFit(SearchedRow row, RecordQuestion question)
    {
        if (
            question is { Wanted: WantedDetail.Person, Words: [_, ..] }
            && question.Words.All(word =>
                word.Name?.Kind == NamedEntity.Background || word.Means("hold", "lead", "post") || word.Name is { Offices: [_, ..] }
            )
        )
            return row.Seat is null ? 0 : 1;
        if (
            question.Wanted == WantedDetail.Date
            && row.Seat is { } seat
            && question.Words.Any(word => word.Name?.Offices.Contains(seat) == true)
        )
            return 1;
        if (question is { Words: [{ IsPerson: true } person], When: null })
            return row.Words.Where(word => word.IsPerson).ToList() is [var only] && only.Name == person.Name
                ? (row.Seat is null ? 1 : 0.5)
                : 0;
        var isDefinition = question is { Words: [_], When: null, Wanted: WantedDetail.Anything } && row.Row.Fact.When is null;
        return isDefinition ? 1 : Math.Sqrt(Math.Min(1, row.Wordings.Length / ManyWordings));
    }

    private static double DateFit(SearchedRow row, Stretch asked) =>
        row.Row.Fact.When switch
        {
            null => 0.3,
            { } days when asked.Contains(days) => 1,
            { } days when asked.Meets(days) => row.Seat is not null || DateComparer.Years(days) < 2 ? 0.9 : 0.7,
            _ => 0,
        };

    // The share of the question's neighbouring words that follow each other in a wording too. It tells who did what to whom.
    private static double SameOrder(SoughtWord[] words, SentenceToken[] wording)
    {
        var sum = 0.0;
        for (var second = 1; second < words.Length; second++)
        {
            var best = 0.0;
            for (var at = 1; at < wording.Length; at++)
            {
                if (words[second - 1].LikenessTo(wording[at - 1]) is > 0 and var likeness)
                    best = Math.Max(best, likeness * words[second].LikenessTo(wording[at]));
            }
            sum += best;
        }
        return sum / Math.Max(1, words.Length - 1);
    }
}
