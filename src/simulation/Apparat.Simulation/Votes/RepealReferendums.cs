namespace Apparat.Simulation;

/// <summary>Votes by which others can cancel what a body has carried. Those who would vote against the motion sign for one, and vote to cancel it.</summary>
internal sealed class RepealReferendums(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    OrdinaryMemberCounts rolls,
    AssembledVoters gathering,
    MatterQuorumChecker matterQuorums,
    MotionForecastAndTally tally
)
{
    private static readonly Purpose Signing = Purpose.Of("signs for a referendum");
    private readonly (ReferendumNorm Norm, CompiledRule Rule)[][] _over = compiled.EffectsBy<ReferendumNorm>(n => n.Over);

    /// <summary>The probability that a motion is not overturned if it is carried.</summary>
    public double Survives(in Move move, PowerEffects? power)
    {
        var survives = 1.0;
        foreach (var (_, rule) in Over(move, power))
        {
            if (compliance.ShareNow[rule.Provision] is not (> 0 and var falls))
                continue;
            compliance.Use(rule.Provision);
            if (Upholding(rule.Power!) is not { } vote)
                continue;
            if (NotSigning(rule) is { } petition)
                falls *= 1 - tally.WeighUnhindered(move with { By = petition }, power);
            survives *= 1 - (falls * (1 - tally.WeighUnhindered(move with { By = vote }, power)));
        }
        return survives;
    }

    /// <summary>Holds the referendums on what was just carried; true if one cancels it.</summary>
    public bool Overturn(in Move move, PowerEffects? power)
    {
        foreach (var (norm, rule) in Over(move, power))
        {
            var content = Key.Mix(rule.Key, compiled.ContentKey(move));
            if (!compliance.Decides(rule.Provision, content) || Upholding(rule.Power!) is not { } vote)
                continue;
            if (NotSigning(rule) is { } petition && tally.Agree(move with { By = petition }, Key.Mix(content, Signing.Key), power))
                continue;
            var asked = move with { By = vote };
            tally.WeighUnhindered(asked, power);
            var stands = tally.CountVotes(asked, content, out var yes, out var no);
            journal.Note(FingerprintEventKind.Voted, content, ((ulong)yes << 32) | (uint)no);
            journal.Tell(
                new TraceEntry(
                    new Turn(clock.Turn),
                    TraceKind.Referendum,
                    move.Target,
                    PersonId.None,
                    move.By.Body,
                    rule.Clause,
                    stands ? 1 : 0,
                    Yes: yes,
                    No: no
                )
                {
                    Electors = norm.Voters,
                }
            );
            if (!stands)
                return true;
        }
        return false;
    }

    // Not to re-elect somebody is part of an election, and those are not put to a referendum.
    private (ReferendumNorm Norm, CompiledRule Rule)[] Over(in Move move, PowerEffects? power) =>
        move.Kind == MoveKind.Removal && power is { IsRegular: true } ? [] : _over[move.By.Body.Index];

    // Null if too few take part to overturn anything.
    private Decision? Upholding(PowerEffects referendum)
    {
        if (!matterQuorums.AreMet(referendum) || gathering.Gather(referendum.Holder.Index).IsEmpty)
            return null;
        var against = compliance.DecisionOf(referendum, referendum.Holder);
        return against with { Majority = AllButFewerThan(gathering.Needed(against)) };
    }

    // Null if the vote needs no petition.
    private Decision? NotSigning(CompiledRule rule)
    {
        if (rule.Power!.ReferendumPetitions is not [var (petition, tail)] || !compliance.Decides(tail, rule.Key))
            return null;
        var (least, of) = petition.Who;
        gathering.Gather(of.Index, everyone: true);
        return new Decision(of, AllButFewerThan(least.In(rolls.SizeOf(of.Index))), Open: true) { InWriting = true };
    }

    // Voters judge the motion itself, so the votes needed against it are turned into those needed for it.
    private Majority AllButFewerThan(int against) =>
        new(Math.Max(0, gathering.Voters.Present - against + 1), Math.Max(1, gathering.Voters.Present), Strict: false, MajorityBase.Voting);
}
