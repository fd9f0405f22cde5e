namespace Apparat.Rulebooks;

/// <summary>The part of <see cref="Rulebook.Merge"/> that holds a drafted procedure against what a person has confirmed.</summary>
internal sealed class ProcedureMerger(Rulebook book, ProcedureRow draft)
{
    private readonly List<RuleRow> _given =
    [
        .. from meeting in book.Meetings
        where meeting.Body == draft.Key.Body
        orderby !draft.Kinds.Contains(meeting.Kind)
        from row in meeting[MeetingRuleKind.Deadline]
        where row is { IsConfirmed: true, Id: not RuleIds.Notice }
        select row,
    ];

    // The notice of a decision holds at any meeting, unless another was given for one that can take it.
    private List<RuleRow> Own =>
        field ??= [
            .. _given
                .Where(row => row.Id == RuleIds.NoticeOf(draft.Id) || row.Id == $"{draft.Id}-{RuleIds.Notice}")
                .DistinctBy(row => row.Id),
        ];

    /// <summary>Null if a person has said that this body cannot take the decision.</summary>
    public ProcedureRow? Merge()
    {
        var majority = book.Meeting(draft.Key.Body).Find(draft.Way);
        var isGivenToOthers =
            book.Powers(draft.Id).ToList() is [_, ..] ways
            && ways.TrueForAll(way => way is { IsConfirmed: true, Key.Body: BodyIds.Board or BodyIds.Members } && way.Key != draft.Key);
        if (
            isGivenToOthers
            || majority is { IsConfirmed: true, IsDraft: false, HasFigure: false, Sources: [] }
            || book.Rows.Any(row => row is GapRow { IsConfirmed: true } && row.Key == draft.Key)
        )
            return null;
        var isConfirmed = majority is { IsConfirmed: true } && majority.Sources.Intersect(draft.Sources).Any();
        return draft with
        {
            IsGuess = draft.IsGuess && !isConfirmed,
            Certainty = isConfirmed ? Certainty.Confirmed : draft.Certainty,
            Deadlines = [.. Deadlines()],
            Demands = draft.Demands.RemoveAll(demand =>
                demand.Period is { } period && GivenFor(period) is { } given && !given.Times.SequenceEqual(period.Times)
            ),
        };
    }

    private IEnumerable<CardDeadline> Deadlines()
    {
        var corrected = draft.Deadlines.Select(due => due with { Row = GivenFor(due.Row) ?? due.Row }).ToList();
        var added = Own.ExceptBy(corrected.Where(due => due.Row.IsConfirmed).Select(due => due.Row.Id), row => row.Id)
            .Select(row => new CardDeadline(KindOf(row), row))
            .ToList();
        var needsNoNotice = added.Exists(due => !due.Row.HasFigure);
        return corrected
            .Where(due => !added.Exists(own => own.Kind == due.Kind) && !(needsNoNotice && due.Kind != StepKind.HandIn))
            .Concat(added)
            .Where(due => due.Row.HasFigure);
    }

    private RuleRow? GivenFor(RuleRow period) => _given.Find(row => row.HasFigureOf(period));

    private StepKind KindOf(RuleRow row) =>
        draft.Deadlines.FirstOrDefault(due => due.Row.Sources.Intersect(row.Sources).Any())?.Kind ?? StepKind.Notice;
}
