namespace Apparat.Rulebooks;

/// <summary>What becomes of a tie: "casting", "the chair has no casting vote, so the motion is lost".</summary>
internal static class TieGrammar
{
    /// <summary>Null if no outcome stands here.</summary>
    public static TieOutcome? Read(WordCursor words, RowContext context)
    {
        var isBarred = words.Try(() => TakeNoCastingVote(words));
        var outcome = words.Try(() =>
        {
            words.Take("[,|;|-|.] [so|and]");
            words.Take("[on|in|if] [it] [a] tie|tied [vote] [,|means]");
            return Outcome(words, context) is { } named && !(isBarred && named == TieOutcome.CastingVote) ? named : (TieOutcome?)null;
        });
        if (outcome is TieOutcome.Lost or TieOutcome.Lot)
            words.Try(() => words.Take("[,|;|-|(|.] [and]") && TakeNoCastingVote(words));
        return outcome ?? (isBarred ? TieOutcome.Lost : null);
    }

    private static bool TakeNoCastingVote(WordCursor words) =>
        words.Take("[there|the] [chair|chairman|president] [is|has|get] no [second] [or] casting [vote]");

    private static TieOutcome? Outcome(WordCursor words, RowContext context)
    {
        if (words.Take("[a|the|it] [motion|proposal|resolution|vote] [is] lost|fail|fall|defeated|rejected"))
            return TieOutcome.Lost;
        if (words.Take("[decided] [by] [we] [draw|drawing] [a|the] lot [decide]", "[we] toss|flip [of] a coin", "[a] coin toss|flip"))
            return TieOutcome.Lot;
        words.Take("the");
        var namesChair = words.TakeName(context.NameOf(BodyIds.Chair)) || words.Take("chair|chairman|chairwoman|chairperson|president");
        if (
            !words.Take("[has|get] [a|the] [second] [or|,|/|and] casting|deciding [vote] [decide]")
            && !(namesChair && words.Take("has|get a second vote", "decide", "break [the] tie"))
        )
            return null;
        words.Take("of|by|for|to [the] chair|chairman|president");
        return TieOutcome.CastingVote;
    }
}
