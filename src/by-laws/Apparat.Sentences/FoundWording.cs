namespace Apparat.Sentences;

/// <summary>A wording that was found in a sentence. The reader may still have decided that it states no rule there.</summary>
/// <param name="Name">The name of the wording.</param>
/// <param name="Words">The document's words from the start of the match to its end.</param>
internal sealed record FoundWording(string Name, string Words);
