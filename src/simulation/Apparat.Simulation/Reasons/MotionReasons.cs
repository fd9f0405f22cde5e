namespace Apparat.Simulation;

/// <summary>Finds why somebody moves against a person, by having them choose again with one thing changed.</summary>
internal sealed class MotionReasons(SimulationState state)
{
    private readonly Suppositions _suppose = new(state);

    // By the content of the motion, since it may be put months after it was chosen.
    private readonly Dictionary<(PersonId Mover, ulong Content), Reason> _found = [];

    public void Find(Move move, Func<bool> isChosen)
    {
        if (move.Target.IsNone)
            return;
        int[] victims = [.. move.Struck.Select(state.Compiled.HeadNumber).Where(head => head >= 0)];
        if (state.Population.Standing[move.Target.Index] == Standing.Expelled && victims is [var expelled, ..])
            _found[Key(move)] = new(new(state.Struggle.Recants(expelled) ? CauseKind.Recanted : CauseKind.Unrepentant, move.Target));
        else
            _found[Key(move)] = Suspect.Try([.. Motives(move, victims)], [.. Occasions(move.Target, victims)], isChosen);
    }

    public void Prompts(Move move, ChoiceCause cause) => _found[Key(move)] = new(cause);

    /// <summary>Null if it has no mover or no target.</summary>
    public Reason? Take(Move move) =>
        move.Sponsor.IsNone || move.Target.IsNone ? null
        : _found.Remove(Key(move), out var reason) ? reason
        : state.Deeds.All.ToArray().Any(given => given.Deed.Kind == InterventionKind.Moves && given.Deed.Person == move.Sponsor)
            ? new(new(CauseKind.Given))
        : null;

    private (PersonId, ulong) Key(in Move move) => (move.Sponsor, state.Compiled.ContentKey(move));

    private IEnumerable<Suspect> Motives(Move move, int[] victims)
    {
        var (mover, blocs, contenders) = (move.Sponsor, state.Blocs, state.Compiled.Contenders);
        if (victims.Any(victim => state.Loyalties.HostilityTo(mover.Index, victim) > 0))
            yield return new(new(CauseKind.Grudge, move.Target), () => ForEach(victims, victim => _suppose.NoGrudge(mover, victim)));
        if (!state.Compiled.IsContender(mover.Index))
            yield break;
        var (own, rivals) = (state.Compiled.HeadNumber(mover), Array.FindAll(victims, victim => victim < contenders));
        // Fear is measured against the greatest threat, so a trace of one must be left elsewhere.
        yield return new(new(CauseKind.Fear, move.Target), () =>
            ForEach([own, .. rivals], k => Suppositions.Value(blocs.Threat, (own * contenders) + k, k == own ? 1e-9 : 0))
        );
        if (rivals.Any(rival => blocs.AreOpposed(own, rival)))
            yield return new(new(CauseKind.Alliance, blocs.Side[own] == AllianceSide.Target ? mover : move.Target), () =>
                ForEach([.. Enumerable.Range(0, contenders)], k => Suppositions.Value(blocs.Side, k, AllianceSide.Neutral))
            );
    }

    private IEnumerable<Suspect> Occasions(PersonId target, int[] victims)
    {
        var ledger = state.Sanctions;
        if (victims.Any(victim => ledger.OriginsOf(victim).WithoutRevolt < ledger.Offences(victim)))
            yield return new(new(CauseKind.Revolt, target), () => With(victim => ledger.OriginsOf(victim).WithoutRevolt));
        if (victims.Any(victim => ledger.OriginsOf(victim).WithoutBan < ledger.Offences(victim)))
            yield return new(new(CauseKind.Faction, target), () => With(victim => ledger.OriginsOf(victim).WithoutBan));
        if (victims.Any(victim => ledger.Offences(victim) > 0))
            yield return new(new(CauseKind.Offences, target, victims.Min(victim => ledger.OriginsOf(victim).Defeats)), () => With(_ => 0));
        if (!state.Deeds.InForce.IsEmpty)
            yield return new(new(CauseKind.Given), () => _suppose.Deeds([]));

        Action With(Func<int, int> offences) => ForEach(victims, victim => _suppose.Offences(victim, offences(victim)));
    }

    private static Action ForEach(int[] heads, Func<int, Action> change) =>
        Suspect.All(heads.Select<int, Func<Action>>(head => () => change(head)));
}
