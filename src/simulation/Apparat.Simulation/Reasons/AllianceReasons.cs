namespace Apparat.Simulation;

/// <summary>Finds why contenders join and leave an alliance, by having them choose again with one thing changed.</summary>
internal sealed class AllianceReasons(SimulationState state, Action<Aside> note)
{
    private readonly Suppositions _suppose = new(state);
    private readonly PersonId[] _heads = state.Compiled.Heads;
    private readonly Reason?[] _joined = new Reason?[state.Compiled.Contenders];

    // As they were when sides were last taken.
    private TrackedDeed[] _deeds = [];
    private uint _lyingLow;
    private double[] _believed = [];
    private double[] _prestige = [];

    private int[] Active => [.. state.Contest.StillActive];

    public Reason? WhyJoined(int contender) => _joined[contender];

    public void Find(Action choose)
    {
        AllianceSide[] before = [.. state.Blocs.Side];
        var now = Sides();
        var (oldTarget, target) = (Array.IndexOf(before, AllianceSide.Target), Array.IndexOf(now, AllianceSide.Target));
        Array.Clear(_joined);
        foreach (var k in Active)
        {
            if (Opposes(before, k, oldTarget) && !Opposes(now, k, oldTarget) && CouldStay(oldTarget))
            {
                var why = Why(MotivesToLeave(k, oldTarget, before), OccasionsToLeave(k, oldTarget, target), k, oldTarget, joins: false);
                note(new Parting(_heads[k], _heads[oldTarget], why));
            }
            if (Opposes(now, k, target) && !Opposes(before, k, target))
                _joined[k] = Why(MotivesToJoin(k, target, now), OccasionsToJoin(k, oldTarget, target), k, target, joins: true);
        }
        (_deeds, _lyingLow) = ([.. state.Deeds.InForce], state.Submissions.LyingLow);
        (_believed, _prestige) = ([.. state.Blocs.Believed], [.. Enumerable.Range(0, _heads.Length).Select(Prestige)]);

        Reason Why(List<Suspect> motives, List<Suspect> occasions, int k, int against, bool joins) =>
            state.Compiled.Scenario.Alliances.IsFixed
                ? new(new(CauseKind.Given))
                : Suspect.Try(motives, occasions, () => Opposes(Sides(), k, against) == joins);

        AllianceSide[] Sides()
        {
            var putBack = _suppose.Deeds([.. state.Deeds.InForce]);
            choose();
            putBack();
            AllianceSide[] chosen = [.. state.Blocs.Side];
            before.CopyTo(state.Blocs.Side, 0);
            return chosen;
        }
    }

    private static bool Opposes(AllianceSide[] sides, int k, int target) =>
        target >= 0 && (sides[k], sides[target]) == (AllianceSide.Bloc, AllianceSide.Target);

    // An alliance whose target has lost the prize has simply won, and under a founder's eye there is none.
    private bool CouldStay(int target) =>
        state.Contest.Active(target) && state.Seats.Sits(_heads[target].Index, state.Compiled.Question.Prize) && !state.Founders.Watch;

    private List<Suspect> MotivesToJoin(int k, int target, AllianceSide[] sides)
    {
        List<Suspect> suspects = [.. Disagreements(k, target), .. Allies(k, sides).SelectMany(ally => Friendship(k, ally))];
        suspects.AddRange(Grudge(k, target));
        var others = Array.FindAll(Active, other => other != target);
        var (following, prestige) = (others.Average(other => state.Blocs.Believed[other]), others.Average(Prestige));
        if (state.Blocs.Believed[target] > following)
            suspects.Add(new(new(CauseKind.Following, _heads[target]), () => _suppose.Following(target, following)));
        if (Prestige(target) > prestige)
            suspects.Add(new(new(CauseKind.Fame, _heads[target]), () => _suppose.Trait(_heads[target], Trait.Prestige, prestige)));
        return suspects;
    }

    private List<Suspect> MotivesToLeave(int k, int target, AllianceSide[] sides) =>
        [
            .. Friendship(k, target),
            .. Allies(k, sides).SelectMany(ally => Disagreements(k, ally)),
            .. Allies(k, sides).SelectMany(ally => Grudge(k, ally)),
            new(new(CauseKind.Weaker, _heads[target]), () => Seems(target, _believed[target], _prestige[target])),
        ];

    private List<Suspect> OccasionsToJoin(int k, int oldTarget, int target)
    {
        List<Suspect> suspects = [.. Deeds()];
        if ((_lyingLow >> k & 1) != 0)
            suspects.Add(new(new(CauseKind.TruceEnded, _heads[k]), () => _suppose.LyingLow(k, liesLow: true)));
        if (oldTarget >= 0 && state.Submissions.LiesLow(_heads[oldTarget]))
            suspects.AddRange(NewTarget(oldTarget, target));
        return suspects;
    }

    private List<Suspect> OccasionsToLeave(int k, int oldTarget, int target)
    {
        List<Suspect> suspects = [.. Deeds()];
        if (state.Submissions.LiesLow(_heads[k]))
            suspects.Add(new(new(CauseKind.LyingLow, _heads[k]), () => _suppose.LyingLow(k, liesLow: false)));
        return [.. suspects, .. NewTarget(oldTarget, target)];
    }

    private IEnumerable<Suspect> Deeds()
    {
        TrackedDeed[] inForce = [.. state.Deeds.InForce];
        if (inForce.Length > 0)
            yield return new(new(CauseKind.Given), () => _suppose.Deeds([]));
        if (_deeds.Except(inForce).Any())
            yield return new(new(CauseKind.DeedEnded), () => _suppose.Deeds(_deeds.Union(inForce)));
    }

    // Without it, the old target still looks the greatest threat by far.
    private IEnumerable<Suspect> NewTarget(int old, int target)
    {
        if (old != target)
            yield return new(new(CauseKind.NewTarget, _heads[old]), () =>
                Suspect.All(() => _suppose.LyingLow(old, liesLow: false), () => Seems(old, following: 1, prestige: 1))
            );
    }

    private Action Seems(int contender, double following, double prestige) =>
        Suspect.All(() => _suppose.Following(contender, following), () => _suppose.Trait(_heads[contender], Trait.Prestige, prestige));

    private IEnumerable<Suspect> Disagreements(int k, int other) =>
        from issue in Enumerable.Range(0, state.Compiled.Issues)
        let view = state.Scene.Position(_heads[other], issue)
        let gap = Math.Abs(state.Scene.Position(_heads[k], issue) - view)
        where gap >= SettledQuestionsAndBans.WorthAFight
        orderby state.Scene.IsOpen(issue) descending, gap descending
        select new Suspect(
            new(CauseKind.Policy, _heads[other], issue)
            {
                Views = (state.Scene.Position(_heads[k], issue), view),
                IsUnspoken = !state.Scene.IsOpen(issue),
            },
            () => _suppose.Trait(_heads[k], Trait.Issue1 + issue, view)
        );

    private IEnumerable<Suspect> Friendship(int k, int friend)
    {
        if (state.Loyalties.LoyaltyTo(_heads[k].Index, friend) >= state.Loyalties.WeakestTie)
            yield return new(new(CauseKind.Friend, _heads[friend]), () => _suppose.NoLoyalty(_heads[k], friend));
    }

    // A grudge on either side keeps two people apart.
    private IEnumerable<Suspect> Grudge(int k, int other)
    {
        if (state.Loyalties.HostilityTo(_heads[k].Index, other) + state.Loyalties.HostilityTo(_heads[other].Index, k) > 0)
            yield return new(new(CauseKind.Grudge, _heads[other]), () =>
                Suspect.All(() => _suppose.NoGrudge(_heads[k], other), () => _suppose.NoGrudge(_heads[other], k))
            );
    }

    private IEnumerable<int> Allies(int k, AllianceSide[] sides) => Active.Where(ally => ally != k && sides[ally] == AllianceSide.Bloc);

    private double Prestige(int head) => state.Population.TraitOf(_heads[head].Index, Trait.Prestige);
}
