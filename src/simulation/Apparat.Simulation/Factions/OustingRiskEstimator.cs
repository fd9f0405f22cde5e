namespace Apparat.Simulation;

/// <summary>
/// How exposed heads are: the best motion any rival could move to take from them the prize, the office, the seat in the decisive body or their
/// membership, weighed and not put. It is looked at once a quarter and on the last day, as measures are, and looking leaves no mark.
/// </summary>
/// <remarks>
/// Only the best counts: what was best when last looked at is weighed first, then what needs the fewest votes, and of each only so much is
/// worked out as shows that it is not better.
/// </remarks>
internal sealed class OustingRiskEstimator(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    AssembledVoters gathering,
    MotionVoteRunner floor,
    MotionMenu menu
)
{
    private const int EveryTurns = 3;
    private readonly bool[] _removes = [.. compiled.Rules.Select(r => Has(r.Effects, Hold.Expel) || Has(r.Effects, Hold.Remove))];
    private readonly bool[] _expels = [.. compiled.Rules.Select(r => Has(r.Effects, Hold.Expel))];
    private readonly double[] _known = new double[compiled.Heads.Length];
    private readonly int[] _lookedAt = new int[compiled.Heads.Length];
    private readonly (Move Move, PowerEffects Power)[] _motions = new (Move, PowerEffects)[compiled.Contenders * MotionMenu.Most];

    // The best motion against each head when it was last looked at: most likely it still is.
    private readonly Move[] _best = new Move[compiled.Heads.Length];
    private readonly int[] _places = new int[compiled.Contenders * MotionMenu.Most];
    private int _count;

    private static bool Has(RuleEffects rule, Hold hold) => rule is PowerEffects && rule.Own<Influence>().Any(i => i.Hold == hold);

    public void Reset()
    {
        Array.Fill(_lookedAt, -1);
        Array.Clear(_best);
    }

    /// <summary>P(carried) of the best motion to remove a head that another active contender could move; 0 if there is none.</summary>
    /// <remarks>Once a turn is over nothing changes any more, so that all heads are looked at together.</remarks>
    public double Of(int head)
    {
        var look = clock.Turn == compiled.Turns - 1 ? int.MaxValue : clock.Turn / EveryTurns;
        if (_lookedAt[head] == look)
            return _known[head];
        var asked = 0u;
        for (var h = 0; h < _known.Length; h++)
        {
            if (_lookedAt[h] == look || (h != head && !clock.TurnIsOver))
                continue;
            asked |= 1u << h;
            (_lookedAt[h], _known[h]) = (look, 0);
        }
        compliance.StartLooking();
        Look(asked);
        compliance.StopLooking();
        return _known[head];
    }

    // Body by body, so that what is read of its voters is read once for all who might move something there.
    private void Look(uint asked)
    {
        _count = 0;
        foreach (var rival in compiled.Heads.AsSpan(0, compiled.Contenders))
            Draw(rival, asked);
        for (var body = 0; body < compiled.Organs.Length; body++)
        {
            for (var place = PlaceThoseOf(body); place < int.MaxValue; place = Next(place))
            {
                for (var i = 0; i < _count; i++)
                {
                    if (_places[i] == place)
                        Weigh(_motions[i].Move, _motions[i].Power);
                }
            }
        }
    }

    private void Weigh(in Move move, PowerEffects power)
    {
        var head = compiled.HeadNumber(move.Target);
        var likely = floor.Weigh(move, power, least: _known[head]);
        if (likely > _known[head])
            (_known[head], _best[head]) = (likely, move);
    }

    // The motions against those asked about, and against them alone, that a rival could move.
    private void Draw(PersonId rival, uint asked)
    {
        if (!population.IsActive(rival.Index))
            return;
        foreach (var r in rulebook.Powers)
        {
            var rule = compiled.Rules[r];
            var body = rule.Power!.Holder.Index;
            if (
                !_removes[r]
                || compliance.ShareNow[rule.Provision] <= 0
                || compiled.Organs[body].IsOffice
                || !seats.Sits(rival.Index, body)
            )
                continue;
            menu.Open(rival);
            menu.Ask(rule.Power!, rule.Clause, rule.Number);
            for (var i = 0; i < menu.Count; i++)
            {
                var (move, power) = menu[i];
                var alone = move.Kind == MoveKind.Removal && move.Second.IsNone && move.Target != rival;
                if (!alone || !(_expels[r] || IsAtStake(move.Object)) || _count == _motions.Length)
                    continue;
                if (compiled.HeadNumber(move.Target) is >= 0 and var head && (asked >> head & 1) != 0)
                    _motions[_count++] = (move, power);
            }
        }
    }

    // Anyone who loses a post elsewhere is not brought down by it.
    private bool IsAtStake(int organ) =>
        organ == compiled.Question.Prize
        || organ == compiled.Question.DecisiveBody
        || organ == compiled.Scenario.Question?.Office.Index
        || (organ >= 0 && compiled.Organs[organ].PartOf is { } whole && IsAtStake(whole.Index));

    // Writes the order in which the motions in a body are weighed, and gives its first place.
    private int PlaceThoseOf(int body)
    {
        for (var i = 0; i < _count; i++)
        {
            ref readonly var move = ref _motions[i].Move;
            if (move.By.Body.Index == body)
                gathering.Gather(body);
            _places[i] = move.By.Body.Index == body ? PlaceOf(move) : int.MaxValue;
        }
        return Next(-1);
    }

    private int Next(int after)
    {
        var next = int.MaxValue;
        foreach (var place in _places.AsSpan(0, _count))
            next = place > after && place < next ? place : next;
        return next;
    }

    // What was best comes first, then what needs the fewest votes.
    private int PlaceOf(in Move move)
    {
        ref readonly var best = ref _best[compiled.HeadNumber(move.Target)];
        var was = best.Sponsor == move.Sponsor && best.Object == move.Object && best.Clause == move.Clause && best.Rule == move.Rule;
        return was ? 0 : gathering.Needed(move.By);
    }
}
