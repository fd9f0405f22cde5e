using System.Numerics;
using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>
/// Organ by head: the share of the powers over an organ's seats that lies with each head, one minus the product over holds of (1 - share
/// times voice). Filled again only when holders or rules change.
/// </summary>
internal sealed class LeaderPowerOverOrgans(
    CompiledScenario compiled,
    ChangeCounters revision,
    RandomDraws draws,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    OrdinaryMemberCounts rolls,
    AllianceSlateShares sharedLists,
    ClientOffices clientOffices
)
{
    private static readonly Hold[] Counted = [Hold.Fill, Hold.List, Hold.Remove, Hold.Expel];

    private int _filledAt;
    private readonly CompiledInfluence[] _holds = [.. compiled.Influences.Where(i => Counts(i.Hold))];
    private readonly double[] _strongest = new double[compiled.Organs.Length * compiled.HeadCount];
    private readonly double[] _alone = new double[compiled.Organs.Length * compiled.HeadCount];
    private readonly uint[] _reached = new uint[compiled.Organs.Length];
    private readonly uint[] _sitting = new uint[compiled.Organs.Length];
    private readonly int[] _under = new int[compiled.Organs.Length];
    private readonly bool[] _used = new bool[compiled.Organs.Length];
    private double[] _shares = new double[compiled.Organs.Length * compiled.HeadCount];
    private double[] _former = new double[compiled.Organs.Length * compiled.HeadCount];
    private int _underCount;

    /// <summary>Whether a hold makes people depend on its holder.</summary>
    public static bool Counts(Hold hold) => Counted.Contains(hold);

    /// <summary>Holders or rules have changed since it was filled.</summary>
    public bool IsStale => _filledAt != revision.Powers;

    /// <summary>The share of the powers over an organ that lies with each head.</summary>
    public ReadOnlySpan<double> Of(int organ) => _shares.AsSpan(organ * compiled.HeadCount, compiled.HeadCount);

    /// <summary>The same, organ after organ, as it weighs on somebody who holds a seat of the organ and no other.</summary>
    public ReadOnlySpan<double> Alone => _alone;

    /// <summary>A bit per head with any power over an organ's seats.</summary>
    public uint Reaching(int organ) => _reached[organ];

    /// <summary>The organs of any rank over whose seats some head has power.</summary>
    public ReadOnlySpan<int> UnderHeads => _under.AsSpan(0, _underCount);

    /// <summary>Whether the provisions behind those powers are marked as used.</summary>
    public bool IsMarked(int organ) => _used[organ];

    public void Reset()
    {
        Array.Clear(_used);
    }

    /// <summary>Works all shares out again; false if they are what they were.</summary>
    public bool Fill()
    {
        (_shares, _former) = (_former, _shares);
        var joint = draws[compiled.Scenario.Constants.JointReach];
        Array.Clear(_shares);
        Array.Clear(_alone);
        Array.Clear(_strongest);
        Array.Clear(_reached);
        FindSitting();
        // What one holder has over several organs comes one after another.
        var (from, heads, voice) = (-1, 0u, 0.0);
        foreach (var influence in _holds)
        {
            if (!rulebook.IsInForce(influence.Rule) || compliance.ShareNow[influence.Provision] is not (not 0 and var share))
                continue;
            if (from != influence.From)
                (from, (heads, voice)) = (influence.From, VoicesIn(influence.From));
            var power = share * voice * (heads != 0 && voice < 1 ? UnderItsMajority(influence) : 1);
            for (var left = heads; left != 0; left &= left - 1)
                Share(influence, BitOperations.TrailingZeroCount(left), power);
        }
        _underCount = 0;
        for (var organ = 0; organ < _reached.Length; organ++)
        {
            if (_reached[organ] == 0)
                continue;
            var row = (organ * compiled.HeadCount)..((organ + 1) * compiled.HeadCount);
            var shares = _shares.AsSpan(row);
            var strongest = _strongest.AsSpan(row);
            for (var h = 0; h < shares.Length && joint < 1; h++)
                shares[h] = strongest[h] + (joint * (shares[h] - strongest[h]));
            if (compiled.Rank[organ] == 0)
                continue;
            shares.CopyTo(_alone.AsSpan(row));
            _under[_underCount++] = organ;
        }
        _filledAt = revision.Powers;
        return !MemoryMarshal.AsBytes<double>(_shares).SequenceEqual(MemoryMarshal.AsBytes<double>(_former));
    }

    // A member decides less often under a qualified majority: C(n-1, q-1) for its quota q, against the same for a simple one.
    private double UnderItsMajority(in CompiledInfluence influence)
    {
        var simple = new Decision(new OrganId(influence.From), Majority.Simple, Open: true);
        var n = rolls.SizeOf(influence.From);
        foreach (var (shape, tail) in compiled.Rules[influence.Rule].Power?.VoteShapes ?? [])
        {
            var (ratio, needed) = (1.0, shape.Apply(simple).Majority.Needed(n));
            for (var q = Majority.Simple.Needed(n); q < needed && ratio > 0; q++)
                ratio *= (double)(n - q) / q;
            if (ratio >= 1 || compiled.ProvisionOf(tail) is not (>= 0 and var provision) || compliance.ShareNow[provision] <= 0)
                continue;
            return 1 - (compliance.ShareNow[provision] * (1 - ratio));
        }
        return 1;
    }

    // For each organ a bit per head who is a member and holds a seat of it.
    private void FindSitting()
    {
        Array.Clear(_sitting);
        for (var active = population.ActiveHeads; active != 0; active &= active - 1)
        {
            var head = BitOperations.TrailingZeroCount(active);
            var person = compiled.Heads[head].Index;
            foreach (var seat in seats.Of(person))
                _sitting[compiled.SeatOrgan[seat]] |= 1u << head;
        }
    }

    /// <summary>
    /// A bit per head who has a voice where a power lies, and what each voice there counts: 1 for the holder of an office or the head of a body that
    /// has one; else the absolute Banzhaf power of one member among equals. A client who holds the office gives their patron a part of its voice.
    /// </summary>
    public (uint Heads, double Voice) VoicesIn(int from)
    {
        if (compiled.Organs[from].IsOffice || compiled.HeadOffice[from] >= 0)
            return compiled.HeadNumber(new PersonId(officers.ActorOf(from))) is >= 0 and var actor
                ? (population.ActiveHeads & 1u << actor, 1)
                : clientOffices.Of(from);
        var heads = _sitting[from];
        foreach (var part in compiled.Parts[from])
            heads |= _sitting[part];
        return heads == 0 ? clientOffices.Of(from) : (heads, compiled.Banzhaf(rolls.SizeOf(from)));
    }

    // The power over a shared list lies with all its partners.
    private void Share(in CompiledInfluence influence, int head, double power)
    {
        var parts = influence.Hold == Hold.List ? sharedLists.Parts(influence.To, head) : [];
        if (parts.IsEmpty)
            Add(influence.To, head, power);
        for (var h = 0; h < parts.Length; h++)
        {
            if (parts[h] > 0 && (population.ActiveHeads >> h & 1) != 0)
                Add(influence.To, h, power * parts[h]);
        }
    }

    // Powers add up as independent chances.
    private void Add(int organ, int head, double power)
    {
        var at = (organ * compiled.HeadCount) + head;
        _reached[organ] |= 1u << head;
        _shares[at] += power * (1 - _shares[at]);
        _strongest[at] = Math.Max(_strongest[at], power);
    }

    /// <summary>Marks the provisions through which heads have power over an organ, once that power enters a probability.</summary>
    public void MarkUsed(int organ)
    {
        if (_used[organ])
            return;
        _used[organ] = true;
        foreach (var hold in Counted)
        {
            foreach (var influence in compiled.Holds(hold, organ))
            {
                if (compliance.ShareNow[influence.Provision] <= 0)
                    continue;
                compliance.Use(influence.Provision);
                foreach (var (_, tail) in compiled.Rules[influence.Rule].Power?.VoteShapes ?? [])
                {
                    if (compiled.ProvisionOf(tail) is >= 0 and var provision && compliance.ShareNow[provision] > 0)
                        compliance.Use(provision);
                }
            }
        }
    }
}
