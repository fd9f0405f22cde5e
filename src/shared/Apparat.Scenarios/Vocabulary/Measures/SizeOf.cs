namespace Apparat.Vocabulary;

/// <summary>The number of seats of a body, or of its ordinary members. It is the same for every contender.</summary>
[Sentence("size of {organ}", Example = "size of Council")]
internal sealed record SizeOf(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "size" : $"size_of_{About}";

    public override string Unit => "seats";

    public override (double Low, double High) Range => (0, int.MaxValue);

    public override string Meaning => "how many seats the body has, or how many ordinary members";

    public override string Source => "scenario";

    public override OrganId? OnRecord => Organ;

    public override bool IsOfNobody => true;

    public override double Value(WorldView now, PersonId x) => now.SizeOf(Organ);
}
