namespace Apparat.Vocabulary;

/// <summary>
/// The number of people who have a seat in a body: its seats minus the vacant ones. It is the same for every contender.
/// </summary>
[Sentence("sitting members of {organ}", Example = "sitting members of Council")]
public sealed record SittingMembers(OrganId Organ) : Measure
{
    /// <inheritdoc/>
    public override string Name => About.Length == 0 ? "sitting" : $"sitting_in_{About}";

    /// <inheritdoc/>
    public override string Unit => "members";

    /// <inheritdoc/>
    public override (double Low, double High) Range => (0, int.MaxValue);

    /// <inheritdoc/>
    public override string Meaning => "how many seats of the body are held";

    /// <inheritdoc/>
    public override string Source => "scenario";

    /// <inheritdoc/>
    public override bool IsOfNobody => true;

    /// <inheritdoc/>
    public override double Value(WorldView now, PersonId x) => now.Sitting(Organ);
}
