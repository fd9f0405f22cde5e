namespace Apparat.Simulation;

/// <summary>What those who fill a seat weigh in each candidate: one maker, or electors by the classes in which they vote.</summary>
internal sealed class CandidateScorer(
    CompiledScenario compiled,
    AssembledVoters gathering,
    Situation scene,
    Func<int, VoterTable> newVoters
)
{
    private readonly Criterion[] _ofMakers = [.. compiled.Criteria.Where(c => c.ForMakers)];
    private readonly Criterion[] _ofElectors = [.. compiled.Criteria.Where(c => c.ForElectors)];
    private readonly VoterTable _maker = newVoters(1);

    /// <summary>Writes what a maker weighs, in log-odds: a place per candidate.</summary>
    public void OfMaker(int maker, Seat seat, ReadOnlySpan<PersonId> candidates, Span<double> utility)
    {
        _maker.Be(maker);
        Add(_ofMakers, _maker, seat, candidates, utility);
    }

    /// <summary>Writes what electors weigh, in log-odds: a row per candidate, a column per class.</summary>
    public void OfElectors(VoterTable electors, Seat seat, ReadOnlySpan<PersonId> candidates, Span<double> utility) =>
        Add(_ofElectors, electors, seat, candidates, utility);

    private void Add(Criterion[] criteria, VoterTable choosers, Seat seat, ReadOnlySpan<PersonId> candidates, Span<double> utility)
    {
        utility.Clear();
        gathering.Deciding = choosers;
        foreach (var criterion in criteria)
            criterion.Add(scene, choosers.People, seat, candidates, utility);
        gathering.Deciding = gathering.Voters;
    }
}
