namespace Apparat.ByLaws;

/// <summary>The rules that a count rests on, and which of them a person should look at.</summary>
internal static class RulesInUse
{
    /// <summary>The questions whose answers could change a result, or fill a blank in a paper.</summary>
    /// <param name="prepared">The meeting.</param>
    /// <param name="form">What is worked out.</param>
    /// <param name="writesDates">Whether a notice or a calendar is written, so that every deadline is in use.</param>
    /// <param name="skipped">The ids of the rules to ask for only if the result waits for them.</param>
    public static IEnumerable<ControlQuestion> Ask(
        PreparedMeeting prepared,
        MeetingForm form,
        bool writesDates,
        IReadOnlySet<string> skipped
    )
    {
        var meeting = prepared.WorkOut(form);
        var (doubt, isWaiting) = ((meeting.Count ?? meeting.Door)?.Doubt, meeting.Count is { Verdict: CountVerdict.Open, Awaits: null });
        if (Ambiguous(meeting) is { IsConfirmed: true } ambiguous)
            yield return new FigureMenu(prepared.Rules, ambiguous).AskWhichReading();
        foreach (var rule in All(meeting, form, writesDates).DistinctBy(rule => rule.Id))
        {
            var rival = doubt?.Rule.Id == rule.Id ? doubt.Sentence : null;
            var isPutOff = skipped.Contains(rule.Id) && !isWaiting;
            if (rival is not null || (!rule.IsConfirmed && !isPutOff))
                yield return rule.Topic is null
                    ? new FigureMenu(prepared.Rules, rule).Ask(rival)
                    : new FigureMenu(prepared.Rules, rule).AskForRule();
            else if (rule.MayNeedMore && !skipped.Contains(RuleIds.WhatElse(rule.Id)))
                yield return new FigureMenu(prepared.Rules, rule).AskWhatElse();
        }
    }

    /// <summary>The rules that any meeting needs, and that nobody has given.</summary>
    public static IEnumerable<ControlQuestion> AskForNextMeeting(PreparedMeeting prepared) =>
        from id in new[] { RuleIds.Notice, RuleIds.Quorum, RuleIds.Ordinary, RuleIds.Elect, RuleIds.Amend }
        let rule = prepared.Rules.Find(id)!
        where !rule.IsGiven
        select new FigureMenu(prepared.Rules, rule.View).AskForRule();

    /// <summary>Those of its rules that could turn a vote.</summary>
    public static IEnumerable<RuleView> OfVote(MeetingView meeting, MeetingForm form)
    {
        var hasVotes = meeting.Count is not null && !form.IsUnopposed;
        if (hasVotes)
            yield return meeting.Chosen!.Rule;
        var isRoomKnown = form.Tally is { Present: not null } or { Weights.InPerson: not null };
        if (isRoomKnown || meeting.Count is not null)
            yield return meeting.Chosen?.Quorum ?? meeting.Quorum;
    }

    /// <summary>The rule whose readings give different results, if any.</summary>
    public static RuleView? Ambiguous(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Ambiguous;

    private static IEnumerable<RuleView> All(MeetingView meeting, MeetingForm form, bool writesDates)
    {
        if (meeting is { Signatures: not null, Request: { } request })
            yield return request;
        foreach (var deadline in meeting.Deadlines.Where(deadline => writesDates || (form.Sent is not null && deadline.IsNotice)))
            yield return deadline.Rule;
        foreach (var rule in OfVote(meeting, form))
            yield return rule;
        if (writesDates)
            yield return meeting.Chosen?.Quorum ?? meeting.Quorum;
    }
}
