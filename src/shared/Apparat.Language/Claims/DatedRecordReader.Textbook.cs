using Apparat.Language.Binding;
using Apparat.Model;

namespace Apparat.Language.Claims;

// The tables facts, views, wordings and causes.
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
        return new(facts, [.. _dated], views, wordings, causes, _kinds);

        string FactId(CsvTable csv, (int Line, string[] Cells) row)
        {
            if (csv.Cell(row, "fact", context) is not { } id)
                return "";
            if (!ids.Contains(id.Text))
                context.Diagnostics.Warning(
                    "APP855",
                    id.Span,
                    $"There is no fact \"{id.Text}\" in the record.",
                    repair: "Write the id of a row of facts.csv, events.csv, acts.csv or views.csv, the name of a vote, or \"PERSON as OFFICE\"."
                );
            return id.Text;
        }
    }

    private static bool HasSourceInWords(CsvTable csv, (int Line, string[] Cells) row) =>
        Array.Exists(Split(Text(csv, row, "source")), source => source.Contains(' ', StringComparison.Ordinal));

    private static string Text(CsvTable csv, (int Line, string[] Cells) row, string column) => csv.Text(row.Cells, column) ?? "";
}
