namespace Apparat.Model;

/// <summary>
/// Turns the hooks that a word of version 0.1 overrides into effects. The hooks stand beside this file; where a word does not override one,
/// it answers from the word's effects, so that programs can ask either kind of word in either way.
/// </summary>
internal static class LegacyHookAdapter
{
    /// <summary>The effects that a provision lists, then those of other kinds that its hooks amount to.</summary>
    public static IEnumerable<IEffect> Complete(IEnumerable<IEffect> listed, Provision provision, Rule head, IReadOnlyList<Organ> organs)
    {
        var own = listed.ToList();
        var ids = organs.Select(o => o.Id);
        var hooked = provision switch
        {
            Tail tail => Of(tail, head),
            Power power => Of(head).Concat(Of(power, ids)),
            Limit limit => Of(head).Concat(Of(limit, ids)),
            SelectionRule selection => Of(head).Concat(Of(selection)),
            _ => Of(head),
        };
        return own.Concat(hooked.OfType<IEffect>().Where(h => !own.Exists(e => e.GetType() == h.GetType())));
    }

    /// <summary>Whether a method is the word's own, and not the default of its family.</summary>
    public static bool IsOverridden(Delegate hook) => hook.Method.DeclaringType?.Assembly != typeof(Word).Assembly;

    private static IEffect?[] Of(Rule rule) => [.. rule.Influences, .. rule.Norms];

    private static IEffect?[] Of(SelectionRule rule) =>
        [
            IsOverridden(rule.Fill) ? new CustomFilling(rule.Fill) : null,
            IsOverridden(rule.ChooseHook) ? new CustomChoice(rule.ChooseHook) : null,
        ];

    private static IEffect?[] Of(Tail tail, Rule head) =>
        [
            .. tail.InfluencesOn(head),
            .. tail.NormsOn(head),
            tail.OnlyFrom is { } pool ? new CandidatePool(pool) : null,
            tail.Ends is { } until ? new InterimTenure(until, tail.Keeping) : null,
            tail.Cap is { } most ? new SeatCap(most) : null,
            tail.NoticeDays is { } days ? new NoticePeriod(days) : null,
            tail.DrawsLots ? new LotBetweenEquals() : null,
            tail.CountsBy is { } method ? new BallotCount(method) : null,
            tail.OnSilence is { } silence ? new SilenceMeans(silence.Granted, silence.Days) : null,
            tail.Assent is { } assent ? new MotionConsent(assent.By, assent.Days) : null,
            IsOverridden(tail.Shape) ? new VoteShape(tail.Shape) : null,
            IsOverridden(tail.Names) ? new CustomChoice(tail.Names) : null,
            IsOverridden(tail.Lets) ? new CustomCheck(tail.Lets) : null,
        ];

    private static IEffect?[] Of(Power power, IEnumerable<OrganId> organs) =>
        [
            power.OffersMotions || IsOverridden(power.Do) || IsOverridden(power.Asks)
                ? new MotionRight(power.OffersMotions ? power.Offer : null, power.Asks, power.Do)
                : null,
            power.IsRegular ? new RegularItem() : null,
            IsOverridden(power.IsIdle) ? new IdleWhen(power.IsIdle) : null,
            IsOverridden(power.IsDue) ? new DueWhen(power.IsDue) : null,
            IsOverridden(power.Default) ? new DefaultOutcome(power.Default) : null,
            IsOverridden(power.Routine) || power.IsSlow ? new RoutineWork(power.Routine, power.IsSlow) : null,
            power.WeighsOnVotes ? new VoteBias(power.Leans) : null,
            power.PutsMotions ? new AgendaControl() : null,
            power.VoteWithin is { } within ? new VoteDeadline(within) : null,
            power.StandsInFor is { } office ? new DeputyFor(office) : null,
            .. power.CallsMeetings ? power.Influences.Select(i => new Postponement(i.To, power.PutsOff)) : [],
            .. Asked(power.Confirming, organs).Select(o => power.Confirming(o) is { } by ? new SeatConfirmation(o, by) : null),
        ];

    private static IEffect?[] Of(Limit limit, IEnumerable<OrganId> organs)
    {
        var concerned = organs.Where(limit.Concerns);
        return
        [
            IsOverridden(limit.Allows) || IsOverridden(limit.Stays)
                ? new Qualification([.. concerned], limit.Allows, limit.Stays)
                {
                    BindsTheUnseated = limit.BindsTheUnseated,
                    BindsTheUnnamed = limit.BindsTheUnnamed,
                }
                : null,
            IsOverridden(limit.GivesUp) ? new SeatGivenUp([.. concerned], limit.GivesUp) : null,
            .. limit.LooksBackAt.Select(o => new ServiceRecord(o)),
            .. Asked(limit.ShortestTerm, concerned).Select(o => new PartialTerms(o, limit.ShortestTerm)),
            .. Asked(limit.WaitIn, concerned).Select(o => limit.WaitIn(o) is { } wait ? new VotingWait(o, wait) : null),
            .. Asked(limit.Proxies, concerned).Select(o => new ProxyVoting(o, limit.Proxies)),
            .. Asked(limit.Votes, organs).Where(o => !limit.Votes(o)).Select(o => new NoVote(o)),
        ];
    }

    private static IEnumerable<OrganId> Asked(Delegate hook, IEnumerable<OrganId> organs) => IsOverridden(hook) ? organs : [];
}
