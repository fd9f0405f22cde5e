namespace Apparat.Vocabulary;

/// <summary>Everyone votes at random.</summary>
[Sentence("votes are tosses of a coin", Example = "votes are tosses of a coin")]
internal sealed record CoinTosses : Motive
{
    /// <summary>Probability of a yes, in (0,1).</summary>
    public Parameter Yes { get; init; } =
        new("coin", new Fixed(0.5), "probability", "probability that anybody votes for anything", "declared");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        var yes = Math.Clamp(now[Yes], 1e-9, 1 - 1e-9);
        Lanes.Add(utility, StableMath.Log(yes / (1 - yes)));
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"the toss of a coin";
}
