namespace Apparat.Simulation;

/// <summary>
/// Those who decide something: members of a body, electors of a seat, or one person. A voter is a person, or a class of members or delegates
/// who are counted and follow the same head. What motives and criteria read of them is a row per head, worked out when first asked for and
/// kept until voters or ties change, so that a menu of many motions in one body reads ties and powers once.
/// </summary>
internal sealed class VoterTable(
    CompiledScenario compiled,
    Population population,
    SeatTable seats,
    LoyaltyTable loyalties,
    LeaderPowerOverPersons dependences,
    MotionStakes stakes,
    Situation scene,
    int most
)
{
    private readonly PersonId[] _people = new PersonId[most];
    private readonly int[] _weights = new int[most];
    private readonly Row[] _leaning = Rows(compiled.HeadCount, most);
    private readonly Row[] _dependence = Rows(compiled.HeadCount, most);
    private readonly Row[] _esteem = Rows(compiled.HeadCount, most);
    private readonly Row _positions = new(compiled.Issues * most);
    private readonly Row _rank = new(most);
    private readonly double[] _own = new double[most];
    private readonly double[] _promised = new double[most];
    private int _seats;
    private int _ties;

    /// <summary>The most there can be.</summary>
    public int Most => most;

    /// <summary>How many there are.</summary>
    public int Count { get; private set; }

    /// <summary>How many votes they have together.</summary>
    public int Present { get; private set; }

    public ReadOnlySpan<PersonId> People => _people.AsSpan(0, Count);

    /// <summary>How many votes each has.</summary>
    public ReadOnlySpan<int> Weights => _weights.AsSpan(0, Count);

    public PersonId this[int voter] => _people[voter];

    /// <summary>Sends everybody away.</summary>
    public void Clear() => Count = Present = 0;

    /// <summary>Adds a voter with a number of votes.</summary>
    public void Add(int person, int weight)
    {
        _people[Count] = new PersonId(person);
        _weights[Count++] = weight;
        Present += weight;
    }

    /// <summary>Sends one voter away.</summary>
    public void RemoveAt(int voter)
    {
        Present -= _weights[voter];
        People[(voter + 1)..].CopyTo(_people.AsSpan(voter));
        Weights[(voter + 1)..].CopyTo(_weights.AsSpan(voter));
        Count--;
        SeatsChanged();
    }

    /// <summary>Takes one vote from a class, to be counted separately.</summary>
    public void TakeVote(int voter)
    {
        _weights[voter]--;
        Present--;
    }

    /// <summary>One person decides alone.</summary>
    public void Be(int person)
    {
        Clear();
        Add(person, 1);
        SeatsChanged();
    }

    /// <summary>These are other voters than before, or in other seats: all that is read of them is worked out again.</summary>
    public void SeatsChanged()
    {
        _seats++;
        _ties++;
    }

    /// <summary>The same voters in the same seats have other ties: what is read of their seats stays.</summary>
    public void TiesChanged() => _ties++;

    /// <summary>The position of a person among them; -1 if absent.</summary>
    public int PlaceOf(int person) => PersonId.Find(People, new PersonId(person));

    /// <summary>The value of what each voter was promised, to be written for each motion.</summary>
    public Span<double> Promises => _promised.AsSpan(0, Count);

    /// <summary>Each voter's own stake in the motion that was prepared last.</summary>
    public ReadOnlySpan<double> OwnStakes
    {
        get
        {
            var own = _own.AsSpan(0, Count);
            stakes.WriteOwn(People, own);
            return own;
        }
    }

    public ReadOnlySpan<double> Ranks
    {
        get
        {
            if (_rank.IsOld(_seats))
            {
                for (var v = 0; v < Count; v++)
                    _rank.Values[v] = seats.Rank[_people[v].Index];
            }

            return _rank.Values.AsSpan(0, Count);
        }
    }

    public ReadOnlySpan<double> Leanings(int head)
    {
        var row = _leaning[head];
        var values = row.Values.AsSpan(0, Count);
        if (row.IsOld(_ties))
            loyalties.Leanings(People, head, values);
        return values;
    }

    public ReadOnlySpan<double> Dependences(int head)
    {
        var row = _dependence[head];
        var values = row.Values.AsSpan(0, Count);
        if (row.IsOld(_seats))
            dependences.Of(People, head, values);
        return values;
    }

    public ReadOnlySpan<double> Esteems(int head)
    {
        var row = _esteem[head];
        var values = row.Values.AsSpan(0, Count);
        if (row.IsOld(_ties))
            scene.PrestigeOf(compiled.Heads[head], People, values);
        return values;
    }

    public ReadOnlySpan<double> Positions(int issue) => AllPositions.Slice(issue * Count, Count);

    /// <summary>A row per issue, one after another.</summary>
    public ReadOnlySpan<double> AllPositions
    {
        get
        {
            var rows = _positions.Values.AsSpan(0, compiled.Issues * Count);
            if (!_positions.IsOld(_ties))
                return rows;
            for (var v = 0; v < Count; v++)
            {
                var own = population.PositionsOf(_people[v].Index);
                for (var issue = 0; issue < own.Length; issue++)
                    rows[(issue * Count) + v] = own[issue];
            }
            return rows;
        }
    }

    private static Row[] Rows(int count, int most) => [.. Enumerable.Range(0, count).Select(_ => new Row(most))];

    private sealed class Row(int most)
    {
        private int _stamp = -1;

        public double[] Values { get; } = new double[most];

        /// <summary>Whether its values are those of another time, and must be worked out now.</summary>
        public bool IsOld(int stamp)
        {
            var old = _stamp != stamp;
            _stamp = stamp;
            return old;
        }
    }
}
