namespace Apparat.Vocabulary;

/// <summary>
/// The number of people who have a seat in a body: its seats minus the vacant ones. It is the same for every contender.
/// </summary>
[Sentence("sitting members of {organ}", Example = "sitting members of Council")]
internal sealed record SittingMembers(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "sitting" : $"sitting_in_{About}";

    public override string Unit => "members";

    public override (double Low, double High) Range => (0, int.MaxValue);

    public override string Meaning => "how many seats of the body are held";

    public override string Source => "scenario";

    public override bool IsOfNobody => true;

    public override double Value(WorldView now, PersonId x) => now.Sitting(Organ);
}
