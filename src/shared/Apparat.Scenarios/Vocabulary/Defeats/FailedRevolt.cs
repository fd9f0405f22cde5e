namespace Apparat.Vocabulary;

/// <summary>
/// A revolt is a motion against the strongest leader that several leaders back, or that is carried. Who moved it does not matter, so a
/// vote on that leader's own offer to resign counts too. If it fails, its backers have earned the
/// loss of their seats in the top body, which still takes a vote. A removal that is vetoed, or overturned by a wider body, counts as a
/// defeat for those who backed it.
/// </summary>
[Sentence("a failed revolt forfeits the seat", Example = "a failed revolt forfeits the seat")]
internal sealed record FailedRevolt : DefeatRule
{
    /// <summary>Both rebels of December 1925 lost their seats within seven months, and six of the seven of June 1957 within fifteen.</summary>
    public Parameter Chance { get; init; } =
        new(
            "forfeit",
            new Uniform(0.8, 1),
            "probability",
            "how likely a backer of a failed revolt earns the loss of the top seat",
            "failed-revolts"
        );

    public override double ChanceOfForfeit(Situation now) => now[Chance];
}
