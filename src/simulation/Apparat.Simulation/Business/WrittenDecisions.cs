namespace Apparat.Simulation;

/// <summary>Motions that are sent round for signatures between meetings. They come up as often as at meetings, at most one a turn in each body.</summary>
internal sealed class WrittenDecisions(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    MeetingSchedule sittings,
    MotionVoteRunner floor,
    MoverSelector agenda,
    MotionMenu menu,
    PetitionCollector petitions,
    Situation scene
)
{
    private static readonly Purpose Raising = Purpose.Of("motion in writing");

    private readonly (WrittenConsentNorm Norm, CompiledRule Rule, CompiledRule[] Powers)[] _consents =
    [
        .. from rule in compiled.InKeyOrder
        from norm in rule.Effects.Own<WrittenConsentNorm>()
        select (norm, rule, Array.FindAll(compiled.InKeyOrder, r => r.Power?.Holder == norm.Body && norm.Covers(r.Rule))),
    ];

    public void Run()
    {
        foreach (var (norm, rule, powers) in _consents)
        {
            if (clock.IsReplaying || sittings.Meets(norm.Body) || !compliance.Decides(rule.Provision, rule.Key))
                continue;
            var raised = draws.Chance.Poisson(draws[compiled.Scenario.Pace.Motions] * clock.Months, Raising, rule.Key, clock.Moment);
            if (raised == 0 || agenda.Setter(norm.Body.Index, index: 0) is not { IsNone: false } mover)
                continue;
            menu.Signatures =
                rule.Effects.VoteShapes.Length == 0
                    ? norm.Majority
                    : compliance.DecisionOf(rule.Effects, norm.Body).Majority with
                    {
                        Base = MajorityBase.Members,
                    };
            menu.Open(mover);
            foreach (var power in powers)
            {
                if (MayUse(mover, power))
                    menu.Ask(power.Power!, power.Clause, power.Number);
            }
            if (menu.Choose(anything: false, out var move, out var chosen))
                floor.PutToVote(move, chosen);
        }
    }

    private bool MayUse(PersonId mover, CompiledRule rule) =>
        rulebook.IsInForce(rule.Index)
        && !rule.Power!.IsIdle(scene)
        && !petitions.Reserves(rule)
        && compliance.Decides(rule.Provision, Key.Mix(rule.Key, compiled.PersonKey[mover.Index]));
}
