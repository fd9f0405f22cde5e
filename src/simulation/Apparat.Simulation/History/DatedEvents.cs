namespace Apparat.Simulation;

/// <summary>What is dated happens, by date.</summary>
internal sealed class DatedEvents(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    Clock clock,
    RunJournal journal,
    WorldEdit editor,
    Situation scene
)
{
    public void Run()
    {
        foreach (var (turn, happening, key) in compiled.Events)
        {
            if (turn != clock.Turn || LacksItsClause(happening.Happening))
                continue;
            journal.Note(FingerprintEventKind.Happened, key, 0);
            if (journal.Trace is not null)
                journal.Tell(
                    new TraceEntry(new Turn(turn), TraceKind.Happened, PersonId.None, PersonId.None, default, default, NumberOf(happening))
                );
            happening.Happening.Happen(scene, editor);
        }
    }

    // A recorded change of size was decided under the clause that allows it, and does not happen once that is struck.
    private bool LacksItsClause(Happening happening)
    {
        if (happening is not ISizeChange change)
            return false;
        var struck = false;
        foreach (var rule in compiled.Rules)
        {
            if (rule.Provision < 0 || rule.Provision >= compiled.FirstEnacted || (rule.Rule as Power)?.Resizes != change.Organ)
                continue;
            struck = compliance.ShareNow[rule.Provision] <= 0;
            if (struck)
                continue;
            compliance.Use(rule.Provision);
            break;
        }
        return struck;
    }

    private int NumberOf(HistoricalEvent happening)
    {
        var events = compiled.Scenario.Events;
        var i = 0;
        while (!ReferenceEquals(events[i], happening))
            i++;
        return i;
    }
}
