namespace Apparat.Reviewing;

/// <summary>The instructions that go with a motion: the steps of <see cref="Procedure"/>, with the numbers that the user gave.</summary>
internal static class AmendingSteps
{
    private const string NoClause = "Apparat found no clause that says who can amend these rules. Check the document and your law.";

    /// <summary>A step for each thing to do; or one line that says why none is known.</summary>
    public static ImmutableArray<ProcedureStep> Find(DocumentRules document, CancellationToken cancel) =>
        StepsOf(ToAmend(document, cancel), document);

    public static ImmutableArray<AdoptionStep> Of(DocumentRules document, CancellationToken cancel)
    {
        var procedure = ToAmend(document, cancel);
        AdoptionStep[] steps =
        [
            .. StepsOf(procedure, document)
                .Select(step => new AdoptionStep(step.Text, [.. step.Clauses.Select(clause => clause.Quote)])
                {
                    IsReading = step.Due == StepTiming.Reading,
                }),
        ];
        if (procedure is { IsGiven: false, Quotation: [_, ..] clauses })
            steps[^1] = steps[^1] with { Instead = [.. clauses.Select(Say), "Other clauses may ask for more."] };
        return [.. steps];
    }

    private static string Say(CountedClause clause) =>
        clause.Words.WithCitation + string.Concat(clause.Figures.Select(figures => $" Apparat counts {figures}."));

    private static ImmutableArray<ProcedureStep> StepsOf(Procedure procedure, DocumentRules document)
    {
        var none = document.Source.Document.Unread is [] ? NoClause : "What it takes to pass may stand in the part that was not read.";
        return procedure.Steps.IsEmpty ? [new(StepTiming.AtTheVote, procedure.Question ?? none)] : procedure.Steps;
    }

    private static Procedure ToAmend(DocumentRules document, CancellationToken cancel)
    {
        var (page, sizes) = (document.Page, document.Choices.Sizes);
        var members = document.Bodies.FirstOrDefault(b => b.Kind == BodyKind.Membership && sizes.ContainsKey(b.Name));
        var stated = page[BoardSize] is { Certainty: not Certainty.PleaseCheck } size ? AnswerParser.Whole(size.Answer.Value.Text) : null;
        var seats = sizes.TryGetValue(page.Names.Board, out var given) ? given : stated;
        return Procedure.ToAmend(new(document.Source, page, cancel), members is null ? null : sizes[members.Name], seats);
    }
}
