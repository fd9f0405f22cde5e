namespace Apparat.Simulation;

/// <summary>What somebody may move now: at most 64 items, each with the power it is of.</summary>
internal sealed class MotionMenu(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    MotionForecastAndTally tally,
    MotionVoteRunner floor,
    MeetingSchedule sittings,
    MatterQuorumChecker matterQuorums,
    Situation scene
) : MoveList
{
    /// <summary>The most items it can have.</summary>
    public const int Most = 64;

    private static readonly Purpose Choice = Purpose.Of("menu");
    private readonly Move[] _moves = new Move[Most];
    private readonly PowerEffects[] _powers = new PowerEffects[Most];
    private readonly int _askedAbout = compiled.Scenario.Question?.Holder.Index ?? -1;
    private readonly double[] _worth = new double[Most];
    private readonly double[] _luck = new double[Most];
    private readonly double[] _most = new double[Most];
    private int _count;
    private PersonId _setter;
    private PersonId _against;
    private bool _isOfSanctions;
    private PowerEffects? _power;
    private ClauseId _clause;
    private int _number;

    public override PersonId Setter => _setter;

    /// <summary>How many must sign, if its items are decided in writing; null at a meeting.</summary>
    public Majority? Signatures { get; set; }

    /// <summary>Opens it for somebody; for what they may move against one person alone, if one is given.</summary>
    public void Open(PersonId setter, PersonId? against = null, bool onlySanctions = false) =>
        (_count, _setter, _against, _isOfSanctions) = (0, setter, against ?? PersonId.None, onlySanctions);

    public void Ask(PowerEffects power, ClauseId clause, int number)
    {
        if (LacksQuorum(power))
            return;
        _power = power;
        _clause = clause;
        _number = number;
        power.Motion.Propose?.Invoke(scene, this);
    }

    public override void Add(in Move move)
    {
        if (_count == Most || _power is null || (!_against.IsNone && move.Target != _against))
            return;
        if (_isOfSanctions && move.Kind != MoveKind.Removal)
            return;
        _powers[_count] = _power;
        _moves[_count++] = move;
    }

    /// <summary>Adds the removal of a person to the items of the power that was asked last.</summary>
    public void AddRemoval(PowerEffects power, PersonId person, OrganId from)
    {
        if (!person.IsNone && !LacksQuorum(power))
            Add(By(power.By(power.Holder), person, from.Index, bias: -0.5, kind: MoveKind.Removal));
    }

    private bool LacksQuorum(PowerEffects power) => sittings.Meets(power.Holder) && !matterQuorums.AreMet(power);

    public override Move By(
        Decision decision,
        PersonId target,
        int about = 0,
        double position = 0,
        double bias = 0,
        MoveKind kind = MoveKind.Other
    ) => new(_clause, _number, _setter, target, about, position, Signed(InForce(decision))) { Bias = bias, Kind = kind };

    // Tails that are struck, or do not decide this month, shape no decision.
    private Decision InForce(Decision decision) =>
        _power is { } power && power.By(decision.Body) == decision ? compliance.DecisionOf(power, decision.Body) : decision;

    // Signing never takes a smaller majority than the motion needs at a meeting.
    private Decision Signed(Decision decision) =>
        Signatures is { } least ? decision with { Majority = least.OrHigher(decision.Majority), InWriting = true } : decision;

    /// <summary>The item with some content; false if it is not on the menu.</summary>
    public bool Find(ulong content, out Move move, out PowerEffects? power)
    {
        for (var i = 0; i < _count; i++)
        {
            if (compiled.ContentKey(_moves[i]) != content)
                continue;
            (move, power) = (_moves[i], _powers[i]);
            return true;
        }
        (move, power) = (default, null);
        return false;
    }

    /// <summary>How many items it has.</summary>
    public int Count => _count;

    /// <summary>An item, and the power it is of.</summary>
    public (Move Move, PowerEffects Power) this[int item] => (_moves[item], _powers[item]);

    /// <summary>Chooses by logit among the items its setter would gain from; false if there are none.</summary>
    /// <remarks>
    /// If <c>anything</c>, one must be chosen, gain or not. Votes are forecast only for items that may still be the best, since none
    /// scores more than it is worth to the mover.
    /// </remarks>
    public bool Choose(bool anything, out Move move, out PowerEffects? power)
    {
        if (journal.Watcher is { } watcher)
            Show(watcher, anything);
        var at = Best(anything);
        (move, power) = at < 0 ? (default, null) : (_moves[at], _powers[at]);
        return at >= 0;
    }

    private void Show(IChoiceWatcher watcher, bool anything)
    {
        if (Best(anything) is >= 0 and var at)
            watcher.BeforeMotion(_moves[at], () => Best(anything) == at);
    }

    private int Best(bool anything)
    {
        Value(anything);
        var best = double.NegativeInfinity;
        var at = -1;
        for (var i = MostPromising(); i >= 0 && _most[i] > best; i = MostPromising())
        {
            _most[i] = double.NegativeInfinity;
            var score = floor.Score(_moves[i], _powers[i], _setter.Index, _worth[i]);
            if ((score > 0 || anything) && score + _luck[i] > best)
                (at, best) = (i, score + _luck[i]);
        }
        return at;
    }

    // What each item is worth to the setter if it is carried, and the most it can score.
    private void Value(bool anything)
    {
        var slips = IsRival(_setter) ? draws[compiled.Scenario.Constants.Slips] : 1;
        for (var i = 0; i < _count; i++)
        {
            _most[i] = double.NegativeInfinity;
            if (!anything && floor.IsPointless(_moves[i]))
                continue;
            _worth[i] = tally.Worth(_moves[i], _powers[i], _setter.Index);
            if (_worth[i] <= 0 && !anything)
                continue;
            _luck[i] = slips * draws.Chance.Gumbel(Choice, compiled.PersonKey[_setter.Index], clock.Moment, compiled.ContentKey(_moves[i]));
            _most[i] = Math.Max(0, _worth[i]) + _luck[i];
        }
    }

    private int MostPromising()
    {
        var first = -1;
        for (var i = 0; i < _count; i++)
            first = first < 0 || _most[i] > _most[first] ? i : first;
        return first;
    }

    private bool IsRival(PersonId setter) => setter.Index != _askedAbout && compiled.IsContender(setter.Index);
}
