namespace Apparat.Studies;

/// <summary>Whether an answer survives one stress test.</summary>
internal enum Resistance
{
    /// <summary>The sign stays, interval and all.</summary>
    Holds,

    /// <summary>The interval holds 0: the answer is then in doubt.</summary>
    InDoubt,

    /// <summary>The sign turns, interval and all.</summary>
    Flips,
}

/// <summary>Stress test: one assumption set to its least favourable value, and the result.</summary>
/// <param name="Assumption">What is assumed.</param>
/// <param name="AsAssumed">As the answer assumes it: a prior, or the scenario's own arrangement.</param>
/// <param name="Worst">
/// The value or arrangement tested. For a parameter, the 2.5% or 97.5% point of its prior, whichever is worse for the answer.
/// </param>
/// <param name="AtWorst">The main outcome's difference with it there in both versions, simulated and not extrapolated.</param>
/// <param name="Change">That difference with an interval that holds however often it was looked at.</param>
/// <param name="FlipsAt">For a parameter, where a straight line through the runs of the answer crosses 0; null if it never does, or for no parameter.</param>
/// <param name="Range">For a parameter, the central 95% of its prior; null otherwise.</param>
public sealed record Attack(
    string Assumption,
    string AsAssumed,
    string Worst,
    Difference AtWorst,
    Estimate Change,
    double? FlipsAt,
    (double Low, double High)? Range
)
{
    /// <summary>Whether the value at which it flips lies within what the prior holds defensible.</summary>
    public bool FlipIsDefensible => FlipsAt is { } at && Range is { } range && at >= range.Low && at <= range.High;

    /// <summary>How an answer of a sign stands up to it.</summary>
    /// <param name="headline">The answer.</param>
    internal Resistance Against(Estimate headline)
    {
        if (IsInDoubt(Change))
            return Resistance.InDoubt;
        return Math.Sign(Change.Value) == Math.Sign(headline.Value) ? Resistance.Holds : Resistance.Flips;
    }

    /// <summary>Whether an interval holds 0, or there is none.</summary>
    internal static bool IsInDoubt(Estimate change) => !change.IsDefined || (change.Low <= 0 && change.High >= 0);
}

/// <summary>Sensitivity table: a main result with its stress tests.</summary>
/// <param name="Name">The main outcome's name.</param>
/// <param name="Headline">The answer under attack.</param>
/// <param name="Attacks">The worst for the answer first.</param>
/// <param name="Screened">How many parameters were looked at to find the worst.</param>
/// <param name="Looks">Runs per version at each look, as far as an attack may go while it leaves the answer in doubt.</param>
public sealed record AttackTable(string Name, Difference Headline, ImmutableArray<Attack> Attacks, int Screened, ImmutableArray<int> Looks)
{
    /// <summary>Whether there is an answer to attack: the interval of its difference leaves out 0.</summary>
    public bool HasAnswer => Headline.Change is { IsDefined: true } c && (c.Low > 0 || c.High < 0);
}
