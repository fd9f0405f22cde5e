namespace Apparat.Model;

/// <summary>A bound on who may hold, vote or be chosen.</summary>
public abstract record Limit : Rule
{
    /// <summary>Whether it says anything about taking a seat of an organ; it is not asked about others.</summary>
    public virtual bool Concerns(OrganId organ) => true;

    /// <summary>Whether a person may take a seat of an organ.</summary>
    internal bool Allows(WorldView now, PersonId person, OrganId organ) =>
        Effects().OfType<Qualification>().Where(q => q.Organs.Contains(organ)).All(q => q.MayTake(now, person, organ));

    /// <summary>Whether the members of an organ vote in it.</summary>
    internal bool Votes(OrganId organ) => !Effects().Contains(new NoVote(organ));
}

/// <summary>The terms on which members vote for those who stay away.</summary>
/// <param name="Given">The part of those absent, in [0,1], who leave a proxy.</param>
/// <param name="AtMostEach">The most that one person may hold; null for any number.</param>
/// <param name="AsDirected">True if each is cast as the absent member would; false if its holder decides.</param>
internal readonly record struct ProxyTerms(Parameter Given, int? AtMostEach, bool AsDirected);
