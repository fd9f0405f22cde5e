namespace Apparat.Simulation;

/// <summary>
/// What members may demand together: a special meeting on a motion, or a vote that only they can start. A contender who would gain by it
/// collects signatures now and then, from those who would vote yes.
/// </summary>
internal sealed class PetitionCollector(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    MeetingSchedule sittings,
    OrdinaryMemberCounts rolls,
    MotionForecastAndTally tally,
    MotionMenu menu,
    MotionsOnNotice motionsOnNotice,
    Situation scene
)
{
    private static readonly Purpose Starting = Purpose.Of("petition");
    private readonly (InitiativeNorm Norm, CompiledRule Rule, int Provision, bool OfTail)[] _initiatives =
    [
        .. compiled
            .Rules.Where(r => r.Provision >= 0 && r.Power is not null)
            .SelectMany(r => r.Effects.All<InitiativeNorm>().Select(s => (s.Effect, r, compiled.ProvisionOf(s.By, r), s.By is Tail)))
            .OrderBy(x => x.r.Key),
    ];

    /// <summary>Members petition for meetings and votes, and those are called that enough have signed for.</summary>
    public void Play()
    {
        if (clock.IsReplaying)
            return;
        Start();
        motionsOnNotice.CallMeetings();
    }

    /// <summary>Whether motions of a rule start by petition alone.</summary>
    public bool Reserves(CompiledRule rule)
    {
        foreach (var (_, own, provision, ofTail) in _initiatives)
        {
            if (ofTail && own.Index == rule.Index && compliance.Decides(provision, rule.Key))
                return true;
        }
        return false;
    }

    private void Start()
    {
        foreach (var (norm, rule, provision, ofTail) in _initiatives)
        {
            var rate = draws[norm.Readiness];
            if (rate <= 0 || !rulebook.IsInForce(rule.Index) || (!ofTail && sittings.Meets(norm.On)))
                continue;
            for (var k = 0; k < compiled.Contenders; k++)
            {
                var person = compiled.Heads[k].Index;
                if (
                    population.IsActive(person)
                    && (rolls.Is(norm.Who.Of.Index) || seats.Sits(person, norm.Who.Of.Index))
                    && draws.Chance.Happens(rate, Starting, compiled.PersonKey[person], clock.Moment, rule.Key)
                    && compliance.Decides(rule.Provision, Key.Mix(rule.Key, compiled.PersonKey[person]))
                    && (!ofTail || compliance.Decides(provision, Key.Mix(rule.Key, compiled.PersonKey[person])))
                )
                    Sign(norm, rule, ofTail, new PersonId(person));
            }
        }
    }

    private void Sign(InitiativeNorm norm, CompiledRule rule, bool ofTail, PersonId starter)
    {
        menu.Open(starter);
        if (ofTail)
            menu.Ask(rule.Power!, rule.Clause, rule.Number);
        else
            AskAll(norm.On.Index);
        if (!menu.Choose(anything: false, out var move, out var power) || motionsOnNotice.Has(compiled.ContentKey(move)))
            return;
        var content = Key.Mix(compiled.ContentKey(move), rule.Key);
        var signed = tally.Support(move, power!, norm.Who.Of, content);
        var needed = norm.Who.Quantity.In(rolls.SizeOf(norm.Who.Of.Index));
        journal.Note(FingerprintEventKind.Petitioned, compiled.PersonKey[starter.Index], (ulong)signed);
        journal.Tell(
            new TraceEntry(new Turn(clock.Turn), TraceKind.Petitioned, move.Target, starter, move.By.Body, rule.Clause, needed, 0, signed)
            {
                Asks = journal.Trace is null ? null : power!.Motion.Wording(scene, move),
            }
        );
        if (signed < needed)
            return;
        var days =
            Math.Max(motionsOnNotice.NoticeOf(rule.Power, content), motionsOnNotice.NoticeOf(power, content)) + (norm.Within?.Days ?? 0);
        motionsOnNotice.PutDown(move, power!, days, called: !ofTail || rule.Power!.Deadline is not null);
    }

    // What a body that is called may decide.
    private void AskAll(int body)
    {
        foreach (var r in rulebook.Powers)
        {
            var rule = compiled.Rules[r];
            if (rule.Power!.Holder.Index != body || rule.Power.IsRegular || Reserves(rule))
                continue;
            if (rule.Provision < 0 || compliance.Decides(rule.Provision, Key.Mix(rule.Key, compiled.Organs[body].Key)))
                menu.Ask(rule.Power, rule.Clause, rule.Number);
            else if (compliance.ReferenceOf(rule.Provision) is PowerEffects reference)
                menu.Ask(reference, rule.Clause, rule.Number);
        }
    }
}
