namespace Apparat.Runs;

/// <summary>A heading, a few sentences with their figures filled in, and where they come from.</summary>
internal sealed record AuthoredPassage(string Heading, string Says, string Source = "")
{
    /// <summary>What the author concludes from it; empty if nothing.</summary>
    public string Verdict { get; init; } = "";

    /// <summary>A remark that only a page has room for; empty if there is none.</summary>
    public string Aside { get; init; } = "";
}
