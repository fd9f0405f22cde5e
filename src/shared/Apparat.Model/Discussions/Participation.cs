namespace Apparat.Model;

/// <summary>
/// How a named person takes part in a discussion. It has no effect alone: all sentences with one <see cref="Forum"/> make one
/// <see cref="Discussion"/>.
/// </summary>
internal abstract record Participation : OpinionRule
{
    /// <summary>Names the discussion. Discussions are held in the order of these names.</summary>
    public abstract string Forum(Scenario scenario);

    /// <summary>The people it names, starting with the one it is about.</summary>
    public abstract IEnumerable<PersonId> People();

    /// <summary>Makes the discussion from all its sentences, once for each worker.</summary>
    public abstract Discussion Open(Scenario scenario, IReadOnlyList<Participation> sentences);

    /// <summary>What is wrong with the sentences of the discussion taken together, and how to repair it.</summary>
    public abstract IEnumerable<(string What, string Repair)> Faults(Scenario scenario, IReadOnlyList<Participation> sentences);

    /// <summary>The sentences of each discussion in a scenario.</summary>
    public static IEnumerable<Participation[]> ByForum(Scenario scenario) =>
        scenario
            .Opinions.OfType<Participation>()
            .GroupBy(p => p.Forum(scenario))
            .OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => g.ToArray());

    public override bool Replaces(Word other) => base.Replaces(other) && People().SequenceEqual(((Participation)other).People());

    public sealed override void Drift(
        Situation now,
        ReadOnlySpan<PersonId> people,
        ReadOnlySpan<double> esteem,
        Span<double> first,
        Span<double> positions
    ) { }
}

/// <summary>Named people who move one another's positions, one round a month. It may keep space to work in, but remembers nothing.</summary>
internal abstract class Discussion
{
    /// <summary>Holds one round on one issue.</summary>
    /// <param name="issue">Its number, from 0.</param>
    /// <param name="people">Those of its people who are alive and members.</param>
    /// <param name="first">Each person's own conviction, in [-1,1].</param>
    /// <param name="positions">Where each stands, in [-1,1]: before and after.</param>
    public abstract void Round(int issue, ReadOnlySpan<PersonId> people, Span<double> first, Span<double> positions);

    /// <summary>What these people would agree on now; null if they do not decide the issue.</summary>
    public virtual double? Outcome(WorldView now, int issue, ReadOnlySpan<PersonId> people) => null;
}
