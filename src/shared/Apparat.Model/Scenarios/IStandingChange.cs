namespace Apparat.Model;

/// <summary>An event that only changes whether a person can act. It may come to nothing: the dead do not fall ill.</summary>
internal interface IStandingChange
{
    PersonId Person { get; }

    /// <summary>Whether the person dies, or is counted as dead.</summary>
    bool IsDeath => false;

    /// <summary>Whether they are only counted so, because the simulation has no prison.</summary>
    bool IsArrest => false;
}
