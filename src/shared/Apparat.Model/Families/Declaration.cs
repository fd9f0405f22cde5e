namespace Apparat.Model;

/// <summary>
/// A sentence of by-laws on what the organs of a scenario declare of themselves: how long a seat is held, how often a body meets, how many sit in it.
/// It is no rule and cannot be struck; it is true of its organ or not.
/// </summary>
internal abstract record Declaration : Word
{
    /// <summary>The organ it speaks of.</summary>
    public abstract OrganId Organ { get; init; }

    /// <summary>Why a clause that says only this needs no rule.</summary>
    public virtual string Aside => "written under \"bodies\"";

    /// <summary>Whether it obliges the organ to meet regularly.</summary>
    public virtual bool RequiresMeetings => false;

    /// <summary>The field of the organ that says the same, with its value, such as <c>term: 3 years</c>.</summary>
    public abstract string Field(ImmutableArray<Organ> organs);

    /// <summary>Whether the organ declares it.</summary>
    public abstract bool IsDeclared(ImmutableArray<Organ> organs);
}
