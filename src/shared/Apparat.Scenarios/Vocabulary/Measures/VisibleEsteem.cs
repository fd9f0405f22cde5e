namespace Apparat.Vocabulary;

/// <summary>The contender's public reputation.</summary>
[Sentence("esteem of each contender", Example = "esteem of each contender")]
internal sealed record VisibleEsteem : Measure
{
    public override string Name => "esteem";

    public override string Unit => "share";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "how strong the contender looks to others";

    public override string Source => "declared";

    public override double Value(WorldView now, PersonId x) => now.EsteemOf(x);
}
