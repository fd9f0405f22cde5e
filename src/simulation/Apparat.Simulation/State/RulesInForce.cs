namespace Apparat.Simulation;

/// <summary>The rules in force, by what they do: which fills an organ at renewals, which fills vacancies, which powers may be moved.</summary>
internal sealed class RulesInForce(CompiledScenario compiled, ProvisionCompliance compliance)
{
    private readonly int[] _renewal = new int[compiled.Organs.Length];
    private readonly int[] _vacancy = new int[compiled.Organs.Length];
    private readonly bool[] _inForce = new bool[compiled.Rules.Length];
    private readonly PowerGroup _powers = new(compiled, _ => true);
    private readonly PowerGroup _weighing = new(compiled, r => r.Power!.Bias is not null);
    private readonly PowerGroup _regular = new(compiled, r => r.Power!.IsRegular);
    private readonly PowerGroup _offering = new(compiled, r => !r.Power!.IsRegular && Says(compiled, r, p => p.Motion.Propose is not null));
    private readonly PowerGroup _due = new(compiled, r => r.Power!.Due is not null);
    private readonly PowerGroup _routines = new(compiled, r =>
        r.Power!.Routine is not { IsSlow: true } && Says(compiled, r, p => p.Routine is not null)
    );
    private readonly PowerGroup _slowRoutines = new(compiled, r => r.Power!.Routine is { IsSlow: true });

    /// <summary>The rule in force for each sentence of the charter.</summary>
    public int[] ActiveRule { get; } = new int[compiled.FirstRules.Length];

    /// <summary>The rules that are powers.</summary>
    public ReadOnlySpan<int> Powers => _powers.InForce;

    /// <summary>Those of them that weigh on votes of every kind.</summary>
    public ReadOnlySpan<int> WeighingOnVotes => _weighing.InForce;

    /// <summary>Those that may be raised at every meeting of their holder.</summary>
    public ReadOnlySpan<int> Regular => _regular.InForce;

    /// <summary>The others of which motions are made.</summary>
    public ReadOnlySpan<int> OfferingMotions => _offering.InForce;

    /// <summary>Those that must be decided in some months.</summary>
    public ReadOnlySpan<int> FallingDue => _due.InForce;

    /// <summary>Those that work turn by turn without a motion, but for <see cref="SlowRoutines"/>.</summary>
    public ReadOnlySpan<int> Routines => _routines.InForce;

    /// <summary>Those of them that move opinions and membership: they come after the others.</summary>
    public ReadOnlySpan<int> SlowRoutines => _slowRoutines.InForce;

    /// <summary>The rule by which an organ is renewed; null if nobody fills it.</summary>
    public CompiledRule? RenewalRule(int organ) => _renewal[organ] < 0 ? null : compiled.Rules[_renewal[organ]];

    /// <summary>The rule that fills vacancies of an organ between renewals; null if it has none of its own.</summary>
    public CompiledRule? VacancyRule(int organ) => _vacancy[organ] < 0 ? null : compiled.Rules[_vacancy[organ]];

    /// <summary>Whether a rule is in force.</summary>
    public bool IsInForce(int rule) => _inForce[rule];

    public void Reset()
    {
        compiled.FirstRules.CopyTo(ActiveRule, 0);
        RulesChanged();
    }

    public void Strike(ClauseId clause)
    {
        foreach (var r in ActiveRule)
        {
            if (compiled.Rules[r].Clause == clause)
                compliance.Repeal(compiled.Rules[r]);
        }
    }

    public void Replace(ClauseId clause, CompiledRule next)
    {
        Strike(clause);
        foreach (ref var r in ActiveRule.AsSpan())
        {
            if (compiled.Rules[r].Clause == clause && compiled.Rules[r].Number == 0)
                r = next.Index;
        }
        compliance.Enact(next);
        RulesChanged();
    }

    private void RulesChanged()
    {
        Array.Clear(_inForce);
        Array.Fill(_renewal, -1);
        Array.Fill(_vacancy, -1);
        foreach (var r in ActiveRule)
        {
            _inForce[r] = true;
            foreach (var organ in compiled.Rules[r].Selection?.Fills ?? [])
                Fill(organ.Index, r, compiled.Rules[r].Selection!);
        }
        foreach (var group in (ReadOnlySpan<PowerGroup>)[_powers, _weighing, _regular, _offering, _due, _routines, _slowRoutines])
            group.Gather(ActiveRule);
    }

    // Of several rules that fill an organ the first counts, and one with electors before one without.
    private void Fill(int organ, int rule, SelectionEffects selection)
    {
        ref var slot = ref (selection.OnlyVacancies ? ref _vacancy[organ] : ref _renewal[organ]);
        if (slot < 0 || (selection.Electors is not null && compiled.Rules[slot].Selection!.Electors is null))
            slot = rule;
    }

    // Whether something holds of a rule, or of what decides in its place.
    private static bool Says(CompiledScenario compiled, CompiledRule rule, Func<PowerEffects, bool> says) =>
        says(rule.Power!)
        || (
            rule.Provision >= 0
            && new[] { compiled.Provisions[rule.Provision].Reference, compiled.Provisions[rule.Provision].Successor }
                .OfType<PowerEffects>()
                .Any(says)
        );

    /// <summary>Powers of one kind, in the order of the rules in force.</summary>
    private sealed class PowerGroup(CompiledScenario compiled, Func<CompiledRule, bool> belongs)
    {
        private readonly bool[] _belongs = Array.ConvertAll(compiled.Rules, r => r.Power is not null && belongs(r));
        private readonly int[] _rules = new int[compiled.Rules.Length];
        private int _count;

        public ReadOnlySpan<int> InForce => _rules.AsSpan(0, _count);

        public void Gather(int[] active)
        {
            _count = 0;
            foreach (var rule in active)
            {
                if (_belongs[rule])
                    _rules[_count++] = rule;
            }
        }
    }
}
