namespace Apparat.Simulation;

/// <summary>
/// The holder of a casting vote breaks a tie, either with a second vote or with their only one. It makes no difference with an odd number
/// of voters, or where more than a simple majority is needed.
/// </summary>
internal sealed class CastingVotes(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    ActingOfficerResolver officers,
    AssembledVoters gathering
)
{
    private readonly (CastingVoteNorm Norm, CompiledRule Rule)[][] _of = compiled.EffectsBy<CastingVoteNorm>(n => n.Body);
    private readonly double[] _others = new double[gathering.Voters.Most];
    private bool _besides;

    /// <summary>The position among the voters of the holder of a casting vote; -1 if there is none.</summary>
    public int PlaceIn(in Decision by)
    {
        var voters = gathering.Voters;
        if (_of[by.Body.Index].Length == 0 || voters.Present != voters.Count || voters.Present % 2 != 0 || !IsSimple(by.Majority))
            return -1;
        // Half of the votes cast is then less than half of those present, so there is no tie to break.
        if (gathering.Abstaining > 0 && by.Majority.Base == MajorityBase.Present)
            return -1;
        foreach (var (norm, rule) in _of[by.Body.Index])
        {
            if (officers.ActorOf(norm.By.Index) is not (>= 0 and var holder) || voters.PlaceOf(holder) is not (>= 0 and var place))
                continue;
            var use = compiled.Organs[by.Body.Index].Key;
            if (!compliance.Decides(rule.Provision, use))
                continue;
            _besides = norm.Votes && (norm.Besides is not { } besides || compliance.Decides(besides, use));
            return place;
        }
        return -1;
    }

    /// <summary>P(carried) where the one at a place has a casting vote and everyone says yes with a probability of their own.</summary>
    public double Forecast(ReadOnlySpan<double> yes, int place)
    {
        var half = yes.Length / 2;
        var others = _others.AsSpan(0, yes.Length - 1);
        yes[..place].CopyTo(others);
        yes[(place + 1)..].CopyTo(others[place..]);
        return _besides
            ? (yes[place] * PoissonBinomial.AtLeast(others, half - 1)) + ((1 - yes[place]) * PoissonBinomial.AtLeast(others, half + 1))
            : PoissonBinomial.AtLeast(others, half);
    }

    /// <summary>The votes needed, once the holder of the casting vote has voted. A holder who only breaks ties is not counted.</summary>
    public int Needed(bool holderSaysYes, ref int yes, ref int no, out bool counted)
    {
        var half = (yes + no) / 2;
        counted = _besides;
        if (_besides)
            return holderSaysYes ? half : half + 1;
        (yes, no) = holderSaysYes ? (yes - 1, no) : (yes, no - 1);
        return half;
    }

    private static bool IsSimple(Majority majority) =>
        majority.Base is MajorityBase.Voting or MajorityBase.Present && majority with { Base = MajorityBase.Voting } == Majority.Simple;
}
