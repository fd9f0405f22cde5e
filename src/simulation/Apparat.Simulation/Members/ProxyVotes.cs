namespace Apparat.Simulation;

/// <summary>The votes of members who stay away and have left a proxy with somebody who is there.</summary>
internal sealed class ProxyVotes(CompiledScenario compiled, Clock clock, RandomDraws draws, ProvisionCompliance compliance, Situation scene)
{
    private static readonly Purpose Leaving = Purpose.Of("proxies left");
    private static readonly Purpose Holding = Purpose.Of("proxies held");
    private readonly CompiledRule[][] _of =
    [
        .. compiled.Organs.Select(o =>
            o.Count is null ? [] : Array.FindAll(compiled.InKeyOrder, r => r.Effects.About<ProxyNorm>(o.Id.Index, n => n.Body) is not null)
        ),
    ];
    private readonly double[] _lots = new double[compiled.HeadCount + 1];
    private readonly int[] _left = new int[compiled.HeadCount + 1];

    /// <summary>Adds to those who are there, by the head they lean to, the votes they hold for those who are not.</summary>
    public void Add(int organ, ReadOnlySpan<int> absent, Span<int> there)
    {
        foreach (var rule in _of[organ])
        {
            var deciding = compliance.Decides(rule.Provision, compiled.Organs[organ].Key)
                ? rule.Effects
                : compliance.ReferenceOf(rule.Provision);
            if (deciding?.About<ProxyVoting>(organ, p => p.Members)?.Terms(scene, new OrganId(organ)) is not var (given, each, directed))
                continue;
            Add(organ, Math.Clamp(draws[given], 0, 1), each, directed, absent, there);
            return;
        }
    }

    private void Add(int organ, double given, int? each, bool directed, ReadOnlySpan<int> absent, Span<int> there)
    {
        var key = compiled.Organs[organ].Key;
        draws.Chance.Opens(Leaving, key, clock.Moment, 0, _lots);
        var (left, present) = (0, 0);
        for (var h = 0; h < there.Length; h++)
        {
            left += _left[h] = Chance.Binomial(absent[h], given, _lots[h]);
            present += there[h];
        }
        var held = (int)Math.Min(left, (each ?? left) * (long)present);
        if (held == 0 || present == 0)
            return;
        // Directed proxies vote as the absent members lean; others as the members present do.
        draws.Chance.Opens(Holding, key, clock.Moment, 0, _lots);
        var among = directed ? left : present;
        for (var h = 0; h < there.Length && held > 0; h++)
        {
            var own = directed ? _left[h] : there[h];
            var (least, most) =
                directed ? (Math.Max(0, held - (among - own)), Math.Min(held, own))
                : own == among ? (held, held)
                : (0, held);
            var cast = Math.Clamp(Chance.Binomial(held, (double)own / among, _lots[h]), least, most);
            there[h] += cast;
            held -= cast;
            among -= own;
        }
    }
}
