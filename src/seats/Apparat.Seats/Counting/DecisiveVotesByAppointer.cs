namespace Apparat.Seats;

/// <summary>How often the people of one appointer, or of one group, decided a vote, on the sides that are given.</summary>
internal sealed class DecisiveVotesByAppointer(string appointer)
{
    public string Appointer => appointer;

    /// <summary>Votes in which one of them had a seat.</summary>
    public int Sat { get; private set; }

    /// <summary>Those with votes on both sides.</summary>
    public int Contested { get; private set; }

    /// <summary>Carried votes in which one of them voted for or against.</summary>
    public int Votes { get; private set; }

    /// <summary>Those in which the other members voted, and were tied.</summary>
    public int Ties { get; private set; }

    /// <summary>Those which the other members would have rejected.</summary>
    public int Reversals { get; private set; }

    /// <summary>Votes that unknown sides could add to the ties and reversals, or take from them.</summary>
    public int InDoubt { get; private set; }

    /// <summary>Failed votes that the other members would have carried.</summary>
    public int Blocked { get; private set; }

    /// <summary>Votes in which no other member took a side.</summary>
    public int NobodyToCompare { get; private set; }

    /// <summary>Votes with too many unknown sides, or with a rule that does not give the recorded result.</summary>
    public int Open { get; private set; }

    public int Made => Ties + Reversals;

    public int Decided => Made + Blocked;

    /// <param name="votes">All that were held.</param>
    /// <param name="names">The appointers or groups.</param>
    /// <param name="nameOf">That of a seat.</param>
    public static ImmutableArray<DecisiveVotesByAppointer> Of(
        IEnumerable<RecountedVote> votes,
        IEnumerable<string> names,
        Func<Membership, string> nameOf
    )
    {
        ImmutableArray<DecisiveVotesByAppointer> counts = [.. names.Select(name => new DecisiveVotesByAppointer(name))];
        var byName = counts.ToDictionary(c => c.Appointer);
        var sitting = new Dictionary<DecisiveVotesByAppointer, SubgroupTally>();
        foreach (var v in counts.IsEmpty ? [] : votes)
        {
            sitting.Clear();
            foreach (var stance in v.Vote.Stances)
            {
                if (byName.TryGetValue(nameOf(stance.Seat), out var count))
                    sitting[count] = sitting.GetValueOrDefault(count).Plus(stance, v.Vote);
            }
            foreach (var (count, theirs) in sitting)
                count.Add(v, v.Everybody, theirs);
        }
        return counts;
    }

    private void Add(RecountedVote v, SubgroupTally everybody, SubgroupTally appointees)
    {
        var others = everybody.Without(appointees);
        Sat++;
        Contested += v.IsContested ? 1 : 0;
        if (v.IsInDoubt)
        {
            Open++;
            return;
        }
        NobodyToCompare += others.Heads.IsSilent ? 1 : 0;
        if (everybody.Heads.Unknown > 0)
        {
            var carries = (v.All.Carries, VoteCountBounds.Of(others, everybody, v.Vote).Carries);
            InDoubt += appointees.Heads.For + appointees.Heads.Unknown > 0 && carries is (null, not true) or (true, null) ? 1 : 0;
            Open += !appointees.Heads.IsSilent && carries is (null, _) or (_, null) ? 1 : 0;
        }
        var without = VoteCountBounds.AsGiven(others, v.Vote.Rule);
        if (VoteCountBounds.AsGiven(everybody, v.Vote.Rule) != VoteResult.Carried)
            Blocked += without == VoteResult.Carried ? 1 : 0;
        else if (appointees.Heads.For + appointees.Heads.Against > 0)
        {
            Votes++;
            Ties += without == VoteResult.Tied && !others.Heads.IsSilent ? 1 : 0;
            Reversals += without == VoteResult.Lost && !others.Heads.IsSilent ? 1 : 0;
        }
    }
}
