namespace Apparat.Vocabulary;

/// <summary>People become loyal to a leader who could remove them but does not (Harris 2005; Gill 1990).</summary>
[Sentence("those kept in place grow loyal", Example = "those kept in place grow loyal")]
internal sealed record RenewedTenure : Bond
{
    /// <summary>Part of the gap to full loyalty that a month wholly at a head's mercy closes; at 0 none.</summary>
    public Parameter Rate { get; init; } =
        new(
            "tenure",
            new LogNormal(0.01, 0.5),
            "per month",
            "how fast people become loyal to a leader who could remove them but does not",
            "weakly informed"
        )
        {
            Accrues = Accrual.Share,
        };

    public override void OverTime(Ties ties)
    {
        if (ties.Now[Rate] is > 0 and var rate)
            ties.GrowToThoseAbove(rate);
    }
}
