using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.Rulebooks;

/// <summary>The steps of a card that count people: the signatures, the quorum and the majority.</summary>
internal sealed class CountSteps(DecisionCard card, MeetingForm form)
{
    private readonly int? _size = form.Tally.Members;

    public IEnumerable<ProcedureStep> All()
    {
        if (card.Request is { HasFigure: true } request)
            yield return Sign(request);
        if (card.Quorum is { } quorum)
            yield return Gather(quorum);
        if (card.Majority is { } majority)
            yield return Vote(majority);
        else if (card.Request is not { HasFigure: true })
            yield return Decide();
    }

    private static bool DependsOnTurnout(CountReading reading) =>
        reading.Tests.Any(test => test is { Amount.IsShare: true, Of: not (MeetingNumber.Members or MeetingNumber.Seats) });

    private static bool HasShare(RuleRow row) => row.Readings.Any(reading => reading.Tests.Any(test => test.Amount.IsShare));

    private static bool IsUnlike(RuleRow rival, RuleRow row) =>
        row.HasFigure
        && !row.Sources.Contains(rival.Sources[0])
        && rival.Readings.SelectMany(reading => reading.Tests).Any(test => !row.States(test.Required));

    private static string EndOf(RuleRow row) => $"{RowWording.Join([], row.Proviso)}. {row.Caution}".TrimEnd();

    private ProcedureStep Sign(RuleRow request)
    {
        var aim = request.Id == RuleIds.Request ? "demand a special meeting" : "propose it";
        return new(StepTiming.Proposal, $"To {aim}, hand in signatures: {SayHeads(request)}", request.Sources)
        {
            Kind = StepKind.Signatures,
            Rule = request,
            Figures = FiguresOf(request, SayOfAll(request)),
        };
    }

    private ProcedureStep Gather(RuleRow quorum)
    {
        var whose =
            card.Power.Key.Body == card.Meeting.Body
                ? $" of {(card.Meeting.Conference is { } name ? Organ.WithArticle(name) : card.Decider)}"
                : "";
        var have = $"{(card.IsByBallot ? "If it goes to a meeting, have" : "Have")} a quorum{whose}";
        var text = quorum switch
        {
            { HasFigure: true, Id: RuleIds.Quorum } => $"{have}: {SayHeads(quorum)}",
            { HasFigure: true } => $"{have} for this vote: {SayHeads(quorum)}",
            { Sources: [_, ..] } and ({ Caution: [_, ..] } or { IsDraft: true }) => $"{have}. {quorum.Caution}".TrimEnd(),
            { IsGiven: true } => $"The rules set no quorum{whose}. Check your law.",
            _ => $"{(quorum.IsDraft ? "Apparat found" : "The reading has")} no quorum{whose}. Check the document and your law.",
        };
        var step = new ProcedureStep(StepTiming.AtTheVote, text, quorum.Sources)
        {
            Kind = StepKind.Quorum,
            Rule = quorum,
            Figures = FiguresOf(quorum, SayOfAll(quorum)),
        };
        return WithRemarks(step, SayHeads);
    }

    private ProcedureStep Vote(RuleRow majority)
    {
        var where =
            card.IsByBallot ? " by ballot"
            : card.IsTiedToKinds ? $" at {Writing.List(card.Kinds.Select(CardSteps.NameOf), "or")}"
            : "";
        var opening = majority switch
        {
            { Readings: [{ IsRejection: true }, ..] } => "It",
            { IsInherited: true, Caution: "" } or { Id: RuleIds.Ordinary } => "The clause states no majority, and an ordinary motion needs",
            _ => "It needs",
        };
        var needs = majority switch
        {
            { HasFigure: true } => $"{opening} {SayVotes(majority, card.Quorum)}",
            { Places: [_, ..] } => "The clause asks for a special majority. Look up how your rules or your law define it.",
            _ => card.IsDrafted ? "The clause states no majority." : majority.Caution,
        };
        var isConfirmed = majority.IsConfirmed && majority.Sources.Intersect(card.Power.Sources).Any();
        var check = card.Power.Certainty == Certainty.PleaseCheck && !isConfirmed ? " Please check that against the clause." : "";
        var step = new ProcedureStep(
            StepTiming.AtTheVote,
            $"Put it to {card.Decider}{where}. {needs}{check}".TrimEnd(),
            card.IsDrafted ? [card.Power.Sources[0], .. majority.Sources.Take(1)] : [.. card.Power.Sources, .. majority.Sources]
        )
        {
            Kind = StepKind.Vote,
            Rule = majority,
            Figures = majority.HasFigure ? FiguresOf(majority, CountVotes(majority, card.Quorum)) : "",
        };
        return WithRemarks(step, row => SayVotes(row, quorum: null));
    }

    private ProcedureStep Decide()
    {
        var text = card.Power switch
        {
            { Key.Body: BodyIds.Automatic } => "It happens without a decision.",
            { Id: RuleIds.Call or RuleIds.CallBoard or RuleIds.Nominate } => $"That is for {card.Decider} to do.",
            _ => $"Put it to {card.Decider}.",
        };
        return new(
            card.Quorum is null ? StepTiming.AtTheVote : StepTiming.Proposal,
            $"{text} {card.Power.Caution}".TrimEnd(),
            card.Power.Sources
        );
    }

    private ProcedureStep WithRemarks(ProcedureStep step, Func<RuleRow, string> say)
    {
        if (step.Rule!.Rivals.FirstOrDefault(other => IsUnlike(other, step.Rule)) is { } rival)
            step = step with
            {
                Text = $"{step.Text} {Writing.Capital(rival.Sources[0].Citation)} may hold in its place: {RowWording.Briefly(rival)}.",
            };
        foreach (var remark in card.Demands.Where(demand => demand.Kind == step.Kind && step.Clauses.Contains(demand.Sources[0])))
            step = step with { Text = $"{step.Text} {remark.Text}" };
        foreach (var same in card.Variants.Where(one => one.Row.Part == step.Rule!.Part).GroupBy(one => say(one.Row)))
            step = step with
            {
                Text = $"{step.Text} At {Writing.List(same.Select(one => CardSteps.NameOf(one.Kind)), "or")}: {same.Key}",
                Clauses = [.. step.Clauses, .. same.SelectMany(one => one.Row.Sources)],
            };
        return step;
    }

    private string SayHeads(RuleRow row) => $"{RowWording.Briefly(row)}{(SayOfAll(row) is { } heads ? $", so {heads}" : "")}{EndOf(row)}";

    private static string FiguresOf(RuleRow row, string? heads) =>
        heads?.Any(char.IsDigit) == true ? $"{RowWording.Briefly(row)}: {heads}" : "";

    private string SayVotes(RuleRow majority, RuleRow? quorum) =>
        $"{RowWording.Briefly(majority)}{(CountVotes(majority, quorum) is [_, ..] numbers ? $": {numbers}" : "")}{EndOf(majority)}";

    private string CountVotes(RuleRow majority, RuleRow? quorum)
    {
        var readings = majority.Readings.Where(reading => !reading.Tests.IsEmpty).ToLookup(DependsOnTurnout);
        var ofAll = SayOfAll(majority with { Readings = [.. readings[false]] });
        var ofVoters = SayByTurnout(majority with { Readings = [.. readings[true]] }, quorum).ToList();
        var ofFewer = ofVoters.SkipLast(form.Tally.Present is null ? 1 : 0).FirstOrDefault("of those who vote");
        return (readings.Count, ofAll) switch
        {
            (< 2, _) => ofAll ?? string.Join(", ", ofVoters),
            (_, null) => "check whether the absent count",
            _ => $"{ofAll} if the absent count, or else {ofFewer}",
        };
    }

    private string? SayOfAll(RuleRow row)
    {
        if (!HasShare(row) || Plan(present: null).Require(row) is not { Safe: { } needed } required)
            return null;
        var leftOut = required.Tests.Min(test => test.Test.LeavesOut);
        return $"{Figure(needed)} of {_size - leftOut}{(leftOut > 0 ? " without the person concerned" : "")}";
    }

    // Unless it is known how many will come, the votes are given for the smallest meeting that can decide, and for a full one.
    private IEnumerable<string> SayByTurnout(RuleRow majority, RuleRow? quorum)
    {
        var act = majority.Readings.Any(reading => reading.Tests.Any(test => test.Of == MeetingNumber.Cast)) ? "vote" : "come";
        var fewest = quorum is null ? null : Plan(present: null).FewestPresent(quorum, majority);
        var isBareQuorum = quorum is not null && Plan(present: null).Require(quorum).Safe == fewest;
        (int? Present, string Words)[] turnouts = form.Tally.Present is { } present
            ? [(present, $"all {present} present vote")]
            :
            [
                (fewest >= _size ? null : fewest, $"only {(isBareQuorum ? "the quorum of " : "")}{fewest} {act}"),
                (_size, $"all {_size} {act}"),
            ];
        return from turnout in turnouts
            where turnout.Present > 1
            let needed = Plan(turnout.Present).Require(majority).Safe
            where needed is not null
            select needed > turnout.Present
                ? $"{Figure(needed.Value)}, which is more than the {turnout.Present} present"
                : $"{Figure(needed.Value)} if {turnout.Words}";
    }

    private MeetingPlanner Plan(int? present) => new(card.Meeting, form with { Tally = form.Tally with { Present = present } });
}
