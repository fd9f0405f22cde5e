namespace Apparat.Runs;

/// <summary>How a change that removes powers of the office differs from the answer's experiment, which removes them all and nothing else.</summary>
/// <param name="Change">The answer's experiment, from the same start.</param>
/// <param name="Difference">A sentence.</param>
internal sealed record JobComparison(Amendment Change, string Difference)
{
    /// <summary>Null if the change removes none of the powers, or is that experiment.</summary>
    public static JobComparison? Of(Scenario scenario, Replay? baseline, Amendment? change)
    {
        if (change is null || (baseline is null && scenario.RealSeats is not null))
            return null;
        var singles = AmendmentListFlattener.Flat(change).Where(single => single is not Replay).ToList();
        var (powers, struck) = (OfficePowers.Of(scenario), singles.OfType<Strike>().SelectMany(strike => strike.Provisions).ToList());
        var removed = powers.Count(power => struck.Contains(power) || struck.Contains(power.Split('/')[0]));
        var hasMore = struck.Except(powers).Any() || singles.Exists(single => single is not Strike);
        if (removed == 0 || (removed == powers.Length && !hasMore))
            return null;
        var some = Invariant($"{removed} of the {powers.Length} rules that give the job its powers");
        return new(
            AmendmentListFlattener.Join([baseline, new Strike(powers)])!,
            removed == powers.Length ? "This takes away more than the job: all its powers, and other things too."
                : hasMore ? $"This is not the same as taking away the job: it removes {some}, and other things too."
                : $"This takes away less than the job: {some}."
        );
    }

    /// <summary>The difference, beside the figure from some runs of <see cref="Change"/>.</summary>
    public string Beside(Scenario scenario, Estimate wins) =>
        $"{Difference} If the job never had any powers and nothing else changed, {InText.Person(scenario[scenario.Question!.Holder].Name)} would win {CardResultsWording.Percent(wins)}.";

    public string Beside(Scenario scenario, RunOutcomes runs) =>
        Beside(scenario, runs.BarOf("", scenario, scenario.Question!.Holder).Wins.Share);
}
