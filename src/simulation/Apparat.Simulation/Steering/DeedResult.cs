namespace Apparat.Simulation;

/// <summary>What stood in the way of a deed. Tables of runs hold these numbers.</summary>
public enum Obstacle
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>No meeting, vote or election that it applies to was held in its time.</summary>
    NoOccasion,

    /// <summary>A person it needs was dead, ill, expelled or out of the contest.</summary>
    CannotAct,

    /// <summary>The rules did not offer it to that person then.</summary>
    NotOffered,

    /// <summary>The holder of the agenda blocked the motion.</summary>
    KeptOffAgenda,

    /// <summary>The offer was declined.</summary>
    Declined,

    /// <summary>The ally left before the time was up.</summary>
    Abandoned,

    /// <summary>The person to be appointed could not take the seat.</summary>
    NotEligible,

    /// <summary>No seat was free, and none could be freed.</summary>
    NoVacancy,
}

/// <summary>What became of a deed in one run.</summary>
/// <param name="Deed">The deed.</param>
/// <param name="Occasions">How many votes, choices of sides and seats it applied to.</param>
/// <param name="First">The first day of the turn in which it first applied; null if it never did.</param>
/// <param name="Obstacle">Why it never applied, or ended early.</param>
public sealed record DeedResult(Intervention Deed, int Occasions, DateOnly? First, Obstacle Obstacle)
{
    /// <summary>Whether its target kept it off the agenda of some meeting.</summary>
    internal bool WasPutOff { get; init; }

    /// <summary>The column of a table of runs that counts the occasions of a deed, given its place in <see cref="Scenario.Deeds"/>.</summary>
    public static string OccasionsColumn(int deed) => FormattableString.Invariant($"deed_{deed + 1}_occasions");

    /// <summary>The column that holds its obstacle.</summary>
    public static string ObstacleColumn(int deed) => FormattableString.Invariant($"deed_{deed + 1}_obstacle");

    /// <summary>An obstacle in words that can follow "because".</summary>
    public static string Reason(Obstacle obstacle) =>
        obstacle switch
        {
            Obstacle.NoOccasion => "no meeting, vote or election that it applies to was held in that time",
            Obstacle.CannotAct => "somebody it needs was dead, ill or out of the contest",
            Obstacle.NotOffered => "the people it names did not hold the seats or powers that it needs",
            Obstacle.KeptOffAgenda => "the motion was kept off the agenda",
            Obstacle.Declined => "the offer was declined",
            Obstacle.Abandoned => "the ally left",
            Obstacle.NotEligible => "the person already had the seat or was not eligible for it",
            Obstacle.NoVacancy => "no seat was free",
            _ => "nothing stood in its way",
        };

    /// <summary>What became of it, in a sentence.</summary>
    public string InWords(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        if (Deed.Kind == InterventionKind.OffersAlliance && (Occasions > 0 || Obstacle == Obstacle.Declined))
        {
            var (answer, later) = (Occasions > 0 ? "accepts" : "declines", Obstacle == Obstacle.Abandoned ? ", but later leaves it" : "");
            return $"{scenario[Deed.Other].Name} {answer} an alliance with {scenario[Deed.Person].Name} against {scenario[Deed.Against].Name}{later}.";
        }
        return Occasions == 0
            ? $"{Deed.InWords(scenario)} could not be played, because {Reason(Obstacle)}."
            : $"{Deed.InWords(scenario)} was played.";
    }
}
