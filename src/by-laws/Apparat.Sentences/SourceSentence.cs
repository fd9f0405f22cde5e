namespace Apparat.Sentences;

/// <summary>One sentence or list item of a document, with what is needed to understand it.</summary>
/// <param name="Text">Its own words, without markup, number or lead-in.</param>
/// <param name="Headings">The headings above it, the outermost first.</param>
/// <param name="LeadIn">For a list item, the index of the earlier sentence that it continues ("The Board may:").</param>
internal sealed record SourceSentence(string Text, ImmutableArray<string> Headings, int? LeadIn = null);
