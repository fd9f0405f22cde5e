namespace Apparat.Sentences;

/// <summary>
/// Shorter forms of a statement that no frame could read whole. What is cut stays unused, so the reading lists it as left out.
/// </summary>
internal static class StatementShortener
{
    private static readonly TokenPattern[] Cuts =
    [
        new(
            "cut/reference",
            "The Board, as described in Article 4, shall rest.",
            "cut=( [,] ( [as] defined|described|specified|provided|outlined|prescribed|listed|stated "
                + "| [as] set out|forth | in accordance | pursuant|according ) [for] in|under|with|to|by "
                + "[provision of] section|article|rule|clause|paragraph|bylaw .. ) &( $ | ,|shall|be|by|at|and )"
        ),
        new("cut/opening", "In spring, the crew shall rest.", "^ cut=( &PREPOSITION ... , ) &( !( and|or | PREPOSITION ) .. shall|be )"),
        new(
            "cut/before-verb",
            "The crew, including the cox, shall rest.",
            "cut=( , &( PREPOSITION | including|being|having|acting|which|elected|appointed ) ... , ) &shall|be|have"
        ),
        new("cut/after-verb", "The crew shall, in spring, rest.", "shall|be cut=( , ... , )"),
        new("cut/before-colon", "The Board, the heart of the club: rests.", "^ WHO cut=( , ~ .. ) &:"),
    ];

    /// <summary>Each form is shorter than the one before. No cut takes a denial or a majority away.</summary>
    public static IEnumerable<Token[]> Of(Token[] words)
    {
        foreach (var pattern in Cuts)
        {
            if (
                pattern.Find(words)?["cut"] is [_, ..] cut
                && !cut.Has("no", "not", "only", "absence", "vacancy", "request", "demand", "majority", "unanimous", Token.Share)
            )
                yield return words = [.. words.Except(cut)];
        }
    }
}
