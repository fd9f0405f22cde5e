namespace Apparat.Simulation;

/// <summary>Business that must be decided when it comes: a document that was handed over. If nothing is carried, its default happens.</summary>
internal sealed class DueDocumentBusiness(
    CompiledScenario compiled,
    DeedTracker deeds,
    Clock clock,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    SeatTable seats,
    MeetingSchedule sittings,
    DocumentStates papers,
    DocumentsHeardInPart hearsay,
    WorldEdit editor,
    MotionVoteRunner floor,
    MoverSelector agenda,
    MotionMenu menu,
    MatterQuorumChecker matterQuorums,
    Situation scene
)
{
    public void Run()
    {
        if (clock.IsReplaying)
            return;
        for (var i = 0; i < rulebook.FallingDue.Length; i++)
        {
            var rule = compiled.Rules[rulebook.FallingDue[i]];
            var power = rule.Power!;
            if (!power.IsDue(scene))
                continue;
            // Where nobody can put a motion, the default happens.
            if (compliance.Decides(rule.Provision, rule.Key) && MoverOf(power) is { IsNone: false } setter)
            {
                menu.Open(setter);
                menu.Ask(power, rule.Clause, rule.Number);
                if (menu.Choose(anything: true, out var move, out var chosen) && floor.PutToVote(move, chosen))
                    continue;
            }
            if (power.IsDue(scene))
                ((compliance.ReferenceOf(rule.Provision) as PowerEffects) ?? power).Default?.Happen(scene, editor);
        }
        foreach (var document in compiled.Scenario.Documents)
        {
            if (papers.Awaits(document.Id.Index) && sittings.Meets(document.Audiences[^1]))
                hearsay.Read(document.Id, document.Audiences[^1]);
            if (papers.Asks(document.Id.Index) && document.AsksToRemove is { } office && PutRemoval(document, office))
                papers.Answer(document.Id.Index);
        }
    }

    // The person whom a deed names, or else the one who sets the agenda.
    private PersonId MoverOf(PowerEffects power)
    {
        foreach (var booked in deeds.InForce)
        {
            var deed = booked.Deed;
            if (deed.Kind != InterventionKind.Proposes || deed.Topic != power.Motion.Topic || !deeds.CanAct(booked))
                continue;
            if (scene.Belongs(deed.Person, power.Holder))
            {
                booked.Applied();
                return deed.Person;
            }
            booked.Hinder(Obstacle.NotOffered);
        }
        var setter = agenda.Setter(power.Holder.Index, index: 0);
        return deeds.IsPassive(setter.Index) ? PersonId.None : setter;
    }

    // Once a paper that asks for a removal is read to its widest audience, the motion is put at the next meeting that can decide it. A
    // leak forces no motion, and a successor in the office is not meant. False if it has to wait.
    private bool PutRemoval(HarmfulPaper document, OrganId office)
    {
        var holder = seats.HolderOf(office.Index);
        if (holder != papers.Named(document.Id.Index))
            return true;
        var waits = false;
        foreach (var r in rulebook.Powers)
        {
            var rule = compiled.Rules[r];
            var power = rule.Power!;
            if (!Removes(r, office.Index))
                continue;
            waits = !sittings.Meets(power.Holder) || !matterQuorums.AreMet(power);
            if (waits)
                continue;
            var by = compliance.DecisionOf(power, power.Holder);
            var move = new Move(rule.Clause, rule.Number, PersonId.None, new PersonId(holder), office.Index, 0, by)
            {
                Kind = MoveKind.Removal,
                Bias = -0.5,
            };
            if (compliance.Decides(rule.Provision, compiled.ContentKey(move)))
                floor.PutToVote(move, power);
            break;
        }
        return !waits;
    }

    private bool Removes(int rule, int organ)
    {
        foreach (var influence in compiled.Influences)
        {
            if (
                influence.Rule == rule
                && influence.Hold == Hold.Remove
                && influence.To == organ
                && compliance.ShareNow[influence.Provision] > 0
            )
                return true;
        }
        return false;
    }
}
