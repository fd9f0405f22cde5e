using System.Numerics;
using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>Where a contender stands. Words and fingerprints see the numbers.</summary>
internal enum AllianceSide : sbyte
{
    Target = -1,
    Neutral = 0,
    Bloc = 1,
}

/// <summary>How the contenders see each other, and who has joined against whom.</summary>
internal sealed class AllianceState(CompiledScenario compiled)
{
    /// <summary>How threatening each contender (column) looks to each other (row).</summary>
    public double[] Threat { get; } = new double[compiled.Contenders * compiled.Contenders];

    /// <summary>The camp of each contender.</summary>
    public AllianceSide[] Side { get; } = new AllianceSide[Math.Max(1, compiled.Contenders)];

    /// <summary>The same before sides were last taken.</summary>
    public AllianceSide[] LastSide { get; } = new AllianceSide[Math.Max(1, compiled.Contenders)];

    /// <summary>The share of the decisive body that followed each head when sides were last taken.</summary>
    public double[] Following { get; } = new double[compiled.HeadCount];

    /// <summary>The same as rivals believe it to be.</summary>
    public double[] Believed { get; } = new double[compiled.HeadCount];

    /// <summary>The share of that body whose patron each head was then: the undecided count for nobody.</summary>
    public double[] Clients { get; } = new double[compiled.HeadCount];

    /// <summary>The contender with most clients.</summary>
    public int Strongest => Lanes.FirstOfGreatest(Clients.AsSpan(0, compiled.Contenders));

    /// <summary>Whether the strongest has at least as many clients as all other contenders together.</summary>
    public bool HasChief
    {
        get
        {
            var all = 0.0;
            foreach (var share in Clients.AsSpan(0, compiled.Contenders))
                all += share;
            return 2 * Clients[Strongest] >= all;
        }
    }

    /// <summary>Whether a head is in the camp that faces the strongest.</summary>
    public bool IsInOpposition(int head) => head < compiled.Contenders && AreOpposed(head, Strongest);

    public bool AreOpposed(int one, int other) =>
        (Side[one], Side[other]) is (AllianceSide.Bloc, AllianceSide.Target) or (AllianceSide.Target, AllianceSide.Bloc);

    /// <summary>Whether no contender has more clients than this one.</summary>
    public bool IsStrongest(int head) => head < compiled.Contenders && Clients[head] >= Clients[Strongest];

    /// <summary>The contenders of a camp, a bit each.</summary>
    public uint Members(AllianceSide camp)
    {
        var members = 0u;
        for (var k = 0; k < compiled.Contenders; k++)
            members |= Side[k] == camp ? 1u << k : 0;
        return members;
    }

    /// <summary>How many contenders the bloc has.</summary>
    public int Size => Side.AsSpan().Count(AllianceSide.Bloc);

    public void Reset()
    {
        Array.Clear(Following);
        Array.Clear(Believed);
        Array.Clear(Clients);
        Array.Clear(Threat);
        Array.Clear(Side);
        Array.Clear(LastSide);
    }

    /// <summary>Contenders size each other up and take sides, as the scenario's rule of alliances says, once there is something to win.</summary>
    public void TakeSides(Rivalry now, bool isOpen)
    {
        Array.Clear(Threat);
        compiled.Scenario.Alliances.Perceive(now);
        Side.CopyTo(LastSide, 0);
        Array.Clear(Side);
        if (isOpen)
            compiled.Scenario.Alliances.Sides(now, MemoryMarshal.Cast<AllianceSide, sbyte>(Side.AsSpan(0, now.Count)));
    }

    /// <summary>Rivals learn a part of what they did not know of a head's following.</summary>
    public void Reveal(int head, double part) => Believed[head] += part * (Following[head] - Believed[head]);

    // The model has one bloc at a time. Those with another target leave it, and replace it if they outnumber those who stay.
    public void Unite(uint members, int target)
    {
        if (members == 0)
            return;
        Put(members, Side[target] == AllianceSide.Target);
        if (Side[target] == AllianceSide.Target || BitOperations.PopCount(members) <= Size)
            return;
        Array.Clear(Side);
        Side[target] = AllianceSide.Target;
        Put(members, inBloc: true);
    }

    // Nobody can choose not to be the target.
    public void Put(uint members, bool inBloc)
    {
        for (; members != 0; members &= members - 1)
        {
            ref var side = ref Side[BitOperations.TrailingZeroCount(members)];
            if (side != AllianceSide.Target)
                side = inBloc ? AllianceSide.Bloc : AllianceSide.Neutral;
        }
    }
}
