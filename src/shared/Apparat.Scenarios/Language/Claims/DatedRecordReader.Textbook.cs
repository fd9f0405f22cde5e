namespace Apparat.Scenarios;

// The tables facts, views, wordings, causes, topics and lesson.
internal sealed partial class DatedRecordReader
{
    private readonly Dictionary<string, string> _kinds = [];
    private readonly List<NamedFact> _dated = [];

    /// <summary>Call it after <see cref="Read"/>, which collects the events, votes and kinds.</summary>
    public EssayReferenceFacts ReadTextbook(DatedRecord record)
    {
        var facts = Rows(
            "facts",
            (csv, row) =>
                new NamedFact(
                    Named(csv, row, "id"),
                    new(
                        Days(csv.Cell(row, "date", context)),
                        Named(csv, row, "fact"),
                        Grounds(csv, row, inWords: HasSourceInWords(csv, row))
                    )
                ),
            "id",
            "fact",
            "source"
        );
        var views = Rows(
            "views",
            (csv, row) =>
                new DisputeSide(
                    Named(csv, row, "id"),
                    Named(csv, row, "historian"),
                    Text(csv, row, "cause"),
                    new(null, Named(csv, row, "view"), Grounds(csv, row))
                ),
            "id",
            "historian",
            "view",
            "source"
        );
        var known = facts.Concat(_dated).Concat(views.Select(v => new NamedFact(v.Id, v.Fact))).ToLookup(f => f.Id, f => f.Fact);
        HashSet<string> ids =
        [
            .. known.Select(same => same.Key),
            .. views.Select(v => v.Side),
            .. record.Acts.Select(a => a.Id),
            .. record.Holdings.Select(h => EssayReferenceFacts.IdOf(h, record)),
        ];
        var wordings = Rows(
            "wordings",
            (csv, row) =>
                new FactWordings(
                    FactId(csv, row),
                    Days(csv.Cell(row, "date", context)),
                    Split(Text(csv, row, "says")),
                    Split(Text(csv, row, "denies"))
                ),
            "fact",
            "says"
        );
        var causes = Rows(
            "causes",
            (csv, row) =>
                new StandardExplanation(
                    Named(csv, row, "id"),
                    Named(csv, row, "cause"),
                    Split(Named(csv, row, "cues")),
                    known[FactId(csv, row)].FirstOrDefault(),
                    Text(csv, row, "recount"),
                    Text(csv, row, "phrase"),
                    Text(csv, row, "prompt"),
                    Split(Text(csv, row, "hints")),
                    Text(csv, row, "objection")
                ),
            "id",
            "cause",
            "cues"
        );
        var topics = Rows(
            "topics",
            (csv, row) =>
                new TopicRow(
                    Named(csv, row, "id"),
                    Choice<TopicKind>(csv, row, "kind"),
                    Text(csv, row, "question"),
                    Split(Text(csv, row, "cues")),
                    Named(csv, row, "answer"),
                    Array.ConvertAll(Split(Named(csv, row, "facts")), id => Known(id, csv.Cell(row, "facts", context)!.Span)),
                    new(csv.File, row.Line, 1, 1)
                )
                {
                    Myth = Split(Text(csv, row, "myth")),
                },
            "id",
            "kind",
            "question",
            "cues",
            "answer",
            "facts"
        );
        return new(facts, [.. _dated], views, wordings, causes, _kinds) { Topics = topics, Lesson = ReadLesson() };

        string FactId(CsvTable csv, (int Line, string[] Cells) row) =>
            csv.Cell(row, "fact", context) is { } id ? Known(id.Text, id.Span) : "";

        string Known(string id, SourceSpan place)
        {
            if (!ids.Contains(id))
                context.Diagnostics.Warning(
                    "APP855",
                    place,
                    $"There is no fact \"{id}\" in the record.",
                    repair: "Write the id of a row of facts.csv, events.csv, acts.csv or views.csv, the name of a vote, or \"PERSON as OFFICE\"."
                );
            return id;
        }
    }

    private ImmutableArray<LessonRow> ReadLesson() =>
        Rows(
            "lesson",
            (csv, row) =>
                new LessonRow(
                    Choice<LessonPart>(csv, row, "part"),
                    Text(csv, row, "about"),
                    Named(csv, row, "text"),
                    Text(csv, row, "credit"),
                    Text(csv, row, "question"),
                    Text(csv, row, "answer")
                ),
            "part",
            "text"
        );

    // An empty cell means the first choice.
    private T Choice<T>(CsvTable csv, (int Line, string[] Cells) row, string column)
        where T : struct, Enum
    {
        if (csv.Cell(row, column, context) is not { } cell)
            return default;
        var choices = Array.ConvertAll(Enum.GetNames<T>(), name => name.ToLowerInvariant());
        if (Array.IndexOf(choices, PlainText.Keyword(cell.Text)) is >= 0 and var at)
            return Enum.GetValues<T>()[at];
        context.Diagnostics.Error("APP854", cell.Span, $"The {column} cannot be \"{cell.Text}\".", string.Join(", ", choices));
        return default;
    }

    private static bool HasSourceInWords(CsvTable csv, (int Line, string[] Cells) row) =>
        Array.Exists(Split(Text(csv, row, "source")), source => source.Contains(' ', StringComparison.Ordinal));

    private static string Text(CsvTable csv, (int Line, string[] Cells) row, string column) => csv.Text(row.Cells, column) ?? "";
}
