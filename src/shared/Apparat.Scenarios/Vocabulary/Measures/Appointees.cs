namespace Apparat.Vocabulary;

/// <summary>
/// The number of a body's members who got their seats through the contender since the first day, whether or not they are still loyal. A
/// choice by the contender's supporters counts too.
/// </summary>
[Sentence("members of {organ} appointed by each contender", Example = "members of Council appointed by each contender")]
internal sealed record Appointees(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "appointees" : $"appointees_in_{About}";

    public override string Unit => "members";

    public override (double Low, double High) Range => (0, int.MaxValue);

    public override string Meaning => "how many members got their seats through the contender";

    public override string Source => "scenario";

    public override double Value(WorldView now, PersonId x) => now.AppointeesOf(x, Organ);
}
