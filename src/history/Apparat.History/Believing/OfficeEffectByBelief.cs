using System.Text.Json.Serialization;

namespace Apparat.Seats;

/// <summary>A motion without the powers: the chance that it fails, and the 90% interval of its yes votes.</summary>
internal sealed record VoteForecast(double Fails, int Low, int High);

internal sealed record ForecastWithoutPowers(VoteForecast Weighted, VoteForecast Unweighted);

/// <summary>A vote that the table is about.</summary>
internal sealed record BeliefVote(string Title, DateOnly Date, int Needed, bool IsCounted);

/// <summary>One setting of the two controls, in a world with or without the powers.</summary>
/// <param name="Support">The share of members who lean to the holder on the first day; null for the scenario's own.</param>
/// <param name="Deference">The log-odds that everybody adds for the holder's motion.</param>
/// <param name="HasPowers">False for the world in which the office never had any.</param>
/// <param name="Fit">The logarithm of the average likelihood of the record.</param>
/// <param name="EffectiveRuns">To how many runs of equal weight the weighted ones amount.</param>
/// <param name="Without">By the day on which the powers end, then by vote; empty in a world without them.</param>
internal sealed record BeliefVersion(
    double? Support,
    double Deference,
    bool HasPowers,
    double Fit,
    int EffectiveRuns,
    ImmutableArray<ImmutableArray<ForecastWithoutPowers>> Without
)
{
    [JsonIgnore]
    public bool HasEnoughRuns => EffectiveRuns >= OfficeEffectByBelief.LeastRuns;

    public double Fails(int start, int vote) => HasPowers ? Without[start][vote].Weighted.Fails : 0;
}

/// <summary>Whether the powers of an office decided a vote, under all beliefs that fit the record.</summary>
public enum BeliefVerdict
{
    /// <summary>Without them, the motion fails with a chance above 90%.</summary>
    Decided,

    /// <summary>Without them, the motion fails with a chance below 10%.</summary>
    NotNeeded,

    /// <summary>The chance lies in between, or depends on the beliefs.</summary>
    CannotTell,

    /// <summary>Too few runs match the record to say.</summary>
    TooFewRuns,
}

/// <summary>What one would have to believe for an office to have decided the recorded votes.</summary>
/// <param name="Holder">Who held it.</param>
/// <param name="Runs">Of each version.</param>
/// <param name="Starts">The days on which the powers end.</param>
/// <param name="Votes">In order of date.</param>
/// <param name="Versions">By support, then deference, those with the powers first.</param>
internal sealed record OfficeEffectByBelief(
    string Holder,
    int Runs,
    ImmutableArray<DateOnly> Starts,
    ImmutableArray<BeliefVote> Votes,
    ImmutableArray<BeliefVersion> Versions
)
{
    /// <summary>Fewer effective runs give no verdict.</summary>
    public const int LeastRuns = 100;

    /// <summary>A version whose fit is within this of the best is not excluded.</summary>
    public const double CloseFit = 2;

    private const double Sure = 0.9;

    public IEnumerable<BeliefVersion> Fitting() => Versions.Where(v => v.Fit >= Versions.Max(best => best.Fit) - CloseFit);

    public BeliefVerdict Verdict(int start, int vote)
    {
        var fails = Fitting().Where(v => v.HasEnoughRuns).Select(v => v.Fails(start, vote)).ToList();
        var (isDecided, isNotNeeded) = (fails.TrueForAll(f => f > Sure), fails.TrueForAll(f => f < 1 - Sure));
        return !isDecided && !isNotNeeded ? BeliefVerdict.CannotTell
            : !Fitting().All(v => v.HasEnoughRuns) ? BeliefVerdict.TooFewRuns
            : isDecided ? BeliefVerdict.Decided
            : BeliefVerdict.NotNeeded;
    }
}
