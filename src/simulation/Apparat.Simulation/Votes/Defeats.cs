using System.Numerics;

namespace Apparat.Simulation;

/// <summary>The leaders on one side of a vote.</summary>
/// <param name="Leaders">A bit per head.</param>
/// <param name="IsFaction">Whether they are several, with fewer supporters than the other side.</param>
internal readonly record struct Camp(uint Leaders, bool IsFaction);

/// <summary>Who stood where on a motion. It is noted before a veto or a referendum is decided, since those take sides again.</summary>
/// <param name="For">Its backers.</param>
/// <param name="Against">Its opponents.</param>
/// <param name="Targets">The leaders whom it would punish, a bit per head.</param>
internal readonly record struct MotionLineUp(Camp For, Camp Against, uint Targets);

/// <summary>What the losing side of a vote pays: an offence, and after a failed revolt perhaps the top seat.</summary>
internal sealed class Defeats(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    AllianceState blocs,
    SettledQuestionsAndBans precedents,
    ConflictMemory struggle,
    OffenceLedger sanctions,
    Situation scene
)
{
    private static readonly Purpose Forfeiting = Purpose.Of("forfeits the seat");
    private readonly bool _sparesSplitAlliances = compiled.Scenario.Defeats.Any(rule => rule.SparesSplitAlliances);

    /// <summary>Whether a removal that is carried, and then overturned, is a defeat for its backers.</summary>
    public bool IsOverturnADefeat => ChanceOfForfeit > 0;

    private double ChanceOfForfeit
    {
        get
        {
            var chance = 0.0;
            foreach (var rule in compiled.Scenario.Defeats)
                chance = Math.Max(chance, rule.ChanceOfForfeit(scene));
            return chance;
        }
    }

    /// <summary>It is an offence to lose an open vote, except in one's own defence.</summary>
    public void Blame(Camp losers, uint targets)
    {
        var isFaction = losers.IsFaction && blocs.Size > 1 && !(_sparesSplitAlliances && AnAllyStandsApart(losers));
        for (var left = losers.Leaders; left != 0; left &= left - 1)
        {
            var head = BitOperations.TrailingZeroCount(left);
            if (head >= compiled.Contenders)
                continue;
            var isInFaction = isFaction && blocs.Side[head] == AllianceSide.Bloc;
            if (isInFaction)
                struggle.LostInFaction(head);
            if ((targets >> head & 1) == 0)
                sanctions.Offend(head, isInFaction && precedents.IsBanEnforced() ? 2 : 1);
        }
    }

    private bool AnAllyStandsApart(Camp losers)
    {
        for (var apart = blocs.Members(AllianceSide.Bloc) & ~losers.Leaders; apart != 0; apart &= apart - 1)
        {
            if (scene.Sits(compiled.Heads[BitOperations.TrailingZeroCount(apart)], new OrganId(compiled.Question.Prize)))
                return true;
        }
        return false;
    }

    /// <summary>Whether a removal that has failed was a revolt, in a scenario that punishes those.</summary>
    public bool IsRevolt(in MotionLineUp lineUp, bool wasCarried) =>
        lineUp.Targets != 0
        && (wasCarried || BitOperations.PopCount(lineUp.For.Leaders) > 1)
        && ChanceOfForfeit > 0
        && (lineUp.Targets >> blocs.Strongest & 1) != 0;

    /// <summary>Lets the rebels earn the loss of the top seat.</summary>
    public void Forfeit(uint rebels)
    {
        for (; rebels != 0; rebels &= rebels - 1)
        {
            var head = BitOperations.TrailingZeroCount(rebels);
            var rebel = compiled.PersonKey[compiled.Heads[head].Index];
            if (head < compiled.Contenders && draws.Chance.Happens(ChanceOfForfeit, Forfeiting, rebel, clock.Moment))
                sanctions.Forfeit(head);
        }
    }
}
