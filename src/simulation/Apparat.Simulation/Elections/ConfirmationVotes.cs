namespace Apparat.Simulation;

/// <summary>Bodies that must agree before a chosen person takes a seat.</summary>
internal sealed class ConfirmationVotes(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    MeetingSchedule sittings,
    MotionForecastAndTally tally
)
{
    private readonly (SeatConfirmation Effect, CompiledRule Rule)[][] _confirming = compiled.EffectsBy<SeatConfirmation>(c => c.Organ);

    /// <summary>Whether all bodies agree that confirm those chosen for this seat. The head, if not -1, backs the person.</summary>
    public bool AllAgree(Seat seat, PersonId person, int head)
    {
        foreach (var (_, rule) in _confirming[seat.Organ.Index])
        {
            if (
                rulebook.IsInForce(rule.Index)
                && compliance.Decides(rule.Provision, compiled.SeatKey[compiled.Flat(seat)])
                && !Agrees(compliance.DecisionOf(rule.Effects, rule.Power!.Holder), seat, person, rule.Effects, head)
            )
                return false;
        }
        return true;
    }

    /// <summary>Whether one body agrees; the qualifiers of a rule say what silence means.</summary>
    public bool Agrees(Decision by, Seat seat, PersonId person, RuleEffects? rule, int head)
    {
        if (person.IsNone)
            return false;
        foreach (var ((granted, days), tail) in rule?.Silences ?? [])
        {
            if (compliance.Decides(tail, compiled.SeatKey[compiled.Flat(seat)]) && !sittings.MeetsWithin(by.Body, days))
                return granted;
        }

        var sponsor = head < 0 ? PersonId.None : compiled.Heads[head];
        var question = new Move(new ClauseId(""), 0, sponsor, PersonId.None, seat.Organ.Index, 0, by);
        return tally.Agree(question, Key.Mix(compiled.SeatKey[compiled.Flat(seat)], compiled.PersonKey[person.Index]));
    }
}
