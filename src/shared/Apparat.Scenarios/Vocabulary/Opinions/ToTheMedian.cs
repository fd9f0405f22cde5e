namespace Apparat.Vocabulary;

/// <summary>Contenders move towards the position of the median voter, wherever they began (Downs 1957; Black 1958).</summary>
[Sentence("contenders move to the median", Example = "contenders move to the median")]
internal sealed record ToTheMedian : OpinionRule
{
    /// <summary>Part of the way gone in a month; at 0 contenders stay.</summary>
    public Parameter Speed { get; init; } =
        new(
            "to_median",
            new LogNormal(0.03, 0.7),
            "share of the way per month",
            "how fast contenders move to the median of those who vote",
            "weakly informed"
        )
        {
            Accrues = Accrual.Share,
        };

    public override void Drift(
        Situation now,
        ReadOnlySpan<PersonId> people,
        ReadOnlySpan<double> esteem,
        Span<double> first,
        Span<double> positions
    )
    {
        if (now[Speed] is not (> 0 and var speed) || positions.IsEmpty)
            return;
        var median = Median.Of(positions);
        foreach (var contender in now.Contenders)
        {
            if (PersonId.Find(people, contender) is not (>= 0 and var i))
                continue;
            // Giving way lasts: it changes the person's own conviction.
            var moved = Math.Min(1, speed) * (median - positions[i]);
            positions[i] += moved;
            first[i] += moved;
        }
    }
}
