namespace Apparat.Simulation;

/// <summary>The classes in which the electors of each body vote: a class for each head and one for nobody, first those sent by a leader, then the others.</summary>
internal sealed class ElectorClasses(CompiledScenario compiled, ChangeCounters revision, Population population, LoyaltyTable loyalties)
{
    private const double FreeFollowing = 0.5;

    private readonly int[] _counts = new int[compiled.Organs.Length * compiled.Classes];

    /// <summary>The turn in which the electors of each body were last sorted into classes; -1 if they must be sorted again.</summary>
    public int[] SortedIn { get; } = new int[compiled.Organs.Length];

    /// <summary>The same where the classes stand for the members of branches.</summary>
    public int[] BranchesIn { get; } = new int[compiled.Organs.Length];

    /// <summary>Counts every change of what the classes of any electorate are like.</summary>
    public int Version { get; private set; }

    public void Reset()
    {
        Version++;
        Array.Clear(_counts);
        Array.Fill(SortedIn, -1);
        Array.Fill(BranchesIn, -1);
    }

    /// <summary>A tie or a grudge of somebody has changed: that of a class, if it is none of the people.</summary>
    public void TieChanged(int person) => Version += person >= compiled.People + compiled.Cadres ? 1 : 0;

    /// <summary>Another electorate sits there from now on.</summary>
    public void Renewed(int organ) => SortedIn[organ] = -1;

    public Span<int> Counts(int organ) => _counts.AsSpan(organ * compiled.Classes, compiled.Classes);

    /// <summary>Clears the ties and grudges of a range of classes.</summary>
    public void Forget(int first, int count)
    {
        Version++;
        loyalties.Forget(first, count);
    }

    /// <summary>Each class from the first on follows a head of its own.</summary>
    public void FollowInTurn(int first)
    {
        for (var h = 0; h < compiled.HeadCount; h++)
            loyalties.Set(first + h, h, FreeFollowing);
    }

    /// <summary>Empties the classes of a body, for its electors to be sorted into them.</summary>
    public Span<int> Empty(int organ)
    {
        BranchesIn[organ] = -1;
        var first = compiled.ClassOffset[organ];
        Forget(first, compiled.Classes);
        population.ClearTraits(first, compiled.Classes);
        Counts(organ).Clear();
        return Counts(organ);
    }

    public void Sorted(int organ, int turn) => SortedIn[organ] = turn;

    public void SortedByBranch(int organ, int turn) => (BranchesIn[organ], SortedIn[organ]) = (turn, -1);

    /// <summary>Delegates or members who are counted have come, and are sorted.</summary>
    public void Assembled(int organ, int turn)
    {
        Sorted(organ, turn);
        revision.SeatingChanged();
    }
}
