namespace Apparat.Rulebooks;

/// <summary>How freely a rule can be used. From <see cref="ForCause"/> on, it is limited.</summary>
internal enum Leeway
{
    /// <summary>No limit was read, but there may be one.</summary>
    Unknown,

    /// <summary>A <see cref="FreeRow"/> says that it can be used at will.</summary>
    Free,

    /// <summary>Its sentence has words that may be a condition.</summary>
    Hedged,

    /// <summary>It needs grounds, of which its holder may be the only judge.</summary>
    ForCause,

    /// <summary>Its sentence only applies a fixed test, such as arrears or absence.</summary>
    Routine,

    /// <summary>A <see cref="FreeRow"/> says that it cannot be used at will.</summary>
    Bound,
}
