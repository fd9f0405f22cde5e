namespace Apparat.Model;

/// <summary>Something that is true or not of a person at a moment.</summary>
public abstract record Condition : Word
{
    /// <summary>The organ whose recorded seats alone settle it; null if it takes more than seats, so that no record can.</summary>
    public virtual OrganId? OnRecord => null;

    /// <summary>The condition as a plain sentence about somebody: <c>Ada is the only living contender on the Board</c>.</summary>
    /// <param name="charter">The charter, for the names of its bodies.</param>
    /// <param name="who">The person as named within a sentence.</param>
    /// <returns>The sentence without a full stop; null to say it as the scenario writes it.</returns>
    public virtual string? Say(Charter charter, string who) => null;

    /// <summary>Whether it asks <see cref="WorldView.Exposure"/>, which is looked at every third turn, from the first on.</summary>
    public virtual bool AsksExposure => false;

    /// <summary>Whether it holds of <paramref name="x"/> now.</summary>
    public abstract bool Holds(WorldView now, PersonId x);
}
