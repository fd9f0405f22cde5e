namespace Apparat.Rulebooks;

/// <summary>The steps of a card for what must be handed in or sent out before the vote.</summary>
internal sealed class NoticeSteps(DecisionCard card, MeetingForm form)
{
    private const string CallMeeting = "Give notice of the meeting and its business";

    public IEnumerable<ProcedureStep> All()
    {
        foreach (var deadline in card.Deadlines)
            yield return Announce(deadline);
        if (ByKind(card.Motions) is [_, ..] motions)
            yield return Step(StepKind.HandIn, "Hand in the proposal", motions);
        if (ByKind(card.Notices.Where(one => !IsOvertaken(one.Row))) is [_, ..] notices)
            yield return Step(StepKind.Notice, CallMeeting, notices);
        else if (card.Notices is [var first, ..] && !card.Notices.Any(one => one.Row.HasFigure) && IsWorthAStep(first.Row))
            yield return WithoutPeriod(first.Row);
    }

    /// <summary>"at least 21 days before (by 3 May 2027)".</summary>
    public string SayWhen(RuleRow deadline, string meeting = "")
    {
        var dates = new MeetingPlanner(card.Meeting, form).Date(deadline);
        var first = dates.FirstDay is { } day ? $", not before {DateText.Said(day)}" : "";
        return $"{Longest(deadline).InWords} before{meeting}{(dates.SafeDay is { } last ? $" (by {DateText.Said(last)}{first})" : "")}";
    }

    private static LeadTime Longest(RuleRow deadline) => deadline.Times.MaxBy(time => time.Least.Days.Least)!;

    // A ballot, or a decision with a deadline of its own, needs no step that says that no notice was found.
    private bool IsWorthAStep(RuleRow blank) =>
        blank is not { IsDraft: true, IsGiven: false, Sources: [] } || card is { Deadlines: [], IsByBallot: false };

    private ProcedureStep WithoutPeriod(RuleRow notice)
    {
        var text = notice switch
        {
            _ when card.Notices.All(one => one.Row.IsGiven) => $"{CallMeeting}. The rules set no period for that.",
            { Sources: [_, ..] } => "Give notice of the meeting as the clause says.",
            _ => $"{CallMeeting}. {(notice.IsDraft ? "Apparat found" : "The reading has")} no period for that.",
        };
        return new(StepTiming.Ahead, text, notice.Sources);
    }

    private ProcedureStep Announce(CardDeadline deadline)
    {
        var deed = deadline.Kind switch
        {
            StepKind.HandIn => card.Power.Id == RuleIds.Call ? "Hand in the demand" : "Hand in the proposal",
            StepKind.Warning => "Tell the person the grounds",
            StepKind.Notice => "Give notice of the proposal",
            _ => $"{deadline.Row.Title}, due",
        };
        var step = Step(deadline.Kind, deed, (deadline.Row, ""));
        if (deadline.Kind != StepKind.Notice || ByKind(card.Notices.Where(one => IsOvertaken(one.Row))) is not [_, ..] usual)
            return step;
        // A given step must not state a guessed period, so that is only quoted.
        var periods = usual
            .Where(one => one.Row.IsGiven || !deadline.Row.IsGiven)
            .Select(one => $"{Longest(one.Row).InWords}{(one.Meeting is "" ? "" : " for")}{one.Meeting}")
            .ToList();
        return step with
        {
            Text = periods is []
                ? step.Text
                : $"{step.Text} Call the meeting by then too, though its usual notice is {string.Join(", or ", periods)}.",
            Clauses = [.. step.Clauses, .. usual.SelectMany(one => one.Row.Sources)],
            Periods = [.. step.Periods, .. usual.Select(one => Longest(one.Row).Least)],
        };
    }

    // A longer notice of the proposal is often that of its meeting too, so the usual one gets no date.
    private bool IsOvertaken(RuleRow usual) =>
        usual.HasFigure
        && card.Deadlines.Where(due => due.Kind == StepKind.Notice).Max(due => (int?)Longest(due.Row).Least.Days.Least) is { } days
        && days > Longest(usual).Least.Days.Most
        && (Longest(usual).Most is not { } most || days < most.Days.Least);

    // Kinds with the same period are said together. Regular meetings go by many names, so they are "any other".
    private (RuleRow Row, string Meeting)[] ByKind(IEnumerable<RowAtMeeting> rows)
    {
        var groups = rows.Where(one => one.Row.HasFigure)
            .GroupBy(one => Longest(one.Row), (_, same) => (same.First().Row, Kinds: same.Select(one => one.Kind).ToList()))
            .ToList();
        return [.. groups.OrderBy(one => one.Kinds.Contains(MeetingKind.Regular)).Select(one => (one.Row, NameOf(one.Kinds)))];

        string NameOf(List<MeetingKind> kinds) =>
            groups is [_] && (card.Kinds is [_] || kinds.Count > 1) ? ""
            : groups.Count > 1 && kinds.Contains(MeetingKind.Regular) ? " any other meeting"
            : kinds is [MeetingKind.Annual] && card.Meeting.Conference is not null ? " the ordinary meeting"
            : $" {Writing.List(kinds.Select(CardSteps.NameOf), "or")}";
    }

    private ProcedureStep Step(StepKind kind, string deed, params (RuleRow Row, string Meeting)[] periods)
    {
        var delivery =
            periods[0].Row.IsSentOut && card.Meeting.Delivery is { } row && (row.Delay is not null || form.Day is not null) ? row : null;
        var delay = delivery switch
        {
            null => "",
            { Delay: null } => " The rules have their own way to count the days, which may move that date.",
            _ => $" A notice can take {delivery.Delay} to count as given{(form.Day is null ? "" : ", which each date allows for")}.",
        };
        var when = string.Join(", or ", periods.Select(one => SayWhen(one.Row, one.Meeting)));
        var cautions = string.Join(' ', periods.Select(one => one.Row.Caution).Where(caution => caution.Length > 0).Distinct());
        return new(
            StepTiming.Ahead,
            $"{deed} {when}.{delay} {cautions}".TrimEnd(),
            [.. periods.SelectMany(one => one.Row.Sources), .. delivery?.Sources ?? []]
        )
        {
            Kind = kind,
            Rule = periods[0].Row,
            Figures = periods.Any(one => new MeetingPlanner(card.Meeting, form).Date(one.Row).SafeDay is not null) ? when : "",
            Periods = [.. periods.Select(one => Longest(one.Row).Least)],
        };
    }
}
