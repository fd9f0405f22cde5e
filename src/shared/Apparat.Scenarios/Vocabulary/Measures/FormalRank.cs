namespace Apparat.Vocabulary;

/// <summary>The value of the contender's best seat, compared with the highest there is.</summary>
[Sentence("formal rank of each contender", Example = "formal rank of each contender")]
internal sealed record FormalRank : Measure
{
    public override string Name => "formal_rank";

    public override string Unit => "share of the highest rank";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "rank of the contender's highest seat, as a part of the highest rank";

    public override string Source => "declared";

    public override double Value(WorldView now, PersonId x) => Math.Min(1, now.RankOf(x));
}
