namespace Apparat.Vocabulary;

/// <summary>The part of the ordinary members who support the contender.</summary>
[Sentence("leaning of the members to each contender", Example = "leaning of the members to each contender")]
internal sealed record LeaningOfMembers : Measure
{
    public override string Name => "leaning";

    public override string Unit => "share of members";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "share of the ordinary members that leans to the contender";

    public override string Source => "branch congresses";

    public override double Value(WorldView now, PersonId x) => now.LeaningTo(x);
}
