namespace Apparat.Vocabulary;

/// <summary>People in office gain reputation every month, more of it in higher seats.</summary>
[Sentence("service earns esteem", Example = "service earns esteem")]
internal sealed record Service : Bond
{
    /// <summary>Part of the esteem still to be had that a month in the highest seat earns; at 0 none.</summary>
    public Parameter Rate { get; init; } =
        new(
            "service",
            new LogNormal(0.004, 0.7),
            "per month in the highest rank",
            "esteem earned by service, as part of what is still to be had",
            "weakly informed"
        )
        {
            Accrues = Accrual.Share,
        };

    public override void OverTime(Ties ties)
    {
        if (ties.Now[Rate] is > 0 and var rate)
            ties.EsteemByRank(rate);
    }
}
