namespace Apparat.Tests;

/// <summary>Lets a test hand the engine a word that stands in no charter.</summary>
internal static class HandMadeRules
{
    public static PowerEffects Compiled(this Power power) => new(power);

    public static RuleEffects Compiled(this Rule rule) => RuleEffects.Of(rule);

    public static void Offer(this Power power, Situation now, MoveList moves) => power.Only<MotionRight>()?.Propose?.Invoke(now, moves);

    public static void Do(this Power power, in Move move, WorldEdit edit) => power.Only<MotionRight>()?.CarryOut(move, edit);

    public static bool IsDue(this Power power, Situation now) => power.Only<DueWhen>()?.Holds(now) ?? false;

    public static bool IsIdle(this Power power, Situation now) => power.Only<IdleWhen>()?.Holds(now) ?? false;

    public static void Default(this Power power, Situation now, WorldEdit edit) => power.Only<DefaultOutcome>()?.Happen(now, edit);

    public static double PutsOff(this Power power, Situation now, OrganId meeting, double waited) =>
        power.Effects().OfType<Postponement>().FirstOrDefault(p => p.Meeting == meeting)?.Probability(now, meeting, waited) ?? 0;

    public static bool Stays(this Limit limit, WorldView now, PersonId person, OrganId organ) =>
        limit
            .Effects()
            .OfType<Qualification>()
            .Where(q => q.Organs.Contains(organ))
            .All(q => q.MayKeep?.Invoke(now, person, organ) ?? true);

    public static OrganId? GivesUp(this Limit limit, WorldView now, PersonId person, OrganId taking) =>
        limit.Only<SeatGivenUp>()?.Of(now, person, taking);

    private static TEffect? Only<TEffect>(this Rule rule)
        where TEffect : class, IEffect => rule.Effects().OfType<TEffect>().FirstOrDefault();
}
