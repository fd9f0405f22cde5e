using System.Numerics;

namespace Apparat.Simulation;

/// <summary>
/// Those who elect, as classes of those who follow the same head: delegates as they were sent, persons as they sit, members of a branch as
/// they lean. Of each organ's classes those led by somebody come first, then those who follow freely.
/// </summary>
internal sealed class ElectorateBuilder(
    CompiledScenario compiled,
    Clock clock,
    Population population,
    LoyaltyTable loyalties,
    ElectorClasses electorClasses,
    BranchMembership membership,
    OrdinaryMemberCounts rolls,
    DocumentsHeardInPart hearsay,
    ElectorKnowledge commonKnowledge,
    AssembledVoters gathering,
    Func<int, VoterTable> newVoters
)
{
    private const int Thousand = 1000;
    private readonly int[] _branch = new int[compiled.Classes];
    private readonly double[] _strength = new double[compiled.HeadCount];

    // The ties of the electors mustered last, class by class: to which head, and how strong all of them together.
    private readonly (int Head, double Strength)[] _ties = new (int, double)[compiled.Classes * compiled.HeadCount];
    private readonly VoterTable _electors = newVoters(compiled.Classes);
    private (PersonId First, int Count, int Turn, int Version) _called;
    private int _mustered;
    private int _tieCount;

    private int Free => compiled.HeadCount + 1;

    /// <summary>The head whom the electors of a class follow; -1 of those who follow nobody.</summary>
    public int HeadOf(PersonId electors) =>
        (electors.Index - compiled.People - compiled.Cadres) % Free is var head && head < compiled.HeadCount ? head : -1;

    /// <summary>Calls those who vote for an organ.</summary>
    public VoterTable Call(int organ) => Call(organ, Of(organ));

    /// <summary>Calls those who vote for the leader of a branch.</summary>
    public VoterTable CallBranch(Seat seat) => Call(seat.Organ.Index, OfBranch(seat));

    /// <summary>Calls a given number of electors from each class of a body.</summary>
    /// <remarks>Classes without a member are called too, so that who votes, and what is read of them, stays the same from seat to seat.</remarks>
    public VoterTable Call(int organ, ReadOnlySpan<int> counts)
    {
        organ = compiled.WhoMeets(organ);
        // Where nobody was sent by a leader, only those who follow freely vote.
        var first = counts[..Free].ContainsAnyExcept(0) ? 0 : Free;
        _electors.Clear();
        for (var k = first; k < counts.Length; k++)
            _electors.Add(compiled.ClassOffset[organ] + k, counts[k]);
        var now = (_electors[0], _electors.Count, clock.Turn, electorClasses.Version);
        if (_called != now)
            _electors.SeatsChanged();
        _called = now;
        return _electors;
    }

    /// <summary>How many electors of an organ are in each of its classes.</summary>
    public ReadOnlySpan<int> Of(int organ)
    {
        organ = compiled.WhoMeets(organ);
        if (electorClasses.SortedIn[organ] != clock.Turn)
            Sort(organ);
        return electorClasses.Counts(organ);
    }

    /// <summary>The members of a branch whose leader's seat is to be filled, a thousand of them.</summary>
    public ReadOnlySpan<int> OfBranch(Seat seat)
    {
        var branch = seat.Number;
        FollowFreely(seat.Organ.Index);
        Array.Clear(_branch);
        var rest = Thousand;
        for (var h = 0; h < compiled.HeadCount; h++)
        {
            var n = branch < membership.BranchMembers.Length ? (int)(Thousand * membership.Leaning[(branch * compiled.HeadCount) + h]) : 0;
            n = Math.Min(n, rest);
            _branch[Free + h] = n;
            rest -= n;
        }
        _branch[Free + compiled.HeadCount] = rest;
        return _branch;
    }

    // Members of all branches are alike but for their numbers.
    private void FollowFreely(int organ)
    {
        if (electorClasses.BranchesIn[organ] == clock.Turn)
            return;
        electorClasses.SortedByBranch(organ, clock.Turn);
        electorClasses.Forget(compiled.ClassOffset[organ] + Free, Free);
        hearsay.Forget(compiled.ClassOffset[organ] + Free, Free);
        electorClasses.FollowInTurn(compiled.ClassOffset[organ] + Free);
    }

    /// <summary>Prepares <see cref="Support"/> for the electors of an organ.</summary>
    public void Muster(int organ)
    {
        organ = compiled.WhoMeets(organ);
        (_mustered, _tieCount) = (0, 0);
        var counts = Of(organ);
        for (var k = 0; k < counts.Length; k++)
        {
            if (counts[k] == 0)
                continue;
            _mustered += counts[k];
            var elector = compiled.ClassOffset[organ] + k;
            // Most classes are tied to one head alone.
            for (var tied = loyalties.TiedTo[elector]; tied != 0; tied &= tied - 1)
            {
                var h = BitOperations.TrailingZeroCount(tied);
                _ties[_tieCount++] = (h, counts[k] * loyalties.LoyaltyTo(elector, h));
            }
        }
    }

    /// <summary>
    /// How much the electors mustered last would miss a person: the person's esteem, plus their loyalty to the person or the person's
    /// patron.
    /// </summary>
    public double Support(int person)
    {
        var esteem = population.TraitOf(person, Trait.Prestige);
        if (loyalties.TiedTo[person] == 0 || _mustered == 0)
            return esteem;
        Lanes.Scale(loyalties.Unfaded(person), loyalties.Faded, _strength);
        if (compiled.HeadNumber(new PersonId(person)) is >= 0 and var self)
            _strength[self] = 1;
        double ties = 0;
        foreach (var (h, tie) in _ties.AsSpan(0, _tieCount))
            ties += tie * _strength[h];
        return esteem + (ties / _mustered);
    }

    // Persons who elect vote as classes: those of one patron together, with their mean ties, grudges and positions, and what most of them know.
    private void Sort(int organ)
    {
        if (compiled.Organs[organ].Counted)
            return;
        if (rolls.Is(organ))
        {
            rolls.Assemble(organ);
            return;
        }

        var at = compiled.ClassOffset[organ];
        var counts = electorClasses.Empty(organ);
        commonKnowledge.Clear();
        foreach (var voter in gathering.Gather(organ))
        {
            var h = loyalties.PatronOf(voter.Index);
            var k = Free + (h < 0 ? compiled.HeadCount : h);
            counts[k]++;
            commonKnowledge.Add(k, voter.Index);
            loyalties.AddTo(at + k, voter);
            var positions = population.PositionsOf(at + k);
            var own = population.PositionsOf(voter.Index);
            for (var i = 0; i < positions.Length; i++)
                population.SetTrait(at + k, Trait.Issue1 + i, positions[i] + own[i]);
        }
        for (var k = 0; k < counts.Length; k++)
        {
            if (counts[k] == 0)
                continue;
            commonKnowledge.Share(k, counts[k], at + k);
            loyalties.Scale(at + k, 1.0 / counts[k]);
            for (var i = 0; i < compiled.Issues; i++)
                population.SetTrait(at + k, Trait.Issue1 + i, population.PositionsOf(at + k)[i] / counts[k]);
        }
        electorClasses.Sorted(organ, clock.Turn);
    }
}
