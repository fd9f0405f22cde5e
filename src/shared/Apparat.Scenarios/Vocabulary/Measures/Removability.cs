namespace Apparat.Vocabulary;

/// <summary>
/// How likely a rival's best motion to remove the contender would pass now: who could really decide about the contender (Svolik 2012).
/// </summary>
[Sentence("exposure of each contender to removal", Example = "exposure of each contender to removal")]
public sealed record Removability : Measure
{
    /// <inheritdoc/>
    public override string Name => "exposure";

    /// <inheritdoc/>
    public override string Unit => "probability";

    /// <inheritdoc/>
    public override (double Low, double High) Range => (0, 1);

    /// <inheritdoc/>
    public override string Meaning => "probability that a rival's best motion to remove the contender would pass";

    /// <inheritdoc/>
    public override string Source => "svolik2012";

    /// <inheritdoc/>
    public override double Value(WorldView now, PersonId x) => now.Exposure(x);
}
