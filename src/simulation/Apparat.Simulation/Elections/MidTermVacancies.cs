namespace Apparat.Simulation;

/// <summary>Decides which seats that fell vacant during a term are filled now, and by which rule.</summary>
internal sealed class MidTermVacancies(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    SeatTable seats,
    MeetingSchedule sittings,
    MatterQuorumChecker matterQuorums,
    SeatFiller seatFiller
)
{
    private readonly (SuccessionNorm Norm, CompiledRule Rule)[][] _heirs = compiled.EffectsBy<SuccessionNorm>(n => n.Office);

    /// <summary>Heirs move up first. Other seats are filled at once where that takes no meeting, or where the electors meet.</summary>
    public void Fill()
    {
        foreach (var organ in compiled.ElectionOrder)
        {
            foreach (var (_, succession) in _heirs[organ])
            {
                if (rulebook.IsInForce(succession.Index))
                    seatFiller.FillEmpty(organ, succession);
            }
            if (seats.Vacant[organ] == 0 || (rulebook.VacancyRule(organ) ?? rulebook.RenewalRule(organ)) is not { } rule)
                continue;
            if (rule.Selection!.Electors is { } body && (compiled.Organs[body.Index].Counted || !sittings.Meets(body)))
                continue;
            if (!AwaitsCongress(organ) && matterQuorums.AreMet(rule.Effects))
                seatFiller.FillEmpty(organ, rule, MostToFill(organ, rule.Selection), VacantBy(organ, rule.Selection));
        }
    }

    // Whether a congress meets this turn whose elections end the body's term, directly or through other bodies.
    private bool AwaitsCongress(int organ)
    {
        for (
            var tier = 0;
            tier < compiled.Organs.Length && compiled.Organs[organ].Term.Until is { } above && rulebook.RenewalRule(organ) is not null;
            tier++
        )
        {
            organ = above.Index;
            if (compiled.Organs[organ].Counted)
                return sittings.Meets(above);
        }
        return false;
    }

    private int MostToFill(int organ, SelectionEffects rule)
    {
        var (vacant, use) = (seats.Vacant[organ], compiled.Organs[organ].Key);
        if (rule.Batches is [var (batch, batching), ..] && vacant < batch.Seats && compliance.Decides(batching, use))
            return 0;
        return rule.TopUps is [var (topUp, limiting), ..] && compliance.Decides(limiting, use)
            ? Math.Max(0, topUp.Members - (seats.In(organ) - vacant))
            : vacant;
    }

    // The last turn in which a seat may have fallen vacant to be filled now.
    private int VacantBy(int organ, SelectionEffects rule)
    {
        if (rule.Delays is not [var (delay, tail), ..] || !compliance.Decides(tail, compiled.Organs[organ].Key))
            return clock.Turn;
        var turn = clock.Turn;
        while (turn >= 0 && compiled.Scenario.Calendar.AfterDays(new Turn(turn), delay.Length.Days).Index > clock.Turn)
            turn--;
        return turn;
    }
}
