namespace Apparat.Sentences;

/// <summary>Finds the majority that a document gives a special resolution, which may come long after the term is first used.</summary>
internal static class SpecialResolutionFinder
{
    private static readonly TokenPattern Definition = new(
        "resolution/definition",
        "A special resolution means one passed by three quarters of the members.",
        "^ special resolution [:] [shall] mean|be|require|need"
    );

    public static void Define(TokenizedSentences outline, ReadingContext context)
    {
        foreach (var sentence in outline.Tokens.Where(t => t.Length <= TokenizedSentences.MostTokens && Definition.At(t, 0) is not null))
        {
            var vote = MajorityReader.Phrase.All(BodyMentionMarker.Mark(sentence, context)).FirstOrDefault(m => m["size"].Has(Token.Share));
            if (vote is not null && MajorityReader.Of(vote, context) is { } majority)
                context.Resolutions.TryAdd("special", majority);
        }
    }
}
