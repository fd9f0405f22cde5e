using System.Globalization;
using System.Text;

namespace Apparat.Training.Duties;

/// <summary>A row of procedures.tsv, at one of its sentences.</summary>
internal sealed record DutyLabel(RuleSentence Sentence, ProcedureScope[] Scopes, Duty Duty, int? Days)
{
    /// <summary>Whether it has a column of <see cref="DutyOdds"/>.</summary>
    public bool Has(int column) =>
        column < DutyOdds.Scopes ? Scopes.Contains((ProcedureScope)column) : Duty == (Duty)(column - DutyOdds.Scopes);
}

/// <summary>A document in which every rule of procedure is marked.</summary>
internal sealed record LabelledProcedures(RuleIndex Rules, ILookup<RuleSentence, DutyLabel> Labels)
{
    public const string Table = "procedures.tsv";
    public const string InventedTable = "invented-procedures.tsv";

    /// <summary>An invented example stands in this many documents, so that the many real sentences do not drown it.</summary>
    private const int Copies = 6;

    public static ILookup<string, LabelRow> ReadRows(DocumentFolder folder) => LabelRow.InTable(Path.Combine(folder.Tables, Table));

    public static List<LabelledProcedures> In(DocumentFolder folder, TextWriter log)
    {
        var rows = ReadRows(folder);
        return folder.ReadForTraining(
            rows.Contains,
            (name, document, own) => Of(Import.Draft(document, new(DocumentFolder.Today)), rows[name], own),
            log
        );
    }

    /// <summary>The examples of a folder, if it has any: each as a small document, with its heading.</summary>
    public static IEnumerable<LabelledProcedures> InventedIn(string folder, TextWriter log) =>
        from heading in LabelRow.InTable(Path.Combine(folder, InventedTable))
        from row in heading
        let text = $"# Rules\n\n## Board\n\nThe members elect the Board.\n\n## {heading.Key}\n\n{string.Concat(row.Quotes)}"
        let draft = Import.Draft(Import.Read(Encoding.UTF8.GetBytes(text), "invented.md"), new(DocumentFolder.Today))
        from copy in Enumerable.Repeat(Of(draft, row.Id == "none" ? [] : [row], log), Copies)
        select copy;

    public static LabelledProcedures Of(ScenarioDraft draft, IEnumerable<LabelRow> rows, TextWriter log)
    {
        var (rules, quotations) = (AsTheReaderSees(draft), new Quotations(draft.Source.Sources));
        var labels = new List<DutyLabel>();
        foreach (var row in rows)
        {
            var (scopes, words) = (Array.ConvertAll(row.Id.Split('+'), ReadScope), row.Answer.Split(' '));
            var days = words is [_, var figure] && int.TryParse(figure, CultureInfo.InvariantCulture, out var number) ? number : (int?)null;
            if (
                Read<Duty>(words[0]) is [var duty]
                && Array.TrueForAll(scopes, known => known is not [])
                && (words is [_] || days is not null)
            )
                labels.AddRange(
                    quotations.Find(row.Quotes).Select(at => new DutyLabel(rules.All[at], [.. scopes.SelectMany(all => all)], duty, days))
                );
            else
                log.WriteLine(
                    $"{row.Place}: there is no label \"{row.Id} {row.Answer}\". The scopes and duties are in corpus/procedures.md."
                );
        }
        return new(rules, labels.ToLookup(label => label.Sentence));
    }

    private static ProcedureScope[] ReadScope(string name) =>
        name switch
        {
            "members" => [ProcedureScope.Annual, ProcedureScope.Special, ProcedureScope.Regular],
            "board" => [ProcedureScope.BoardRegular, ProcedureScope.BoardSpecial],
            _ => Read<ProcedureScope>(name),
        };

    private static T[] Read<T>(string name)
        where T : struct, Enum =>
        Array.FindAll(Enum.GetValues<T>(), value =>
            $"{value}".Equals(name.Replace("-", "", StringComparison.Ordinal), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>The model runs before there are rows, so its features come from the built-in reader's own answers.</summary>
    public static RuleIndex AsTheReaderSees(ScenarioDraft draft) =>
        new(
            draft.Source,
            draft.Source.HasBuiltInReading
                ? draft.Page with
                {
                    Facts = new BuiltInReader(draft.Source, draft.Choices, default).Read().Page.Facts,
                }
                : draft.Page
        );
}
