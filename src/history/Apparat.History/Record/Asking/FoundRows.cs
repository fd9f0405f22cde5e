namespace Apparat.History;

/// <summary>The answer to a question: those of its topic, if it has one, and the few rows that bear on it. It never has a verdict.</summary>
/// <param name="Topic">Null if the question is none of the usual ones.</param>
/// <param name="Closest">The best first.</param>
internal sealed record FoundRows(FoundTopic? Topic, List<FoundRow> Closest)
{
    /// <summary>What stands between the answers of a topic and the closest rows.</summary>
    public const string Further = "Other facts with words of your question:";

    private const int MostRows = 5;
    private const int MostNearest = 3;
    private const int MostFurther = 2;
    private const int MostMembers = 30;
    private const double LeastScore = 1.45;
    private const double LeastFurtherScore = 2.1;
    private const double LeastShareOfBest = 0.7;

    public bool AsksWhy { get; private init; }

    /// <summary>Whom the question's pronouns were taken to mean, each as a sentence.</summary>
    public ImmutableArray<string> Pronouns { get; private init; } = [];

    public List<FoundRow> Answers => Topic?.Answers ?? [];

    public List<FoundRow> Rows => [.. Answers, .. Closest];

    /// <summary>The names and rare words of the question that the best row lacks, unless another row has them all.</summary>
    public string[] Lacks => Rows is [var best, ..] && Rows.TrueForAll(row => row.Lacks is not []) ? best.Lacks : [];

    /// <summary>What stands above the rows. A topic is named, so that the reader sees how the question was understood.</summary>
    public string Lead =>
        this switch
        {
            { Topic.Fit.Topic: { Kind: TopicKind.Why } topic } =>
                $"Read as: {topic.Question}{TopicLacks} An AI wrote these usual explanations from the evidence under each:",
            { Topic.Fit.Topic: var topic } => $"Read as: {topic.Question}{TopicLacks} An AI wrote this summary from the record:",
            { Rows: [] } => "Apparat found nothing on this in the record.",
            { Lacks: [_, ..] } => $"The record may not answer this. Its closest fact does not mention {Missing}:",
            { AsksWhy: true } => "The record has no list of causes for this. Its closest facts may not say why:",
            _ => "The closest facts in the record:",
        };

    private string Missing => string.Join(" or ", Lacks.Select(word => $"“{word}”"));

    private string TopicLacks => Lacks is [] ? "" : $" This answer does not mention {Missing}.";

    public static FoundRows Of(string question, IEnumerable<RecordSearch> records)
    {
        var searched = records.ToList();
        var found = searched.ConvertAll(record => record.Find(question, searched[0].Subject));
        return Chosen(found) with { Pronouns = found[0].Pronouns };
    }

    private static FoundRows Chosen(List<FoundInRecord> found)
    {
        var ranked = found
            .SelectMany(inRecord => inRecord.Rows)
            .Where(row => row.Score >= LeastScore)
            .OrderByDescending(row => row.Score)
            .DistinctBy(row => (row.Fact.Text, row.Fact.When?.From.Year))
            // One act has a row for each of its names.
            .DistinctBy(row =>
                row.Searched.Row is { Id: [_, ..] id, IsView: false } ? (id, row.Searched.Answers, row.Case.Name) : (object)row
            )
            .ToList();
        var close = ranked.FindAll(row => row.Score >= LeastShareOfBest * ranked[0].Score);
        if (found.Select(inRecord => inRecord.Topic).OfType<FoundTopic>().MaxBy(topic => topic.Fit.Rank) is { } topic)
            return new(topic, topic.IsWholeAnswer ? [] : Besides(topic, close));
        var first = close.Take(MostRows).ToList();
        var fallShort = first is [] || new FoundRows(null, first).Lacks is not [];
        if (fallShort && found.Select(inRecord => inRecord.Nearest).OfType<FoundTopic>().MaxBy(near => near.Fit.Rank) is { } nearest)
            return new(nearest, [.. first.Where(row => row.Searched.Answers is null).Take(MostFurther)]);
        if (fallShort)
            return new(null, [.. first.Take(MostNearest)]);
        return new(null, [.. first.Union(FellowMembers(first, close)).Concat(OtherSides(first))]) { AsksWhy = found[0].AsksWhy };
    }

    // The question has words that the topic lacks, so a row with all of them may answer it better.
    private static List<FoundRow> Besides(FoundTopic topic, List<FoundRow> close)
    {
        var shown = topic.Answers.Where(answer => answer.IsCause).SelectMany(cause => cause.Searched.Evidence).ToList();
        return
        [
            .. close
                .Where(row => row is { Lacks: [], Score: >= LeastFurtherScore, Searched.Answers: null } && !shown.Contains(row.Searched))
                .Take(MostFurther),
        ];
    }

    // A list of members that stops at five would look complete.
    private static List<FoundRow> FellowMembers(List<FoundRow> first, List<FoundRow> close) =>
        first is [{ Searched.Seat: { } body } best, ..]
        && close.FindAll(row => row.Searched.Seat == body && row.Score >= best.Score) is { Count: <= MostMembers } members
            ? members
            : [];

    // One side of a dispute never stands alone at the top.
    private static IEnumerable<FoundRow> OtherSides(List<FoundRow> first) =>
        from best in first.Take(1)
        from side in best.Searched.Row.Sides
        where !first.Exists(row => row.Fact.Text == side.Text)
        select best with
        {
            Searched = best.Searched with { Row = new(side) { Sides = best.Searched.Row.Sides } },
        };
}
