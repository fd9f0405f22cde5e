namespace Apparat.Simulation;

/// <summary>
/// A vote on ballot papers that fills several seats together. Each elector rates the candidates as their class does, plus Gumbel noise.
/// First preferences are thus those of <see cref="SingleSeatPoll"/>, and rankings follow the same logit (Luce 1959; Plackett 1975).
/// </summary>
internal sealed class MultiSeatPoll(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    CandidateFinder candidates,
    CandidateScorer preferences,
    ElectorateBuilder electorates,
    BallotDeeds ballots
)
{
    /// <summary>The most papers that are filled in: of more electors each stands for several.</summary>
    public const int MostPapers = 512;

    /// <summary>The most seats that are counted together: more are divided as if among constituencies.</summary>
    public const int MostSeats = 8;

    private const int Most = BallotPapers.MostCandidates;
    private static readonly Purpose Thinks = Purpose.Of("ballot paper");
    private static readonly Purpose Tie = Purpose.Of("equal votes");
    private readonly double[] _utility = new double[compiled.Classes * Most];
    private readonly double[] _worth = new double[MostPapers * Most];
    private readonly double[] _weights = new double[MostPapers];
    private readonly double[] _lots = new double[Most];
    private readonly ulong[] _keys = new ulong[Most];
    private readonly int[] _elected = new int[Most];
    private readonly int[] _otherwise = new int[Most];

    /// <summary>Who is elected of those in the field, in order of election, with the head whose followers like each best; -1 for followers of nobody.</summary>
    /// <param name="organ">Whose electors vote.</param>
    /// <param name="first">The first of the seats, by which chance is addressed.</param>
    /// <param name="seats">How many there are.</param>
    /// <param name="count">How papers are counted.</param>
    /// <param name="lots">Whether a lot decides between equals; if not, only those are elected who are so however it would fall.</param>
    /// <param name="into">Written: those elected.</param>
    public int Elect(int organ, Seat first, int seats, ElectionCount count, bool lots, Span<(PersonId Person, int Head)> into)
    {
        var electors = electorates.Call(organ);
        var given = ballots.Cast(new OrganId(organ), electors, first.Organ, jointly: true);
        var field = candidates.Field;
        if (electors.Present == 0 || field.IsEmpty)
            return 0;
        var utility = _utility.AsSpan(0, electors.Count * field.Length);
        preferences.OfElectors(electors, first, field, utility);
        var key = compiled.SeatKey[compiled.Flat(first)];
        var papers = FillIn(electors, given, field, utility, key);
        for (var c = 0; c < field.Length; c++)
            _lots[c] = draws.Chance.Unit(Tie, _keys[c], clock.Moment, key);
        var elected = count.Elect(papers, seats, _lots, _elected);
        if (!lots)
            elected = WithoutLots(papers, seats, count, elected);
        for (var i = 0; i < elected; i++)
            into[i] = (field[_elected[i]], Fondest(electors, utility, _elected[i]));
        return elected;
    }

    private BallotPapers FillIn(
        VoterTable electors,
        ReadOnlySpan<GivenBallot> given,
        ReadOnlySpan<PersonId> field,
        ReadOnlySpan<double> utility,
        ulong key
    )
    {
        for (var c = 0; c < field.Length; c++)
            _keys[c] = compiled.PersonKey[field[c].Index];
        var papers = 0;
        var classes = electors.Count - electors.Weights.Count(0);
        for (var i = 0; i < electors.Count; i++)
        {
            var own = electors.Weights[i];
            if (own == 0)
                continue;
            var filled = electors.Present <= MostPapers ? own : Math.Max(1, (int)((long)own * (MostPapers - classes) / electors.Present));
            var chooser = Key.Mix(key, compiled.PersonKey[electors[i].Index]);
            for (var b = 0; b < filled; b++, papers++)
            {
                var row = _worth.AsSpan(papers * field.Length, field.Length);
                draws.Chance.Gumbels(Thinks, _keys.AsSpan(0, field.Length), clock.Moment, Key.Mix(chooser, (ulong)b), row);
                for (var c = 0; c < row.Length; c++)
                    row[c] += utility[(c * electors.Count) + i];
                _weights[papers] = (double)own / filled;
            }
            var paper = papers - filled;
            foreach (var ballot in given)
            {
                if (ballot.Class == i && paper < papers)
                    PutFirst(_worth.AsSpan(paper++ * field.Length, field.Length), PersonId.Find(field, ballot.For));
            }
        }
        return new BallotPapers(_worth.AsSpan(0, papers * field.Length), _weights.AsSpan(0, papers), field.Length);
    }

    private static void PutFirst(Span<double> paper, int candidate) => paper[candidate] = paper[Lanes.FirstOfGreatest(paper)] + 1;

    // Anyone who is elected by lot alone is not elected if the lot falls the other way.
    private int WithoutLots(in BallotPapers papers, int seats, ElectionCount count, int elected)
    {
        for (var c = 0; c < papers.Candidates; c++)
            _lots[c] = 1 - _lots[c];
        var other = _otherwise.AsSpan(0, count.Elect(papers, seats, _lots, _otherwise));
        var n = 0;
        for (var i = 0; i < elected; i++)
        {
            if (other.Contains(_elected[i]))
                _elected[n++] = _elected[i];
        }
        return n;
    }

    // The head whose followers give the winner most of their first preferences, as expected.
    private int Fondest(VoterTable electors, ReadOnlySpan<double> utility, int winner)
    {
        var (most, head) = (0.0, -1);
        for (var i = 0; i < electors.Count; i++)
        {
            var sum = 0.0;
            for (var c = i; c < utility.Length; c += electors.Count)
                sum += StableMath.Exp(utility[c] - utility[(winner * electors.Count) + i]);
            if (electors.Weights[i] / sum > most)
                (most, head) = (electors.Weights[i] / sum, electorates.HeadOf(electors[i]));
        }
        return head;
    }
}
