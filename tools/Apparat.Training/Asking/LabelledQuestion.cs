using Apparat.Importing;
using Apparat.Reviewing.Asking;

namespace Apparat.Training.Asking;

/// <summary>A member's question with its right answer.</summary>
/// <param name="Answerer">That of its document.</param>
/// <param name="Inquiry">The question as it was read.</param>
/// <param name="Verdict">"yes", "no", "silent" or a number; null if it asks only for a clause.</param>
/// <param name="Sentences">Those that decide it.</param>
internal sealed record LabelledQuestion(Answerer Answerer, Inquiry Inquiry, string? Verdict, HashSet<RuleSentence> Sentences)
{
    // The year decides how many days lie between two dates. Any fixed one keeps the training repeatable.
    public static readonly DateOnly Today = new(2027, 1, 1);

    /// <summary>For each of the folder's documents for training, its questions in asked.tsv.</summary>
    public static List<LabelledQuestion[]> In(DocumentFolder folder, TextWriter log)
    {
        var rows = ReadRows(folder);
        return folder.ReadForTraining(rows.Contains, (name, document, _) => Of(document, rows[name]), log);
    }

    public static ILookup<string, LabelRow> ReadRows(DocumentFolder folder) => LabelRow.InTable(Path.Combine(folder.Tables, "asked.tsv"));

    public static LabelledQuestion[] Of(ImportedDocument document, IEnumerable<LabelRow> rows)
    {
        var draft = Import.Draft(document, new(Today));
        var (answerer, quotations) = (MemberQuestions.About(draft), new Quotations(draft.Source.Sources));
        return
        [
            .. rows.Select(row => new LabelledQuestion(
                answerer,
                MemberQuestions.Read(draft, row.Id),
                row.Answer == "clause" ? null : row.Answer,
                [.. quotations.Find(row.Quotes).Select(place => answerer.Rules.All[place])]
            )),
        ];
    }
}
