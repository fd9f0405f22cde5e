namespace Apparat.Readers;

/// <summary>Finds where others have a say: the person concerned, an earlier meeting, and bodies that approve or hear an appeal.</summary>
internal sealed class HearingAndApprovalReader(DecisionSentences vote, List<CardDeadline> deadlines, bool needsSignatures)
{
    private readonly RuleIndex _rules = vote.Rules;

    public IEnumerable<ClauseDemand> Find()
    {
        if (vote.Scope == ProcedureScope.Call)
            return [];
        var others = Repeat().Concat(AskOtherBody()).Concat(Approve().Where(demand => demand.Sources[0] != vote.SecondVote?.Excerpt));
        // No words are quoted twice.
        return
        [
            .. Propose(),
            .. Hear(),
            .. others.DistinctBy(demand => demand.Text.Split('“', '”').ElementAtOrDefault(1) ?? demand.Text),
            .. Appeal(),
        ];
    }

    private bool Has(StepKind kind) => deadlines.Exists(due => due.Kind == kind);

    private RuleSentence? FindWarning() => Has(StepKind.Warning) ? null : vote.Find(Duty.Warn).FirstOrDefault();

    private ClauseDemand[] Propose()
    {
        if (needsSignatures || vote.IsOfThirdBody)
            return [];
        if (vote.Proposers is [var first, ..])
            return [new(StepTiming.Proposal, $"Have it proposed{SayByWhom(first)}.", first.Excerpt)];
        return
            vote.IsOusting
            && vote.Find(Duty.Propose).Except(vote.Power).FirstOrDefault(p => _rules.Duties[p][Duty.Propose] >= DutyReader.Likely)
                is { } start
            ? [new(StepTiming.Proposal, $"Have it proposed: {UnexplainedWordsReader.Quote(start, StepPhrase.Proposing)}.", start.Excerpt)]
            : [];
    }

    // Its row does not say how many of the members it takes, or which other body.
    private string SayByWhom(RuleSentence proposing) =>
        !proposing.Text.EndsWith(':') && vote.IsHeldBy(RuleIds.ProposeAmendment, BodyIds.Members, BodyIds.Committee)
            ? $": {UnexplainedWordsReader.Quote(proposing, StepPhrase.Proposing)}"
            : $" by {vote.Who(RuleIds.ProposeAmendment, "or")}";

    private ClauseDemand[] Hear() =>
        !vote.IsOusting ? []
        : vote.Find(Duty.Hearing).FirstOrDefault() is { } hearing ? [Hear(hearing)]
        : FindWarning() is { } warning && _rules.Duties[warning][Duty.Warn] > _rules.Duties[warning][Duty.Notice]
            ? [new(StepTiming.Ahead, "Notify the person concerned, as the clause says.", warning.Excerpt)]
        : [];

    private ClauseDemand Hear(RuleSentence hearing)
    {
        var isWarned = Has(StepKind.Warning);
        var period = Array.Find(_rules.Periods, own =>
            isWarned
            && own.Source == hearing
            && !hearing.Subjects.Contains(Subject.Notice)
            && !deadlines.Exists(due => due.Row.Times[0].Least == own.Least)
        );

        return new(
            StepTiming.Ahead,
            $"{(isWarned ? "Let the person" : "Tell the person the grounds, and let them")} answer{(period is null ? " before the vote." : "")}",
            [.. new[] { FindWarning(), hearing }.OfType<RuleSentence>().Distinct().Select(p => p.Excerpt)]
        )
        {
            Kind = StepKind.Hearing,
            Period = period is null ? null : vote.RowOf(period, isSentOut: false),
        };
    }

    // The board drafts, and the members confirm or overturn.
    private ClauseDemand[] AskOtherBody() =>
        vote.SecondVote is { } part
            ?
            [
                WithItsMeeting(
                    new(
                        vote.OtherBody == BodyIds.Board ? StepTiming.First : StepTiming.AfterTheVote,
                        $"Check the role of {_rules.NameOf(vote.OtherBody)}: {UnexplainedWordsReader.Quote(part, vote.OtherBody == BodyIds.Board ? [StepPhrase.Amending] : [StepPhrase.Overturn, StepPhrase.SecondSay])}.",
                        part.Excerpt
                    )
                ),
            ]
            : [];

    // A vote of the other body is void without its own notice and quorum.
    private ClauseDemand WithItsMeeting(ClauseDemand demand) =>
        vote.OtherMeeting is var other && other.Notice.Sources.Take(1).Concat(other.Quorum.Sources).ToList() is [_, ..] own
            ? demand with
            {
                Text = $"{demand.Text} A meeting of {_rules.NameOf(vote.OtherBody)} needs its own notice and quorum.",
                Sources = [.. demand.Sources, .. own],
            }
            : demand;

    private ClauseDemand[] Repeat() =>
        vote.Find(Duty.Twice)
            .Concat(vote.Core.Where(p => p.Says.Contains(StepPhrase.TwoMeetings)))
            .FirstOrDefault(p => !p.Subjects.Contains(Subject.Missed) && !p.Says.Contains(StepPhrase.Apology))
            is { } twice
            ?
            [
                new(
                    StepTiming.First,
                    $"Allow for two meetings: {UnexplainedWordsReader.Quote(twice, StepPhrase.TwoMeetings, StepPhrase.Meeting)}.",
                    twice.Excerpt
                ),
            ]
            : [];

    private IEnumerable<ClauseDemand> Approve()
    {
        var agreeing = RuleIds.ConsentTo(vote.Row.Id);
        var cited = vote.Giving(agreeing).Find(p => vote.IsGiven(agreeing) || vote.Core.Contains(p));
        var needsNobody =
            vote.Book.Rows.Any(row => row is GapRow { IsGiven: true } && row.Id == agreeing)
            || vote.Book.Find<ConsentRow>(vote.Row) is { Bodies: [] };
        RuleSentence?[] all =
        [
            cited,
            vote.Core.Find(p => p.Says.Contains(StepPhrase.OthersApprove)),
            FindApproval(Duty.Before),
            FindApproval(Duty.After),
        ];
        return from consent in all.OfType<RuleSentence>().DistinctBy(IsAfter)
            where !needsNobody
            let isNamed = consent == cited
                && !vote.IsHeldBy(agreeing, BodyIds.Outside)
                && !_rules.Requirements.Any(r => r.Source == consent)
            let deed = isNamed
                ? $"get the approval of {vote.Who(agreeing, "and")}"
                : $"meet this condition: {UnexplainedWordsReader.Quote(consent, StepPhrase.OthersApprove, StepPhrase.FurtherTest, StepPhrase.Approval)}"
            let demand = IsAfter(consent)
                ? new ClauseDemand(StepTiming.AfterTheVote, $"After the vote, {deed}.", consent.Excerpt)
                : new(StepTiming.First, $"{Writing.Capital(deed)}.", consent.Excerpt)
            select (IsOfTheBoard(consent) ? WithItsMeeting(demand) : demand) with
            {
                Kind = StepKind.Consent,
            };

        // The reader has seen few of these, and takes the deciding vote or its notice for one too.
        RuleSentence? FindApproval(Duty duty) =>
            vote.Find(duty)
                .FirstOrDefault(p =>
                    p.Says.Overlaps([StepPhrase.Approval, StepPhrase.SecondSay])
                    && _rules.Duties[p][duty] > Math.Max(_rules.Duties[p][Duty.Vote], _rules.Duties[p][Duty.Notice])
                );

        bool IsOfTheBoard(RuleSentence consent) =>
            consent == cited && vote.OtherBody == BodyIds.Board && vote.IsHeldBy(agreeing, BodyIds.Board);

        // A sentence with both votes has them in their order.
        bool IsAfter(RuleSentence consent) =>
            _rules.Duties[consent][Duty.After] > _rules.Duties[consent][Duty.Before]
            && !(
                IsOfTheBoard(consent)
                && vote.Power.Contains(consent)
                && consent.Terms.Whole.FirstOrDefault(term => term.Role is BodyIds.Board or BodyIds.Members).Role == BodyIds.Board
            );
    }

    private ClauseDemand[] Appeal() =>
        vote.Limits.Appeals.ToList() is [_, ..] appeals
            ?
            [
                new(
                    StepTiming.AfterTheVote,
                    $"Allow for an appeal to {vote.Who(RuleIds.Appeal, "or")}.",
                    [.. appeals.SelectMany(appeal => _rules.Of(appeal)).Take(1).Select(sentence => sentence.Excerpt)]
                )
                {
                    Kind = StepKind.Appeal,
                },
            ]
            : [];
}
