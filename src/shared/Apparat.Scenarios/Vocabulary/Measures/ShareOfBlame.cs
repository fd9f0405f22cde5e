namespace Apparat.Vocabulary;

/// <summary>
/// The contender's degree of responsibility for the votes they took part in: 1/(1+k) on the winning side, where k others would have had to change
/// their votes (Chockler and Halpern 2004).
/// </summary>
[Sentence("responsibility of each contender for divisions", Example = "responsibility of each contender for divisions")]
public sealed record ShareOfBlame : Measure
{
    /// <inheritdoc/>
    public override string Name => "responsibility";

    /// <inheritdoc/>
    public override string Unit => "degree";

    /// <inheritdoc/>
    public override (double Low, double High) Range => (0, 1);

    /// <inheritdoc/>
    public override string Meaning => "average degree of responsibility for the votes in which the contender took part";

    /// <inheritdoc/>
    public override string Source => "chockler2004";

    /// <inheritdoc/>
    public override double Value(WorldView now, PersonId x) => now.Responsibility(x);
}
