namespace Apparat.Model;

/// <summary>The law that applies where the rules of a scenario say nothing.</summary>
/// <param name="Title">Its title.</param>
/// <param name="TextOf">The date of the text that was read; empty if its file does not say.</param>
/// <param name="LeftOut">What its file does not cover; empty if it does not say.</param>
/// <param name="Sections">The section behind each clause that was taken from it.</param>
/// <param name="Binding">The clauses that apply whatever the rules say.</param>
public sealed record GoverningLaw(
    string Title,
    string TextOf,
    string LeftOut,
    ImmutableArray<(ClauseId Clause, string Section)> Sections,
    ImmutableArray<ClauseId> Binding
)
{
    /// <summary>The clauses that would read otherwise for another number of members.</summary>
    public ImmutableArray<ClauseId> BySize { get; init; } = [];
}
