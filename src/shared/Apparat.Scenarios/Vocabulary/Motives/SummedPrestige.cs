namespace Apparat.Vocabulary;

/// <summary>
/// An alternative to <see cref="Deference"/>: a side has the reputation of all its leaders together. Results depend on which of the two you use.
/// </summary>
[Sentence("voters weigh prestige summed over a side", Example = "voters weigh prestige summed over a side")]
internal sealed record SummedPrestige : Motive
{
    /// <summary>Weight of prestige, shared with <see cref="Deference"/>.</summary>
    public Parameter Weight { get; init; } = new Deference().Weight;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        var weight = now[Weight];
        foreach (var head in now.Standing(1))
            Add(now.Esteems(head), weight, utility);
        foreach (var head in now.Standing(-1))
            Add(now.Esteems(head), -weight, utility);
    }

    private static void Add(ReadOnlySpan<double> esteem, double weight, Span<double> utility)
    {
        for (var i = 0; i < utility.Length; i++)
            utility[i] += weight * esteem[i];
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"the reputation of the leaders on that side";
}
