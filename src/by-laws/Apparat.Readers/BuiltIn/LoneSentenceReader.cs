namespace Apparat.Readers;

/// <summary>Finds the rules on seats, ties and proxies whose sentence says nothing else. No list has all the ways to limit one, so any further word counts as one.</summary>
/// <param name="text">The sentences of the document.</param>
/// <param name="bodies">A rulebook with the names of its bodies.</param>
internal sealed class LoneSentenceReader(RuleIndex text, Rulebook bodies)
{
    public Row AddTo(Row row)
    {
        if (!text.IsWhole || ClaimOf(row) is not { } claim || text.Of(row) is not [var source])
            return row;
        var isAlone = PlainClaim.In(source.Stems, bodies) == claim && !text.All.Any(other => other != source && MayLimit(other, source));
        return isAlone ? row with { StandsAlone = true } : row;
    }

    // A power is too often limited by a heading or a distant clause, so only a FreeRow frees it.
    private static PlainClaim? ClaimOf(Row row) =>
        row switch
        {
            ProxyRow => new(row.Key.Body, PlainClaim.Proxies),
            SeatRow { Groups: [var all] } seats => new(all.By.Id, RuleIds.On(RuleIds.Elect, seats.Body)),
            RuleRow { Part: MeetingRuleKind.Tie } => new(BodyIds.Chair, RuleIds.Tie),
            BodyRow or NameRow or SizeRow or SeatRow or OwnSeatRow or MethodRow => null,
            TermRow or TermLimitRow or RetirementRow or LeadRow => null,
            RuleRow or WaitRow or IntervalRow or DeliveryRow or MonthRow or PowerRow or DecidersRow or WayRow or EntrenchmentRow => null,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => null,
        };

    private static bool MayLimit(RuleSentence other, RuleSentence source)
    {
        var subjects = source.Subjects.Intersect([.. DecisionSubjects.All, Subject.Tie, Subject.Proxy]);
        var follows = other.Index == source.Index + 1;
        var goesOn = RuleIndex.AreOneClause(other, source) || other.Cues.Overlaps([Cue.Negation, Cue.Exception, Cue.Approval]);
        return other.Subjects.Overlaps(subjects) || other.Cues.Contains(Cue.OnOtherClause) || (follows && goesOn);
    }
}
