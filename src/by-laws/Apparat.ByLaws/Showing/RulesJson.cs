using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>What <c>rules --json</c> prints.</summary>
internal static class RulesJson
{
    public static JsonObject Of(ByLawDocument byLaws, ByLawReview review)
    {
        var (draft, book) = (byLaws.Draft, byLaws.Book);
        var (page, wording) = (draft.Page, new PageWording(draft.Page));
        var lines = byLaws.Rules.Sections.SelectMany(section => section.Lines).ToDictionary(line => line.Id);
        return new()
        {
            ["schema"] = "apparat/rules/1",
            ["document"] = draft.Source.Document.FileName,
            ["title"] = page.Title,
            ["notices"] = JsonArrays.Of(draft.Notices),
            ["names"] = new JsonObject
            {
                ["board"] = page.Names.Board,
                ["members"] = page.Names.Members,
                ["chair"] = page.Names.Chair,
                ["status"] = SheetWriter.StatusOf(page.NamesCertainty),
            },
            ["facts"] = JsonArrays.Of(page.Facts, fact => Fact(fact, lines[fact.Id], page, wording)),
            ["seats"] = review.Seats is { IsGiven: true } seats ? ReviewJson.Of(seats) : null,
            ["decisions"] = JsonArrays.Of(DecisionCard.AllIn(book).Where(card => card.IsGiven), Card),
            ["bodies"] = JsonArrays.Of(BodySheet.SectionsOf(book).SelectMany(section => section.Lines), RuleOfBody),
            ["check_first"] = JsonArrays.Of(new ReviewQuestions(draft, review).Ids),
        };
    }

    private static JsonObject RuleOfBody(SheetLine line) =>
        new()
        {
            ["id"] = line.Id,
            ["text"] = line.Text,
            ["status"] = line.Certainty,
            ["quotes"] = JsonArrays.Of(line.Quotes),
        };

    private static JsonObject Card(DecisionCard card) =>
        new()
        {
            ["id"] = card.Power.Way,
            ["body"] = card.Power.Key.Body,
            ["title"] = card.Power.Title,
            ["steps"] = JsonArrays.Of(CardSteps.Of(card, new(card.Meeting.Kind, new(), [])), Step),
        };

    private static JsonObject Step(ProcedureStep step) =>
        new()
        {
            ["text"] = step.Text,
            ["clauses"] = JsonArrays.Of(step.Clauses.Distinct(), clause => clause.Id),
            ["quotes"] = JsonArrays.Of(step.Clauses.Distinct(), clause => clause.Quote),
        };

    private static JsonObject Fact(PageFact fact, SheetLine line, RulesPage page, PageWording wording) =>
        new()
        {
            ["id"] = fact.Id,
            ["question"] = SheetWriter.Ask(fact.Question, page),
            ["answer"] = fact.IsGiven ? fact.Answer.Value.Text : null,
            ["guess"] = fact.IsGiven ? null : fact.Answer.Value.Text,
            ["text"] = fact.IsGiven ? wording.Say(fact) : line.Text,
            ["status"] = line.Certainty,
            ["sure"] = fact.IsGiven,
            ["roughly_sure"] = fact.IsGiven,
            ["suggested"] = fact.Certainty == Certainty.ReadByModel,
            ["share_of"] = (fact.Question.Kind == AnswerKind.Vote && fact.IsGiven ? fact.Answer.Count?.Base : null) switch
            {
                null => null,
                MajorityBase.Voting => "votes cast",
                MajorityBase.Present => "those present",
                _ => "all",
            },
            ["figure"] = fact.Question.Kind is AnswerKind.Vote or AnswerKind.Amount && fact.IsGiven ? fact.Answer.Count?.ToJson() : null,
            ["kind_of_days"] = fact is { IsGiven: true, Answer.KindOfDays: [_, ..] kind } ? kind : null,
            ["clauses"] = JsonArrays.Of(
                line.Topic?.Clauses.Select(clause => clause.Words.Id) ?? fact.Passages.Select(passage => passage.Id)
            ),
            ["quotes"] = JsonArrays.Of(line.Topic is null ? fact.Passages.Select(passage => passage.InContext) : line.Quotes),
            ["others"] = JsonArrays.Of(fact.Choices.Skip(1), other => Other(fact.Question, other, wording)),
        };

    private static JsonObject Other(RuleQuestion question, PageAnswer other, PageWording wording) =>
        new()
        {
            ["answer"] = other.Value.Text,
            ["text"] = wording.Say(question, other),
            ["clause"] = other.Passages.FirstOrDefault()?.Id,
        };
}
