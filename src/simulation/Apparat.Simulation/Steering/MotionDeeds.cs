namespace Apparat.Simulation;

/// <summary>Motions that a deed asks for. They come from the same menu as any other, and need a meeting and a place on its agenda.</summary>
internal sealed class MotionDeeds(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    MeetingSchedule sittings,
    DeedTracker deeds,
    MotionForecastAndTally tally,
    MotionVoteRunner floor,
    MoverSelector agenda,
    PetitionCollector petitions,
    MotionMenu menu,
    Situation scene
)
{
    // Its own item of the agenda, so that the draws for the other items stay as they are.
    private const int Item = -2;

    private string?[] Verbs => field ??= [.. compiled.Rules.Select(r => MotionVerb.Of(r.Rule, compiled.Organs))];

    /// <summary>Takes the next motion that can be put now; false if there is none.</summary>
    public bool Next(out Move move, out PowerEffects? power)
    {
        foreach (var booked in deeds.InForce)
        {
            var asks = booked.Deed is { Kind: InterventionKind.Moves } or { Kind: InterventionKind.Proposes, Topic.Document: null };
            if (!asks || booked.Occasions > 0 || !deeds.CanAct(booked) || Best(booked) is not { } best)
                continue;
            booked.Applied();
            (move, power) = (best.Move, best.Rule.Power);
            return true;
        }
        (move, power) = (default, null);
        return false;
    }

    /// <summary>What a person could move if the body met today: on policy, or else on people and bodies.</summary>
    /// <remarks>Rules offer motions only against contenders, so one against the holder of <c>office</c> is added.</remarks>
    public List<AvailableMotion> OpenTo(PersonId mover, bool onPolicy = false, OrganId? office = null)
    {
        var open = new List<AvailableMotion>();
        foreach (var r in rulebook.Powers)
        {
            var (rule, power) = (compiled.Rules[r], compiled.Rules[r].Power!);
            var speaks =
                scene.Belongs(mover, power.Holder) || (compiled.Organs[power.Holder.Index].Counted && compiled.HeadNumber(mover) >= 0);
            var isAskedFor = onPolicy ? power.Motion.Topic is { Document: null } : Verbs[r] is not null;
            if (!isAskedFor || !speaks || power.IsIdle(scene) || petitions.Reserves(rule))
                continue;
            if (rule.Provision >= 0 && compliance.ShareNow[rule.Provision] <= 0)
                continue;
            menu.Open(mover);
            menu.Ask(power, rule.Clause, rule.Number);
            if (office is { } post && rule.Rule.Influences.Any(i => i.Hold == Hold.Remove && i.To == post) && HolderOf(post) != mover)
                menu.AddRemoval(power, HolderOf(post), post);
            for (var i = 0; i < menu.Count; i++)
            {
                if (menu[i].Move.Second.IsNone)
                    open.Add(new(menu[i].Move, rule, Verbs[r]));
            }
        }
        return open;
    }

    /// <summary>The open motions that a deed asks for.</summary>
    public List<AvailableMotion> MeantBy(Intervention deed) =>
        deed switch
        {
            { Topic: { } topic } => OpenTo(deed.Person, onPolicy: true).FindAll(m => VotingDeeds.ChangesPolicy(m.Move, topic.Issue)),
            { Verb: MotionVerb.Remove, Other.IsNone: true, Body: { } office } => OpenTo(deed.Person, office: office)
                .FindAll(m => IsMeant(deed with { Other = HolderOf(office) }, m)),
            _ => OpenTo(deed.Person).FindAll(m => IsMeant(deed, m)),
        };

    private PersonId HolderOf(OrganId office) => scene.Holders(office) is [var holder] ? holder : PersonId.None;

    private AvailableMotion? Best(TrackedDeed booked)
    {
        var (mover, meant) = (booked.Deed.Person.Index, MeantBy(booked.Deed));
        var due = meant.FindAll(m =>
            sittings.Meets(m.Move.By.Body)
            && (m.Rule.Provision < 0 || compliance.Decides(m.Rule.Provision, Key.Mix(m.Rule.Key, compiled.PersonKey[mover])))
        );
        if (meant.Count == 0)
            booked.Hinder(Obstacle.NotOffered);
        if (due.RemoveAll(m => VotingDeeds.IsAttack(m.Move) && agenda.Holder(m.Move.By.Body.Index, Item) == m.Move.Target) > 0)
            booked.Hinder(Obstacle.KeptOffAgenda);
        return due.MaxBy(m => floor.Score(m.Move, m.Rule.Power!, mover, Math.Abs(tally.Worth(m.Move, m.Rule.Power!, mover))));
    }

    private bool IsMeant(Intervention deed, AvailableMotion motion) =>
        motion.Move.Target == deed.Other
        && (deed.Verb is null ? VotingDeeds.IsAttack(motion.Move) : deed.Verb == motion.Verb)
        && (deed.Body is not { } body || body.Index == motion.Move.Object || compiled.Organs[motion.Move.Object].PartOf == body);
}

/// <summary>A motion, the rule that offers it, and the verb by which a deed names it.</summary>
internal sealed record AvailableMotion(Move Move, CompiledRule Rule, string? Verb);
