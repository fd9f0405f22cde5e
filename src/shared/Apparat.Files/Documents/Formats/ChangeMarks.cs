namespace Apparat.Files;

/// <summary>The ways in which a file marks changes.</summary>
[Flags]
internal enum ChangeMarks
{
    None = 0,

    /// <summary>A program has recorded each deletion and each insertion.</summary>
    Tracked = 1,

    /// <summary>Somebody has crossed out words. The new words may be marked or not.</summary>
    Struck = 2,

    Inserted = 4,

    /// <summary>Beside crossed-out words, this is the usual mark of new ones. Alone it is emphasis.</summary>
    Underlined = 8,
}

/// <summary>Which version of a file with marked changes is read.</summary>
internal enum MarkedVersion
{
    Accepted,
    Rejected,

    /// <summary>Underlined words count as insertions, and are rejected too.</summary>
    RejectedWithUnderlined,
}
