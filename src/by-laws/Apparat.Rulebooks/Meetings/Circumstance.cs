namespace Apparat.Rulebooks;

/// <summary>What a form can tell of a meeting besides its numbers.</summary>
internal enum Circumstance
{
    /// <summary>Those whom the clause of the quorum names were missing.</summary>
    LacksCertainPeople,

    /// <summary>They were all there.</summary>
    HasCertainPeople,

    /// <summary>The one whose approval the clause of the majority needs has given it.</summary>
    HasApproval,

    /// <summary>The usual quorum was there, or does not matter.</summary>
    QuorumIsGranted,

    /// <summary>The number present is only that of those who voted.</summary>
    MoreMayHaveCome,

    /// <summary>Its numbers are said to be those of the members, and not of delegates.</summary>
    CountsMembers,

    /// <summary>The chair has declared the motion carried.</summary>
    IsDeclaredCarried,

    /// <summary>Nobody broke the tie on a motion.</summary>
    NoCastingVote,
}
