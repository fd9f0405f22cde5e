namespace Apparat.Vocabulary;

/// <summary>
/// The contender's degree of responsibility for the votes they took part in: 1/(1+k) on the winning side, where k others would have had to change
/// their votes (Chockler and Halpern 2004).
/// </summary>
[Sentence("responsibility of each contender for divisions", Example = "responsibility of each contender for divisions")]
internal sealed record ShareOfBlame : Measure
{
    public override string Name => "responsibility";

    public override string Unit => "degree";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "average degree of responsibility for the votes in which the contender took part";

    public override string Source => "chockler2004";

    public override double Value(WorldView now, PersonId x) => now.Responsibility(x);
}
