namespace Apparat.Vocabulary;

/// <summary>
/// The number of a body's members who got their seats through the contender since the first day, whether or not they are still loyal. A
/// choice by the contender's supporters counts too.
/// </summary>
[Sentence("members of {organ} appointed by each contender", Example = "members of Council appointed by each contender")]
public sealed record Appointees(OrganId Organ) : Measure
{
    /// <inheritdoc/>
    public override string Name => About.Length == 0 ? "appointees" : $"appointees_in_{About}";

    /// <inheritdoc/>
    public override string Unit => "members";

    /// <inheritdoc/>
    public override (double Low, double High) Range => (0, int.MaxValue);

    /// <inheritdoc/>
    public override string Meaning => "how many members got their seats through the contender";

    /// <inheritdoc/>
    public override string Source => "scenario";

    /// <inheritdoc/>
    public override double Value(WorldView now, PersonId x) => now.AppointeesOf(x, Organ);
}
