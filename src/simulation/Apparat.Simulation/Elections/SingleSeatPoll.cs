namespace Apparat.Simulation;

/// <summary>A vote between persons: each class of electors divides its votes over the candidates by a logit of what electors weigh.</summary>
internal sealed class SingleSeatPoll(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    CandidateFinder candidates,
    CandidateScorer preferences,
    ElectorateBuilder electorates,
    BallotDeeds ballots
)
{
    private static readonly Purpose Luck = Purpose.Of("poll");

    // A row per candidate, a column per class: first the utility, then the share of the class's votes.
    private readonly double[] _shares = new double[compiled.Classes * CandidateFinder.Most];

    // For each class what its likeliest candidate weighs, then the sum of all candidates' odds.
    private readonly double[] _ofClass = new double[compiled.Classes];
    private readonly double[] _votes = new double[CandidateFinder.Most];
    private readonly double[] _luck = new double[CandidateFinder.Most];
    private readonly double[] _spread = new double[CandidateFinder.Most];

    /// <summary>The position of the winner among the candidates found last; -1 without electors.</summary>
    /// <param name="electors">Those who vote.</param>
    /// <param name="majority">Without which the two who lead run off; null if most votes win.</param>
    /// <param name="head">The head whose followers gave the winner most votes; -1 for followers of nobody.</param>
    /// <param name="by">The body that elects; null for a branch.</param>
    public int Winner(VoterTable electors, Seat seat, Majority? majority, out int head, OrganId? by = null)
    {
        head = -1;
        if (electors.Present == 0)
            return -1;
        var given = by is { } body ? ballots.Cast(body, electors, seat.Organ, jointly: false) : [];
        foreach (var ballot in given)
            electors.TakeVote(ballot.Class);
        var n = candidates.People.Length;
        Divide(electors, seat);
        var key = compiled.SeatKey[compiled.Flat(seat)];
        draws.Chance.Normals(Luck, candidates.Keys, clock.Moment, key, _luck.AsSpan(0, n));
        var votes = _votes.AsSpan(0, n);
        Count(electors, votes);
        for (var c = 0; c < n && !given.IsEmpty; c++)
            votes[c] += VotesFor(c, given);
        var best = Lanes.FirstOfGreatest(votes);
        if (n > 1 && majority?.Reaches(votes[best], electors.Present + given.Length) == false)
        {
            votes[best] = double.NegativeInfinity;
            best = RunOff(electors, given, best, Lanes.FirstOfGreatest(votes), key);
        }
        head = electorates.HeadOf(electors[Fondest(electors, given, best)]);
        return best;
    }

    private int VotesFor(int candidate, ReadOnlySpan<GivenBallot> given, int? ofClass = null)
    {
        var votes = 0;
        foreach (var ballot in given)
            votes += ballot.For == candidates.People[candidate] && (ofClass is null || ofClass == ballot.Class) ? 1 : 0;
        return votes;
    }

    private Span<double> SharesOf(int candidate, VoterTable electors) => _shares.AsSpan(candidate * electors.Count, electors.Count);

    private void Divide(VoterTable electors, Seat seat)
    {
        var people = candidates.People;
        var shares = _shares.AsSpan(0, electors.Count * people.Length);
        preferences.OfElectors(electors, seat, people, shares);
        var ofClass = _ofClass.AsSpan(0, electors.Count);
        // From the likeliest candidate of each class, whose odds are 1.
        ofClass.Fill(double.NegativeInfinity);
        for (var c = 0; c < people.Length; c++)
            Lanes.Raise(ofClass, SharesOf(c, electors));
        for (var c = 0; c < people.Length; c++)
            Lanes.AddScaled(SharesOf(c, electors), -1, ofClass);
        StableMath.Exp(shares);
        ofClass.Clear();
        for (var c = 0; c < people.Length; c++)
            Lanes.AddScaled(ofClass, 1, SharesOf(c, electors));
        for (var k = 0; k < ofClass.Length; k++)
        {
            var part = 1 / ofClass[k];
            for (var i = k; i < shares.Length; i += ofClass.Length)
                shares[i] *= part;
        }
    }

    // The expected votes of each candidate plus sampling noise, where one's gain is the others' loss. Exact to the second moment for two
    // candidates, and for one class of electors.
    private void Count(VoterTable electors, Span<double> votes)
    {
        var (all, gained) = (0.0, 0.0);
        for (var c = 0; c < votes.Length; c++)
        {
            var (own, others, spread) = (0.0, 0.0, 0.0);
            var shares = SharesOf(c, electors);
            for (var k = 0; k < shares.Length; k++)
            {
                var (yes, no) = (electors.Weights[k] * shares[k], 1 - shares[k]);
                own += yes;
                others += electors.Weights[k] * no;
                spread += yes * no;
            }
            spread = others <= 0 ? 0 : spread * electors.Present / others;
            _luck[c] *= Math.Sqrt(spread);
            (votes[c], _spread[c]) = (own, spread);
            (all, gained) = (all + spread, gained + _luck[c]);
        }
        var lost = all > 0 ? gained / all : 0;
        for (var c = 0; c < votes.Length; c++)
            votes[c] += _luck[c] - (_spread[c] * lost);
    }

    private int RunOff(VoterTable electors, ReadOnlySpan<GivenBallot> given, int a, int b, ulong key)
    {
        double forA = VotesFor(a, given),
            forB = VotesFor(b, given),
            spread = 0;
        for (var k = 0; k < electors.Count; k++)
        {
            var (first, second) = (SharesOf(a, electors)[k], SharesOf(b, electors)[k]);
            var p = first / Math.Max(1e-300, first + second);
            forA += electors.Weights[k] * p;
            forB += electors.Weights[k] * (1 - p);
            spread += electors.Weights[k] * p * (1 - p);
        }
        var keys = candidates.Keys;
        var z = draws.Chance.Normal(Luck, Key.Mix(keys[a], keys[b]), clock.Moment, Key.Mix(key, 1));
        return forA + (Math.Sqrt(spread) * z) >= forB ? a : b;
    }

    // The class that gives a candidate most votes.
    private int Fondest(VoterTable electors, ReadOnlySpan<GivenBallot> given, int candidate)
    {
        var (fondest, most) = (0, 0.0);
        var shares = SharesOf(candidate, electors);
        for (var k = 0; k < shares.Length; k++)
        {
            var votes = (electors.Weights[k] * shares[k]) + VotesFor(candidate, given, k);
            if (votes > most)
                (fondest, most) = (k, votes);
        }
        return fondest;
    }
}
