using System.Text;
using Apparat.Tests.Importing;

namespace Apparat.Tests;

/// <summary>Short invented by-laws, to which a test adds its own clauses from number 5 and line 7 on.</summary>
internal static class Rowers
{
    public static readonly ImportChoices NoChoices = new(new DateOnly(2027, 1, 1));

    public const string MayExpel = "The Board may expel a member by majority vote.";

    public static string Text(params string[] clauses) =>
        $"""
            # By-laws of the Weir Rowers

            1. The members shall meet annually.
            2. The Board shall consist of nine directors.
            3. The members shall elect the directors for terms of one year.
            4. The Board shall elect a Chair.
            {string.Join('\n', clauses.Select((clause, i) => $"{i + 5}. {clause}"))}

            """;

    public static ImportedDocument Read(string text) => Import.Read(Encoding.UTF8.GetBytes(text), "by-laws.md");

    public static ScenarioDraft Draft(ImportedDocument document, int members = 200) =>
        Import.Draft(document, NoChoices with { Sizes = NoChoices.Sizes.Add("Members", members) });

    /// <summary>The draft after the user has given one answer, with the id of its clause.</summary>
    public static ScenarioDraft Confirmed(ScenarioDraft draft, string id, string answer, string clause = "")
    {
        var given = new PageAnswer(
            AnswerParser.Of(draft.Page[id].Question, answer),
            new PassageIndex(draft.Source).WithId(clause) is { } passage ? [passage] : []
        );
        return Import.Draft(draft.Source, draft.Choices with { Answers = SavedAnswersEditor.Answer(draft.Reading, id, given) });
    }

    public static LintedCharter Linted(ScenarioDraft draft) => Review.AddTo(Lint.Run(new LintRequest("by-laws.md", draft)));

    /// <summary>The lint rules of its findings and questions.</summary>
    public static IEnumerable<string> RulesOf(LintedCharter charter) => charter.Result.Findings.Select(f => f.Rule.Id);

    public static IEnumerable<string> StatedIn(LintedCharter charter) =>
        charter.Result.Findings.Where(f => !f.IsQuestion).Select(f => f.Rule.Id);
}
