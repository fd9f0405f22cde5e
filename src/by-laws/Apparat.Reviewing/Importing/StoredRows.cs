using Apparat.Model;
using Apparat.Model.Scenarios;
using Apparat.Reviewing;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Importing;

/// <summary>Reads the rows back from an imported scenario, which keeps its rules and how sure each short answer was.</summary>
internal static class StoredRows
{
    public static Rulebook Of(ScenarioToPage roles, ReadingChecks checks, DocumentIndex document)
    {
        var claims = (
            from clause in roles.Charter.Clauses
            where clause.DefaultOf is null
            from sentence in document.SentencesOf(clause).Take(1)
            from claim in clause.Rules.SelectMany(roles.Of)
            select (claim.Question, claim.Answer, Sentence: Passage.Of(document.ExcerptOf(sentence)))
        ).ToLookup(claim => claim.Question);
        var answers = new AnswerRows(roles.Names, []);
        List<Row> rows = [new BodyRow(BodyIds.Board, checks.Board), new BodyRow(BodyIds.Chair, checks.Chair)];
        foreach (var question in RuleQuestion.All)
        {
            var (confirmed, sure) = (checks.Confirmed.GetValueOrDefault(question.Id), checks.Sure.GetValueOrDefault(question.Id));
            var gist = checks.RoughlySure.GetValueOrDefault(question.Id);
            var text = confirmed ?? sure ?? gist ?? claims[question].Select(claim => claim.Answer).FirstOrDefault();
            if (CanonicalAnswer.Parse(question, text ?? "") is not { } value)
                continue;
            var certainty =
                confirmed is not null ? Certainty.Confirmed
                : sure is null ? Certainty.PleaseCheck
                : checks.IsFromRows ? Certainty.ReadByModel
                : Certainty.Sure;
            var sentences = claims[question].OrderBy(claim => claim.Answer != text).Select(claim => claim.Sentence).Distinct();
            var answer = new PageAnswer(value, value.IsSilent ? [] : [.. sentences]);
            var own = value.IsSilent ? answers.WithoutFigures(question, answer, certainty) : answers.Of(question, answer, certainty);
            rows.AddRange(own.Select(row => gist is null || row is RuleRow ? row : row with { Chance = 1 }));
        }
        return Rulebook.Merge(checks.IsFromRows ? rows : ReaderOf(document, checks).AddTo([.. rows.Select(AsBelieved)]), []);

        // The checks list a power without a sentence where neither reader believed in it.
        Row AsBelieved(Row row) =>
            LoopholeQuestionPicker.KindOf(row) is { } kind
            && checks.Loopholes.TryGetValue(kind.Id(), out var sentences)
            && sentences.IsEmpty
            && !row.IsSure
                ? row with
                {
                    Chance = 0,
                }
                : row;
    }

    /// <summary>A row for a rule that the rulebook has none for, such as a suspension or the election of a treasurer. Only a frame has read it, unless a model has.</summary>
    public static Row Of(Clause clause, Rule rule, DocumentIndex document, ReadingChecks checks)
    {
        var decision = rule switch
        {
            Suspends => RuleIds.Expel,
            Admits => RuleIds.Admit,

            _ => "",
        };
        var row = new PowerRow(new("", decision)) { Sources = [.. document.SentencesOf(clause).Take(1).Select(document.ExcerptOf)] };
        return checks.IsFromRows
            ? row with
            {
                Certainty = Certainty.ReadByModel,
            }
            : ReaderOf(document, checks).AddTo([row with { Chance = Row.PastUnweighed }])[0];
    }

    private static LimitReader ReaderOf(DocumentIndex document, ReadingChecks checks) =>
        new(
            document.SectionOf,
            cited => ([], document.Find([cited.Id]).Any(sentence => !sentence.LeftOut.IsEmpty)),
            new(checks.Board, checks.Members, checks.Chair)
        );
}
