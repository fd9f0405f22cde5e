namespace Apparat.Vocabulary;

/// <summary>
/// The group decision model of Bueno de Mesquita (1994), as Scholz, Calbert and Smith (2011) reconstruct it. The equations and the choices
/// that these sources leave open are in docs/model/opinions.md.
/// </summary>
internal sealed class ExpectedUtilityBargaining(IssueId subject, BargainsOver[] parties) : Discussion
{
    /// <summary>Smaller differences are rounding, and must not decide between equals.</summary>
    private const double Rounding = 1e-9;

    private readonly Dictionary<PersonId, BargainsOver> _parties = parties.ToDictionary(p => p.Person);
    private readonly (double Position, double Salience, double Votes)[] _present = new (double, double, double)[parties.Length];
    private readonly double[,] _chance = new double[parties.Length, parties.Length];
    private readonly double[] _danger = new double[parties.Length];
    private int _count;

    public override void Round(int issue, ReadOnlySpan<PersonId> people, Span<double> first, Span<double> positions)
    {
        if (issue != subject.Index)
            return;
        for (_count = 0; _count < people.Length; _count++)
            Seat(people[_count], positions[_count]);
        var (least, most) = WeighDangers();
        for (var i = 0; i < _count; i++)
        {
            // Holding the most exposed position shows the greatest taste for risk.
            var exposure = most - least > Rounding ? ((2 * _danger[i]) - most - least) / (most - least) : 0;
            var concession = Concession(i, risk: (3 - exposure) / (3 + exposure));
            positions[i] += concession;
            first[i] += concession;
        }
    }

    /// <summary>The weighted median, which beats every other position in a vote (Black 1958); the midpoint if two camps are equal.</summary>
    public override double? Outcome(WorldView now, int issue, ReadOnlySpan<PersonId> people)
    {
        if (issue != subject.Index || people.IsEmpty)
            return null;
        var lead = 0.0;
        for (_count = 0; _count < people.Length; _count++)
        {
            Seat(people[_count], now.Position(people[_count], issue));
            lead -= _present[_count].Votes;
        }
        _present.AsSpan(0, _count).Sort();
        for (var i = 0; ; i++)
        {
            lead += 2 * _present[i].Votes;
            if (lead > -Rounding)
                return lead > Rounding ? _present[i].Position : (_present[i].Position + _present[i + 1].Position) / 2;
        }
    }

    private void Seat(PersonId person, double position)
    {
        var (capability, salience) = (_parties[person].Capability.ToDouble(), _parties[person].Salience.ToDouble());
        _present[_count] = (position, salience, capability * salience);
    }

    /// <summary>Works out every chance of winning, and what all others together expect to gain from challenging each party.</summary>
    private (double Least, double Most) WeighDangers()
    {
        var (least, most) = (double.MaxValue, double.MinValue);
        for (var target = 0; target < _count; target++)
        {
            _danger[target] = 0;
            for (var challenger = 0; challenger < _count; challenger++)
            {
                _chance[challenger, target] = ChanceOfWinning(_present[challenger].Position, _present[target].Position);
                _danger[target] += ExpectedGain(challenger, target, risk: 1);
            }
            (least, most) = (Math.Min(least, _danger[target]), Math.Max(most, _danger[target]));
        }
        return (least, most);
    }

    private double ChanceOfWinning(double position, double against)
    {
        var (support, all) = (0.0, 0.0);
        foreach (var party in _present.AsSpan(0, _count))
        {
            var votes = party.Votes * (Math.Abs(party.Position - against) - Math.Abs(party.Position - position));
            (support, all) = (support + Math.Max(0, votes), all + Math.Abs(votes));
        }
        return all > 0 ? support / all : 0.5;
    }

    private double ExpectedGain(int challenger, int target, double risk)
    {
        // As a part of the whole scale, which runs from -1 to 1.
        var stake = Math.Abs(_present[challenger].Position - _present[target].Position) / 2;
        var losing = _present[target].Salience * (1 - _chance[challenger, target]);
        return ((1 - losing) * Utility(stake)) + (losing * Utility(-stake)) - Utility(0);

        double Utility(double gain) => gain >= 1 ? 2 : 2 - (4 * StableMath.Pow((1 - gain) / 2, risk));
    }

    /// <summary>The smallest move that satisfies one credible challenger. Equal demands from both sides cancel out.</summary>
    private double Concession(int party, double risk)
    {
        var (up, down) = (double.MaxValue, double.MaxValue);
        for (var challenger = 0; challenger < _count; challenger++)
        {
            var (theirs, own) = (ExpectedGain(challenger, party, risk), ExpectedGain(party, challenger, risk));
            if (theirs <= Math.Max(0, own) + Rounding)
                continue;
            var distance = _present[challenger].Position - _present[party].Position;
            var part = own < -Rounding ? Math.Min(1, -own / theirs) : 1;
            if (distance > 0)
                up = Math.Min(up, part * distance);
            else
                down = Math.Min(down, -part * distance);
        }
        return Math.Abs(up - down) <= Rounding ? 0
            : up < down ? up
            : -down;
    }
}
