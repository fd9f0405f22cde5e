namespace Apparat.Simulation;

/// <summary>What one motive added to a vote.</summary>
/// <param name="Reason">The motive in words.</param>
/// <param name="LogOdds">Its weight: above 0 for the motion, below 0 against it.</param>
public sealed record MotiveWeight(Phrase Reason, double LogOdds);

/// <summary>The numbers behind one person's vote. It is a yes if the draw is below the chance.</summary>
/// <param name="Voter">Who voted.</param>
/// <param name="Motives">Every motive that had any weight. They add up to the log-odds of the chance.</param>
/// <param name="ChanceOfYes">The probability of a yes.</param>
/// <param name="Draw">The voter's random draw, from 0 to 1.</param>
public sealed record WeighedVote(PersonId Voter, ImmutableArray<MotiveWeight> Motives, double ChanceOfYes, double Draw)
{
    /// <summary>Whether a deed fixed the vote. That deed is then the only motive.</summary>
    public bool IsGiven { get; init; }

    /// <summary>The deed that fixed the vote; null if none did.</summary>
    internal Intervention? Deed { get; init; }
}
