namespace Apparat.Rulebooks;

/// <summary>How far a command may rely on a rule being there. Rows, lines of the page and weak points all go by this one scale.</summary>
internal enum Trust
{
    /// <summary>Its sentence would not show it to somebody who reads it, or names a safeguard that no row has.</summary>
    Unsupported = -1,

    Guess,

    /// <summary>It is there, but sentences that nobody has weighed may narrow it.</summary>
    Qualified,

    /// <summary>A review may state what follows from it. Its figure may still be a guess.</summary>
    Sure,
}
