namespace Apparat.Simulation;

/// <summary>What every meeting may settle before anything contentious: how many are to be elected. A congress sends its delegates first.</summary>
internal sealed class RegularBusiness(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    MeetingSchedule sittings,
    MoverSelector agenda,
    MotionMenu menu,
    MotionsOnNotice motionsOnNotice,
    EndOfTermElections renewals,
    Situation scene
)
{
    private const int Item = -1;

    public void Run()
    {
        if (clock.IsReplaying)
            return;
        for (var i = 0; i < rulebook.Regular.Length; i++)
        {
            var rule = compiled.Rules[rulebook.Regular[i]];
            var power = rule.Power!;
            if (!sittings.Meets(power.Holder) || power.IsIdle(scene))
                continue;
            renewals.Assemble(power.Holder.Index);
            var setter = agenda.Setter(power.Holder.Index, Item);
            if (setter.IsNone)
                continue;
            menu.Open(setter);
            if (rule.Provision < 0 || compliance.Decides(rule.Provision, rule.Key))
                menu.Ask(power, rule.Clause, rule.Number);
            else if (compliance.ReferenceOf(rule.Provision) is PowerEffects reference)
                menu.Ask(reference, rule.Clause, rule.Number);
            if (menu.Choose(anything: false, out var move, out var by))
                motionsOnNotice.PutNowOrLater(move, by);
        }
    }
}
