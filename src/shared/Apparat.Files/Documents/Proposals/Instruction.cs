namespace Apparat.Files;

/// <summary>Where new words go.</summary>
internal enum InsertionSide
{
    /// <summary>In the place of what is struck.</summary>
    Instead,

    /// <summary>The instruction says "insert", and not where.</summary>
    Unsaid,

    /// <summary>The instruction says "add", which means at the end if the words can stand there.</summary>
    Added,

    After,
    Before,
    End,
    Start,
}

/// <summary>"The second sentence", "the last paragraph".</summary>
internal sealed record ClausePart(Index Place, bool IsSentence);

/// <summary>One change that a resolution makes.</summary>
internal sealed record Instruction
{
    /// <summary>The clauses that it changes or stands beside. Empty for the whole of the rules.</summary>
    public IReadOnlyList<ClauseCitation> Clauses { get; init; } = [];

    public ClausePart? Part { get; init; }

    /// <summary>The words to strike. Null where whole clauses are struck, or nothing is.</summary>
    public string? Old { get; init; }

    /// <summary>The new text, with a line for each paragraph.</summary>
    public string? New { get; init; }

    public InsertionSide Side { get; init; }

    /// <summary>The words after or before which the change is made.</summary>
    public string? Anchor { get; init; }

    /// <summary>Whether it says only "amended as follows" before its text, and not "to read".</summary>
    public bool MayBePartial { get; init; }

    public bool IsEverywhere { get; init; }

    /// <summary>Whether the new text is called a section or the like.</summary>
    public bool IsNewSection { get; init; }

    public bool IsNewParagraph { get; init; }

    /// <summary>The number that a new section is to have.</summary>
    public ClauseCitation? NewNumber { get; init; }
}

/// <summary>A sentence of a resolution, with the text that it brings in. Its instructions are placed together or not at all.</summary>
/// <param name="Text">Its own words.</param>
/// <param name="Instructions">Empty if it was not understood.</param>
internal sealed record AmendingSentence(string Text, IReadOnlyList<Instruction> Instructions)
{
    /// <summary>"bylaws", "constitution" or the like, if it says which rules it amends.</summary>
    public string? Instrument { get; init; }

    public bool Renumbers { get; init; }
}

/// <summary>An instruction does not fit the rules. The message says why, and what to write instead.</summary>
internal sealed class UnplacedException(string message) : Exception(message);
