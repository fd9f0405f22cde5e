namespace Apparat.Simulation;

/// <summary>
/// Who may stop what a body has carried: the holder of a veto, unless overridden, and any body that must agree. Forecasts allow for both.
/// </summary>
internal sealed class VetoResolver(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    ActingOfficerResolver officers,
    MeetingSchedule sittings,
    MotionForecastAndTally tally
)
{
    private static readonly Purpose Stopping = Purpose.Of("veto");
    private readonly (VetoNorm Norm, CompiledRule Rule)[][] _over = compiled.EffectsBy<VetoNorm>(n => n.Over);

    // Of each veto over the body at hand, the chance that its holder uses it.
    private readonly double[] _objects = new double[compiled.InKeyOrder.Sum(r => r.Effects.Own<VetoNorm>().Count())];
    private readonly bool _any = compiled.Has<VetoNorm>() || compiled.Has<MotionConsent>();

    /// <summary>Whether anybody might stop a motion if it were carried.</summary>
    public bool MayStop(in Move move, PowerEffects? power)
    {
        if (!_any)
            return false;
        foreach (var (norm, rule) in _over[move.By.Body.Index])
        {
            if (HolderOf(norm, rule, move) >= 0 && compliance.ShareNow[rule.Provision] > 0)
                return true;
        }
        foreach (var (_, tail) in power?.Consents ?? [])
        {
            if (ShareOf(tail) > 0)
                return true;
        }
        return false;
    }

    /// <summary>The probability that nobody stops a motion if it is carried. Gathers others than its voters.</summary>
    public double Passes(in Move move, PowerEffects? power)
    {
        var carried = tally.WeighUnhindered(move, power);
        var over = _over[move.By.Body.Index];
        for (var i = 0; i < over.Length; i++)
        {
            var (norm, rule) = over[i];
            _objects[i] = 0;
            if (HolderOf(norm, rule, move) is not (>= 0 and var holder) || compliance.ShareNow[rule.Provision] is not (> 0 and var share))
                continue;
            compliance.Use(rule.Provision);
            _objects[i] = share * (1 - StableMath.Logistic(tally.Gain(move, power, holder, carried)));
        }
        var passes = 1.0;
        for (var i = 0; i < over.Length; i++)
        {
            if (_objects[i] > 0)
                passes *= 1 - (_objects[i] * Upheld(over[i].Norm.By.Index, move));
        }
        foreach (var ((by, days), tail) in power?.Consents ?? [])
        {
            if (ShareOf(tail) is not (> 0 and var share) || IsSilent(by, days))
                continue;
            compliance.Use(compiled.ProvisionOf(tail));
            passes *= 1 - (share * (1 - tally.WeighUnhindered(move with { By = by }, power)));
        }
        return passes;
    }

    /// <summary>
    /// Whether what was just carried is stopped, those who may having foreseen how likely it was to be carried. Called with those who voted
    /// still gathered; gathers others if there is a vote on it.
    /// </summary>
    public bool Stop(in Move move, PowerEffects? power, double carried)
    {
        if (!_any)
            return false;
        foreach (var (norm, rule) in _over[move.By.Body.Index])
        {
            var content = Key.Mix(rule.Key, compiled.ContentKey(move));
            if (HolderOf(norm, rule, move) is not (>= 0 and var holder) || !compliance.Decides(rule.Provision, content))
                continue;
            var gain = tally.Gain(move, power, holder, carried);
            if (draws.Chance.Unit(Stopping, compiled.PersonKey[holder], clock.Moment, content) < StableMath.Logistic(gain))
                continue;
            var overridden = Overridden(norm.By.Index, move, content);
            Tell(compiled.PersonKey[holder], new PersonId(holder), move, rule.Clause, overridden);
            if (!overridden)
                return true;
        }
        foreach (var ((by, days), tail) in power?.Consents ?? [])
        {
            if (IsSilent(by, days))
                continue;
            var content = Key.Mix(compiled.Organs[by.Body.Index].Key, compiled.ContentKey(move));
            if (!compliance.Decides(tail, content) || tally.Agree(move with { By = by }, content, power))
                continue;
            Tell(compiled.Organs[by.Body.Index].Key, PersonId.None, move, move.Clause, overridden: false);
            return true;
        }
        return false;
    }

    // Nobody vetoes their own motion. -1 if nobody can veto.
    private int HolderOf(VetoNorm norm, CompiledRule rule, in Move move) =>
        !norm.Overrides
        && rulebook.IsInForce(rule.Index)
        && officers.ActorOf(norm.By.Index) is >= 0 and var holder
        && population.IsActive(holder)
        && holder != move.Sponsor.Index
            ? holder
            : -1;

    private double Upheld(int office, in Move move)
    {
        var upheld = 1.0;
        foreach (var (norm, rule) in _over[office])
        {
            if (!MayOverride(norm, rule) || compliance.ShareNow[rule.Provision] is not (> 0 and var share))
                continue;
            compliance.Use(rule.Provision);
            upheld *= 1 - (share * tally.WeighUnhindered(move with { By = compliance.DecisionOf(rule.Effects, norm.By) }, null));
        }
        return upheld;
    }

    private bool Overridden(int office, in Move move, ulong content)
    {
        foreach (var (norm, rule) in _over[office])
        {
            if (!MayOverride(norm, rule) || !compliance.Decides(rule.Provision, content))
                continue;
            if (tally.Agree(move with { By = compliance.DecisionOf(rule.Effects, norm.By) }, Key.Mix(content, rule.Key)))
                return true;
        }
        return false;
    }

    private bool MayOverride(VetoNorm norm, CompiledRule rule) =>
        norm.Overrides && rulebook.IsInForce(rule.Index) && sittings.Meets(norm.By);

    // A body that may only object in time and does not meet has not objected.
    private bool IsSilent(in Decision by, int? days) => days is { } within && !sittings.MeetsWithin(by.Body, within);

    private double ShareOf(Provision tail) => compiled.ProvisionOf(tail) is >= 0 and var provision ? compliance.ShareNow[provision] : 1;

    private void Tell(ulong by, PersonId holder, in Move move, ClauseId clause, bool overridden)
    {
        journal.Note(FingerprintEventKind.Vetoed, by, overridden ? 1u : 0);
        journal.Tell(new TraceEntry(new Turn(clock.Turn), TraceKind.Vetoed, move.Target, holder, move.By.Body, clause, overridden ? 1 : 0));
    }
}
