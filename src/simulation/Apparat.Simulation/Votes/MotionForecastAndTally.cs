namespace Apparat.Simulation;

/// <summary>How the members of a body would vote on a motion, in two passes over their motives, and how they do.</summary>
internal sealed class MotionForecastAndTally(
    CompiledScenario compiled,
    ChangeCounters revision,
    Clock clock,
    RandomDraws draws,
    LoyaltyTable loyalties,
    LeaderSides sides,
    MotionStakes stakes,
    VotingDeeds stances,
    AssembledVoters gathering,
    CastingVotes castingVotes,
    VoteResponsibility divisions,
    SingleVoterEvaluator onlooker,
    ClauseLeanings clauseLeanings,
    CandidateFinder candidates,
    Recusals recusals,
    Situation scene
)
{
    private static readonly Purpose Vote = Purpose.Of("vote");
    private readonly Motive[] _atOnce = [.. compiled.Motives.Where(m => !m.NeedsForecast), clauseLeanings];
    private readonly Motive[] _withForecast = Array.FindAll(compiled.Motives, m => m.NeedsForecast);
    private readonly double[] _utility = new double[gathering.Voters.Most];
    private readonly double[] _yes = new double[gathering.Voters.Most];
    private readonly double[] _most = new double[gathering.Voters.Most];
    private readonly double[] _mostYes = new double[gathering.Voters.Most];
    private readonly bool[] _votedYes = new bool[gathering.Voters.Most];
    private readonly int[] _saidYes = new int[gathering.Voters.Most];
    private readonly ulong[] _keys = new ulong[gathering.Voters.Most];
    private readonly double[] _lots = new double[gathering.Voters.Most];

    // The chance that nobody stops what the votes carry.
    private double _passes = 1;

    // The motion that was scored last, where and when. If nothing has changed since, it need not be weighed again.
    private (Move Move, PowerEffects? Power, (int Organ, int Turn, int Seating, int Minds, int Abstaining) At) _scored;

    // The one among the voters who does not vote unless there is a tie; -1 if there is none.
    private int _silent = -1;

    private MotiveLog? _log;

    /// <summary>P(carried, and not stopped) of the motion that was weighed last.</summary>
    public double Forecast { get; private set; }

    /// <summary>The share of yes votes that people expect before they look at each other.</summary>
    public double ExpectedShare { get; private set; }

    /// <summary>P(carried) by the votes alone.</summary>
    public double Carried { get; private set; }

    /// <summary>How many votes the last count needed.</summary>
    public int Needed { get; private set; }

    private int Count => gathering.Voters.Count;
    private (int Organ, int Turn, int Seating, int Minds, int Abstaining) Here =>
        (gathering.Organ, clock.Turn, revision.Seating, revision.Minds, gathering.Abstaining);

    /// <summary>Weighs a motion, given the chance that nobody stops it; 0 as soon as it cannot be likelier than <paramref name="least"/>.</summary>
    public double Weigh(in Move move, PowerEffects? power, double passes, double least)
    {
        _passes = passes;
        return WeighVotes(move, power, least);
    }

    /// <summary>What it would cost its mover to lose the motion that was just weighed, in log-odds.</summary>
    public double CostOfLosing(in Move move, PowerEffects power, int mover)
    {
        var foreseen = (Forecast, ExpectedShare);
        Forecast = ExpectedShare = 0;
        onlooker.Be(mover);
        var cost = onlooker.Sum(_withForecast, move);
        (Forecast, ExpectedShare) = foreseen;
        _scored = (move, power, Here);
        return cost;
    }

    /// <summary>Whether nothing has changed since its mover weighed this motion. Holds for one asking.</summary>
    public bool TakeWeighed(in Move move, PowerEffects? power)
    {
        var weighed = ReferenceEquals(_scored.Power, power) && _scored.At == Here && _scored.Move == move;
        _scored = default;
        return weighed;
    }

    /// <summary>How likely a voter is to say yes to the motion that was weighed last.</summary>
    public double ChanceOfYes(int voter) => _yes[voter];

    /// <summary>Whether a single voter said yes in the last count.</summary>
    public bool VotedYes(int voter) => _votedYes[voter];

    /// <summary>The probability that a motion is carried, leaving vetoes aside.</summary>
    public double WeighUnhindered(in Move move, PowerEffects? power) => Weigh(move, power, passes: 1, least: 0);

    private double WeighVotes(in Move move, PowerEffects? power, double least)
    {
        gathering.Gather(move.By.Body.Index, everyone: move.By.InWriting, without: recusals.From(move, power));
        gathering.Voters.Promises.Clear();
        Open(move, power);
        stances.Abstain(gathering);
        return WeighPrepared(move, least);
    }

    private void Open(in Move move, PowerEffects? power)
    {
        _scored = default;
        stakes.Prepare(move, power);
    }

    /// <summary>Weighs a motion once more, after something was promised to one of its voters.</summary>
    public double WeighAgain(in Move move, PowerEffects? power)
    {
        stakes.Prepare(move, power);
        return WeighPrepared(move);
    }

    /// <summary>What it would be worth to somebody, voter or not, to have a motion carried, in log-odds.</summary>
    public double Worth(in Move move, PowerEffects power, int person)
    {
        Open(move, power);
        onlooker.Be(person);
        return stances.Forbids(move, new PersonId(person)) || !stakes.AsSeenBy(new PersonId(person), move)
            ? -1
            : onlooker.Sum(_atOnce, move);
    }

    /// <summary>What a motion that is likely so much to be carried is worth to one person, voter or not, in log-odds.</summary>
    public double Gain(in Move move, PowerEffects? power, int person, double carried)
    {
        Forecast = ExpectedShare = carried;
        stakes.Prepare(move, power);
        onlooker.Be(person, gathering.Voters.PlaceOf(person) is >= 0 and var own ? gathering.Voters.Promises[own] : 0);
        return onlooker.Sum(_atOnce, move) + onlooker.Sum(_withForecast, move);
    }

    /// <summary>How many of all who have a vote in a body say yes to a motion that would be put elsewhere, each by their own lot.</summary>
    public int Support(in Move move, PowerEffects power, OrganId of, ulong content)
    {
        // There is no meeting: nobody has a casting vote, and anyone who would stay away is asked too.
        var asked = move with
        {
            By = new Decision(of, Majority.Simple with { Base = MajorityBase.Members }, Open: true) { InWriting = true },
        };
        _passes = 1;
        WeighVotes(asked, power, least: 0);
        CountVotes(asked, content, out var yes, out _);
        return yes;
    }

    private double WeighPrepared(in Move move, double least = 0)
    {
        var utility = _utility.AsSpan(0, Count);
        var yes = _yes.AsSpan(0, Count);
        utility.Clear();
        Add(_atOnce, move, utility);
        StableMath.Logistic(utility, yes);
        var bounded = least > 0 && IsBounded(move.By);
        if (_withForecast.Length > 0)
        {
            ExpectedShare = ShareOf(yes);
            if (bounded && IsOutOfReach(least, move, utility))
                return Forecast = 0;
            Forecast = _passes * Tail(yes, move.By);
            Add(_withForecast, move, utility);
            StableMath.Logistic(utility, yes);
        }
        Carried = bounded && PoissonBinomial.Bound(yes, gathering.Needed(move.By)) <= least ? 0 : Tail(yes, move.By);
        return Forecast = _passes * Carried;
    }

    // Nobody sees private doubts, so clients are counted on the side that their patron has taken.
    private double ShareOf(ReadOnlySpan<double> yes)
    {
        var voters = gathering.Voters;
        var sum = 0.0;
        for (var v = 0; v < yes.Length; v++)
        {
            var patron = loyalties.PatronOf(voters[v].Index);
            var side = sides.StandOf(patron);
            sum += voters.Weights[v] * (side == 0 || voters.Leanings(patron)[v] <= 0 ? yes[v] : Math.Max(0, side));
        }
        return sum / Math.Max(1, gathering.Voters.Present);
    }

    // Whether P(carried) is worked out exactly and grows with the forecast, so that what bounds the one bounds the other.
    private bool IsBounded(in Decision by)
    {
        foreach (var motive in _withForecast)
        {
            if (!motive.RisesWithForecast(scene))
                return false;
        }
        return Count <= PoissonBinomial.ExactUpTo && gathering.Voters.Present == Count && castingVotes.PlaceIn(by) < 0;
    }

    // Foreseen as likelier than it is, a motion only gains: where that is not enough, no exact forecast is needed to know it.
    private bool IsOutOfReach(double least, in Move move, ReadOnlySpan<double> utility)
    {
        var needed = gathering.Needed(move.By);
        var most = _most.AsSpan(0, utility.Length);
        var yes = _mostYes.AsSpan(0, Count);
        Forecast = PoissonBinomial.Bound(_yes.AsSpan(0, Count), needed);
        utility.CopyTo(most);
        Add(_withForecast, move, most);
        StableMath.Logistic(most, yes);
        return PoissonBinomial.Bound(yes, needed) <= least;
    }

    private void Add(Motive[] motives, in Move move, Span<double> utility)
    {
        foreach (var motive in motives)
        {
            if (_log is null)
                motive.Add(scene, move, gathering.Voters.People, utility);
            else
                _log.Add(motive, move, gathering.Voters.People, utility);
        }
        stances.Bind(gathering.Voters.People, utility);
    }

    private double Tail(ReadOnlySpan<double> yes, in Decision by)
    {
        if (castingVotes.PlaceIn(by) is >= 0 and var casting)
            return castingVotes.Forecast(yes, casting);
        var needed = gathering.Needed(by);
        return gathering.Voters.Present > Count
            ? PoissonBinomial.AtLeast(gathering.Voters.Weights, yes, needed)
            : PoissonBinomial.AtLeast(yes, needed);
    }

    /// <summary>Of those who would rather vote no, may take a seat and were promised none, the one nearest to a yes; -1 if there is none.</summary>
    public int NearestToYes(in Move move, int organ)
    {
        var best = -1;
        for (var v = 0; v < Count; v++)
        {
            var person = gathering.Voters[v];
            if (
                _yes[v] >= 0.5
                || gathering.Voters.Weights[v] != 1
                || gathering.Voters.Promises[v] > 0
                || person == move.Sponsor
                || compiled.HeadNumber(person) >= 0
            )
                continue;
            if (person != move.Target && (best < 0 || _yes[v] > _yes[best]) && candidates.Eligible(person.Index, organ))
                best = v;
        }
        return best;
    }

    /// <summary>From now on, each roll has the motives of the named voters.</summary>
    public void KeepMotives() => _log = new(scene);

    /// <summary>Why a voter, who is a leader, has taken their side. Motives must be kept.</summary>
    public Phrase ReasonForSide(int voter) => sides.Reason(gathering.Voters[voter], _log!.Move);

    public Roll CallRoll() =>
        new([
            .. Enumerable
                .Range(0, Count)
                .Select(v => new RollLine(gathering.Voters[v], _saidYes[v], v == _silent ? 0 : gathering.Voters.Weights[v] - _saidYes[v])
                {
                    Side = scene.Stand(scene.Patron(gathering.Voters[v])),
                    Leader = scene.Patron(gathering.Voters[v]),
                }),
        ])
        {
            Motives = _log is null ? [] : [.. Enumerable.Range(0, Count).Where(IsNamedVote).Select(Weighed)],
        };

    private bool IsNamedVote(int voter) =>
        gathering.Voters[voter].Index < compiled.People && gathering.Voters.Weights[voter] == 1 && voter != _silent;

    private WeighedVote Weighed(int voter)
    {
        var binding = stances.Binding(gathering.Voters[voter]);
        return new(gathering.Voters[voter], binding is var (_, motive) ? [motive] : _log!.Of(voter), _yes[voter], _lots[voter])
        {
            IsGiven = binding is not null,
            Deed = binding?.Deed,
        };
    }

    /// <summary>Has everybody vote on the motion that was weighed last; true if it passes.</summary>
    public bool CountVotes(in Move move, ulong content, out int yes, out int no)
    {
        yes = 0;
        stances.Voted(gathering.Voters.People);
        var weights = gathering.Voters.Weights;
        var keys = _keys.AsSpan(0, Count);
        var lots = _lots.AsSpan(0, Count);
        for (var v = 0; v < Count; v++)
            keys[v] = compiled.PersonKey[gathering.Voters[v].Index];
        draws.Chance.Units(Vote, keys, clock.Moment, content, lots);
        for (var v = 0; v < Count; v++)
        {
            if (weights[v] == 1)
            {
                _votedYes[v] = lots[v] < _yes[v];
                _saidYes[v] = _votedYes[v] ? 1 : 0;
            }
            else
            {
                _saidYes[v] = Chance.Binomial(weights[v], _yes[v], Chance.Opened(lots[v]));
                _votedYes[v] = false;
            }
            yes += _saidYes[v];
        }
        no = gathering.Voters.Present - yes;
        (Needed, _silent) = (gathering.Needed(move.By), -1);
        if (castingVotes.PlaceIn(move.By) is >= 0 and var casting)
        {
            Needed = castingVotes.Needed(_votedYes[casting], ref yes, ref no, out var counted);
            if (!counted)
                (_silent, _saidYes[casting], _votedYes[casting]) = (casting, 0, false);
        }
        for (var v = 0; v < Count; v++)
        {
            if (v != _silent)
                divisions.Note(gathering.Voters[v].Index, _votedYes[v], yes, Needed);
        }
        return gathering.Voters.Present > 0 && yes >= Needed;
    }

    /// <summary>
    /// A vote without a motion's consequences; chance addresses it by its content. Without a power, nobody's standing depends on the
    /// question but a sponsor's.
    /// </summary>
    public bool Agree(in Move move, ulong content, PowerEffects? power = null)
    {
        WeighUnhindered(move, power);
        return CountVotes(move, content, out _, out _);
    }
}
