namespace Apparat.Vocabulary;

/// <summary>
/// How likely a rival's best motion to remove the contender would pass now: who could really decide about the contender (Svolik 2012).
/// </summary>
[Sentence("exposure of each contender to removal", Example = "exposure of each contender to removal")]
internal sealed record Removability : Measure
{
    public override string Name => "exposure";

    public override string Unit => "probability";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "probability that a rival's best motion to remove the contender would pass";

    public override string Source => "svolik2012";

    public override double Value(WorldView now, PersonId x) => now.Exposure(x);
}
