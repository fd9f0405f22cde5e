namespace Apparat.Reviewing;

/// <summary>Shows each decision of a rulebook as its card, in place of the short lines that the page has for it.</summary>
internal static class DecisionSheet
{
    private static readonly (string Decision, RuleQuestion[] Lines)[] ShortLines =
    [
        (RuleIds.Nominate, [NominatedBy]),
        (RuleIds.Vacancy, [VacancyFilledBy]),
        (RuleIds.Remove, [MembersRemove, BoardRemoves]),
        (RuleIds.Admit, [AdmittedBy]),
        (RuleIds.Expel, [ExpelledBy]),
        (RuleIds.Appeal, [AppealTo]),
        (RuleIds.Call, [MembersCallMeeting]),
        (RuleIds.Amend, [MembersAmend, BoardAmends, AmendmentConsent, AmendmentNotice]),
    ];

    public static RulesSheet AddCards(RulesSheet sheet, Rulebook book)
    {
        var cards = DecisionCard.AllIn(book).Where(card => card.IsGiven).ToList();
        var replaced = ShortLines
            .Where(one => cards.Exists(card => card.Power.Id == one.Decision))
            .SelectMany(one => one.Lines)
            .Select(question => question.Id)
            .ToHashSet();
        var rest = sheet.Sections.Select(section =>
            section with
            {
                Lines = section.Lines.RemoveAll(line =>
                    line is { IsSilent: false, Certainty: RulesSheet.ReadByModel } && replaced.Contains(line.Id)
                ),
            }
        );
        return sheet with
        {
            Sections = [.. rest.Where(section => !section.Lines.IsEmpty), .. BodySheet.SectionsOf(book), .. cards.Select(SectionOf)],
        };
    }

    public static SheetSection SectionOf(DecisionCard card)
    {
        // The page has the usual notice and quorum of the members and the board.
        if (card.Meeting.Body is BodyIds.Members or BodyIds.Board)
            card = card with { Motions = [], Notices = [], Quorum = card.Quorum?.Id == RuleIds.Quorum ? null : card.Quorum };
        var lines =
            from step in CardSteps.Of(card, new(card.Meeting.Kind, new(), []))
            orderby step.Due != StepTiming.AtTheVote
            let places = Writing.List(step.Clauses.Select(clause => clause.Citation).Distinct())
            select new SheetLine(
                card.Power.Way,
                step.Text,
                places,
                PageWording.Of(step.Rule is { IsGiven: true } row ? row.Certainty : card.Power.Certainty)
            )
            {
                Quotes = [.. step.Clauses.Select(clause => clause.Quote).Distinct()],
            };
        return new($"Decision: {card.Power.Title}", [.. lines]);
    }
}
