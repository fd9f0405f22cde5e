namespace Apparat.Simulation;

/// <summary>What clauses themselves add to votes, as one more motive: each as far as its share goes.</summary>
internal sealed record ClauseLeanings(CompiledScenario Compiled, RulesInForce Rulebook, ProvisionCompliance Compliance) : Motive
{
    /// <summary>Log-odds that everybody adds to the motion on the floor, while recorded motions are weighed.</summary>
    public double Deference { get; set; }

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        var sum = Deference;
        foreach (var r in Rulebook.WeighingOnVotes)
        {
            var rule = Compiled.Rules[r];
            if (Compliance.ShareNow[rule.Provision] is > 0 and var share && rule.Power!.Bias!.LogOdds(now, move) is not 0 and var lean)
            {
                Compliance.Use(rule.Provision);
                sum += share * lean;
            }
        }
        if (sum != 0)
            Lanes.Add(utility, sum);
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"the advantage that the rules give that side";
}
