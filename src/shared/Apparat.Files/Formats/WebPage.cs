namespace Apparat.Files;

/// <summary>What a page shows, whether it was written in HTML, Markdown or Word.</summary>
/// <param name="Tables">Each has a name.</param>
/// <param name="Lines">The text outside the tables.</param>
internal sealed record WebPage(List<RawSheet> Tables, List<PageLine> Lines)
{
    public static WebPage Empty => new([], []);

    /// <summary>Its main heading, if it has one.</summary>
    public string? Title { get; init; }

    /// <summary>Whether its styles cross out words in a way that is not followed.</summary>
    public bool HasUnreadStrikes { get; init; }

    /// <summary>A sheet needs no name if it is the only one.</summary>
    public List<RawSheet> With(List<RawSheet> sheets) =>
        sheets.ConvertAll(sheet =>
            sheet with
            {
                Name = sheets.Count > 1 ? sheet.Name : "",
                PageTitle = Title ?? (sheets.Count > 1 ? null : sheet.PageTitle),
                HasUnreadStrikes = HasUnreadStrikes,
            }
        );
}

/// <summary>A heading, a paragraph, an item of a list, or what follows a line break in one of these.</summary>
/// <param name="Number">Its line in a Markdown file, and otherwise its place among the lines.</param>
/// <param name="Text">What it says.</param>
internal sealed record PageLine(int Number, string Text)
{
    /// <summary>From 1 for a heading, and otherwise 0.</summary>
    public int HeadingLevel { get; init; }

    /// <summary>How many lists it is inside.</summary>
    public int Depth { get; init; }

    /// <summary>Whether it is the first line of an item of a list.</summary>
    public bool IsItem { get; init; }

    public bool FollowsABreak { get; init; }

    public bool StartsBold { get; init; }

    public bool IsCrossedOut { get; init; }
}
