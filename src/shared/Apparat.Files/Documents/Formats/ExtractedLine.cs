namespace Apparat.Files;

/// <summary>What the format says about the gap before a line.</summary>
internal enum LineBreakKind
{
    /// <summary>The line before it was full.</summary>
    Wrap,

    /// <summary>The line before it was ended early.</summary>
    LineBreak,

    Paragraph,
}

/// <summary>A line as a person sees it, with its automatic number or bullet in front. Every format is turned into these.</summary>
internal sealed record ExtractedLine(string Text, DocumentPlace Place, LineBreakKind Gap)
{
    public const string Bullet = "•";

    /// <summary>How far one level of a list is indented where the format has levels and no margins.</summary>
    public const int IndentStep = 4;

    /// <summary>The distance from the margin, in letters.</summary>
    public int Indent { get; init; }

    /// <summary>From 1 where the format marks a heading.</summary>
    public int HeadingLevel { get; init; }

    /// <summary>The first words in bold type, if any.</summary>
    public string Bold { get; init; } = "";

    /// <summary>The name by which links point here. Some documents keep their numbers nowhere else.</summary>
    public string? Anchor { get; init; }

    /// <summary>The words beside it in the margin, or in a column of topics.</summary>
    public string Margin { get; init; } = "";

    /// <summary>Whether Apparat counted its number. A style sheet or a class of documents may print another.</summary>
    public bool IsCounted { get; init; }

    /// <summary>Whether the figure at its start is known to be its number, even if it does not count on from the one before.</summary>
    public bool IsNumbered { get; init; }

    /// <summary>Whether it only holds the place of a repealed clause, so that the numbers after it mean what they did.</summary>
    public bool IsRepealed { get; init; }

    public bool IsNote { get; init; }

    /// <summary>Whether it may belong at another place in the text, so that nothing can be stated from its sentences.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>Whether it is a whole sentence that only lacks its full stop.</summary>
    public bool IsTypedRule { get; init; }
}
