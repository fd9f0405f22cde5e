namespace Apparat.Simulation;

/// <summary>Keeps what each motive added for each voter when a motion was last weighed. Only a run that explains its votes has one.</summary>
internal sealed class MotiveLog(Situation scene)
{
    private readonly OrderedDictionary<Motive, double[]> _added = new(ReferenceEqualityComparer.Instance);

    /// <summary>The motion that was last weighed.</summary>
    public Move Move { get; private set; }

    /// <summary>Adds a motive just as any run does, and notes the difference.</summary>
    public void Add(Motive motive, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        Move = move;
        var added = _added[motive] = utility.ToArray();
        motive.Add(scene, move, voters, utility);
        for (var voter = 0; voter < added.Length; voter++)
            added[voter] = utility[voter] - added[voter];
    }

    public ImmutableArray<MotiveWeight> Of(int voter) =>
        [
            .. from motive in _added
            let weight = motive.Value[voter]
            where weight != 0
            select new MotiveWeight(motive.Key.Reason(scene, voter, Math.Sign(weight)), weight),
        ];
}
