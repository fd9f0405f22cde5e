namespace Apparat.History;

/// <summary>Something to print for a class. It is drawn with sheets.css.</summary>
internal sealed record Handout(string Title, string Question, ImmutableArray<HandoutPart> Parts);

/// <summary>A part of a sheet: a heading, then its lines, its table and room to write, as far as it has them.</summary>
internal sealed record HandoutPart(string Heading)
{
    public ImmutableArray<SourcedText> Lines { get; init; } = [];

    public ImmutableArray<string> Columns { get; init; } = [];

    /// <summary>Rows of cells. A cell without passages is for the pupil to fill in.</summary>
    public ImmutableArray<ImmutableArray<ImmutableArray<SourcedText>>> Rows { get; init; } = [];

    /// <summary>Ruled lines to write on, each with the words that it starts with.</summary>
    public ImmutableArray<string> Prompts { get; init; } = [];

    public static ImmutableArray<ImmutableArray<SourcedText>> Row(params string[] cells) =>
        [.. cells.Select(ImmutableArray<SourcedText> (text) => text.Length == 0 ? [] : [text])];
}
