using Apparat.FactChecking.Comparing;
using Apparat.FactChecking.Reading;
using Apparat.Model;

namespace Apparat.FactChecking.Asking;

/// <summary>A row that bears on a question.</summary>
/// <param name="Case">Whose record has it.</param>
/// <param name="Searched">The row.</param>
/// <param name="Score">Higher is better, on one scale for all records.</param>
/// <param name="Lacks">The names and rare words of the question that it does not have.</param>
internal sealed record FoundRow(Scenario Case, SearchedRow Searched, double Score, string[] Lacks)
{
    public RecordedFact Fact => Searched.Row.Fact;

    /// <summary>The fact for a reader, who must not take one side of a dispute, or a row without a source, for settled.</summary>
    public RecordedFact Shown =>
        new(
            Fact.When,
            Searched.Row.IsView ? $"One view: {Fact.Text}" : Fact.Text,
            Fact.Grounds with
            {
                IsChecked = Searched.Row.IsSourced,
            }
        );
}

/// <summary>Scores the rows of one record by how much of a question they have. It uses the wordings and synonyms of the essay check.</summary>
internal sealed class RecordSearch(ClauseFactChecker finder)
{
    private const double LeastCoverage = 0.45;
    private const double LeastMention = 0.58;
    private const double WeightOfDate = 3.5;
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

    public IEnumerable<FoundRow> Find(string text, string? subject)
    {
        var question = new RecordQuestion(text, finder, subject);
        var words = Array.ConvertAll(question.Words, word => new SoughtWord(word, finder.Index));
        return words is [] && question.When is null ? [] : _rows.Select(row => Score(row, question, words)).OfType<FoundRow>();
    }

    // Words count three times: in the row itself, together in one wording, and anywhere among its wordings.
    private FoundRow? Score(SearchedRow row, RecordQuestion question, SoughtWord[] words)
    {
        var (dateWeight, dateFit) = question.When is { } days ? (WeightOfDate, DateFit(row, days)) : (0, 1);
        if (question.MayBeMisdated && words.Length > 1)
            dateFit = Math.Max(dateFit, OfOtherDays);
        var whole = words.Sum(word => word.Weight) + dateWeight;
        double Coverage(Func<SoughtWord, double> fit) => (words.Sum(word => word.Weight * fit(word)) + (dateWeight * dateFit)) / whole;

        var own = words.ToDictionary(word => word, word => Math.Max(word.FitIn(row.Words), OfNote * word.FitIn(row.NoteWords)));
        var anywhere = words.ToDictionary(word => word, word => row.Wordings.Select(word.FitIn).Append(own[word]).Max());
        if (Coverage(word => anywhere[word]) < LeastCoverage)
            return null;
        var together = row
            .Wordings.Append([.. row.Words, .. row.NoteWords])
            .Max(wording =>
                Coverage(word => Math.Max(word.FitIn(wording), OfScatteredWord * own[word])) + (OfOrder * SameOrder(words, wording))
            );
        if (together < LeastCoverage)
            return null;
        var focus = row.Words.Count(word => words.Any(asked => asked.LikenessTo(word) > 0)) / (row.Words.Length + 2.0);
        var score =
            Coverage(word => own[word])
            + together
            + Coverage(word => anywhere[word])
            + (OfFocus * focus)
            + (OfKind * KindFit(row, question));
        var lacking = Array.FindAll(words, word => word.IsTelling && anywhere[word] < LeastMention);
        score *= row.Has(question.Wanted, question.Words) ? 1 : WithoutWantedDetail;
        score *= question.Wanted == WantedDetail.Date && row is { Seat: null, Row.Fact.When.IsDay: false } ? WithoutExactDay : 1;
        score *= lacking.Any(word => word.IsName) ? WithoutName : 1;
        score *= dateFit == 0 ? OfOtherDays : 1;
        score *=
            row.Row.IsSourced ? 1
            : row.Seat is null ? WithoutSource
            : OfSeatWithoutSource;
        return new(finder.Scenario, row, score, [.. lacking.Select(word => word.Token.Text)]);
    }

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
            { } days when asked.Meets(days) => row.Seat is not null || TimeComparer.Years(days) < 2 ? 0.9 : 0.7,
            _ => 0,
        };

    // The share of the question's neighbouring words that follow each other in a wording too. It tells who did what to whom.
    private static double SameOrder(SoughtWord[] words, SentenceToken[] wording) =>
        words
            .Zip(
                words.Skip(1),
                (first, second) => wording.Zip(wording.Skip(1), (a, b) => first.LikenessTo(a) * second.LikenessTo(b)).DefaultIfEmpty().Max()
            )
            .DefaultIfEmpty()
            .Average();
}
