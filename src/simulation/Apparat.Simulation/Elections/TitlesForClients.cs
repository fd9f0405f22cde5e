namespace Apparat.Simulation;

/// <summary>A chief who is chosen for a second title may leave it to a client.</summary>
internal sealed class TitlesForClients(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    SeatTable seats,
    CandidateFinder candidates
)
{
    private readonly (TitleForClient Effect, CompiledRule Rule)[][] _customs = compiled.EffectsBy<TitleForClient>(t => t.Title);

    /// <summary>The person to whom the winner of a seat leaves it; nobody if the winner takes it.</summary>
    public PersonId HandOn(PersonId winner, Seat seat, RuleEffects? filling)
    {
        foreach (var (custom, rule) in _customs[seat.Organ.Index])
        {
            if (
                compiled.HeadNumber(winner) is not (>= 0 and var chief)
                || !seats.Sits(winner.Index, custom.Office.Index)
                || !compliance.Decides(rule.Provision, compiled.PersonKey[winner.Index], since: 0)
                || candidates.ClosestTo(chief, seat, filling) is not { IsNone: false } client
            )
                continue;
            journal.Tell(new(new(clock.Turn), TraceKind.HandedOn, client, winner, seat.Organ, rule.Clause));
            return client;
        }
        return PersonId.None;
    }
}
