using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.English;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Motions;

/// <summary>The instructions that go with a motion: the steps of <see cref="Procedure"/>, with the numbers that the user gave.</summary>
internal static class AmendingSteps
{
    private const string NoClause = "Apparat found no clause that says who can amend these rules. Check the document and your law.";

    /// <summary>A step for each thing to do; or one line that says why none is known.</summary>
    public static ImmutableArray<ProcedureStep> Find(ScenarioDraft draft, CancellationToken cancel)
    {
        var (page, sizes) = (draft.Page, draft.Choices.Sizes);
        var members = draft.Bodies.Select(b => b.Source).FirstOrDefault(b => b.Kind == BodyKind.Membership && sizes.ContainsKey(b.Name));
        var stated = page[BoardSize] is { Certainty: not Certainty.PleaseCheck } size ? AnswerParser.Whole(size.Answer.Value.Text) : null;
        var seats = sizes.TryGetValue(page.Names.Board, out var given) ? given : stated;
        var procedure = Procedure.ToAmend(new(draft.Source, page, cancel), members is null ? null : sizes[members.Name], seats);
        var none = draft.Scenario.Unread.IsEmpty ? NoClause : "What it takes to pass may stand in the part that was not read.";
        return procedure.Steps.IsEmpty ? [new(StepTiming.AtTheVote, procedure.Question ?? none)] : procedure.Steps;
    }

    public static ImmutableArray<AdoptionStep> Of(ScenarioDraft draft, CancellationToken cancel) =>
        [
            .. Find(draft, cancel)
                .Select(step => new AdoptionStep(step.Text, [.. step.Clauses.Select(clause => clause.Quote)])
                {
                    IsReading = step.Due == StepTiming.Reading,
                }),
        ];
}
