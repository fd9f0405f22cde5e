namespace Apparat.Vocabulary;

/// <summary>The part of the decisive body's votes that the contender can expect.</summary>
[Sentence("following of each contender", Example = "following of each contender")]
internal sealed record FollowingShare : Measure
{
    public override string Name => "following";

    public override string Unit => "share of the decisive body";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "expected share of the decisive body's votes that follows the contender";

    public override string Source => "rigby1981";

    public override double Value(WorldView now, PersonId x) => now.FollowingOf(x);
}
