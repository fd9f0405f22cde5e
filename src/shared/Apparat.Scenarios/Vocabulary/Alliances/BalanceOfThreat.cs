namespace Apparat.Vocabulary;

/// <summary>
/// Contenders join forces against the rival who looks most threatening. They do so sooner if they agree on policy and have worked together before
/// (Walt 1987).
/// </summary>
[Standard]
[Sentence("alliances balance against the greatest threat", Example = "alliances balance against the greatest threat")]
internal sealed record BalanceOfThreat : Balancing
{
    protected override int Target(Rivalry now, out int active)
    {
        var rivals = now.StillActive;
        active = rivals.Length;
        var target = -1;
        var most = double.NegativeInfinity;
        foreach (var k in rivals)
        {
            // An alliance is hard to build again, so its target counts for more.
            var sum = now.LastSide(k) < 0 ? (active - 1) * now.Now[Inertia] / Math.Max(1, 2 * now.Now[ThreatWeight]) : 0;
            foreach (var i in rivals)
                sum += i != k ? now.Threat(i, k) : 0;
            if (sum > most && now.HoldsPrize(k))
            {
                most = sum;
                target = k;
            }
        }
        return active < 2 ? -1 : target;
    }
}
