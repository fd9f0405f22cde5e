namespace Apparat.History;

/// <summary>"Anna was dead in 1925" tells a state, which may have begun years before. So it does not date her death.</summary>
internal static class LaterState
{
    /// <summary>Whether a clause may only say that what a statement brought about still held on a later date.</summary>
    public static bool MayBeMeant(SentenceToken date, WordAlignment alignment, TextClause clause) =>
        date.Time?.Days is { Word: DaysWord.In } days
        && alignment.Statement.When is { } when
        && when.Until < days.First.From
        && StateIn(clause) is [_, ..] state
        && (!(alignment.Statement.IsTenure || DateComparer.Lasts(when)) || state.Exists(IsOfEnd));

    // What follows a form of "be" that is the only verb. Empty for "Anna's death was in 1925", where only the date does.
    private static List<SentenceToken> StateIn(TextClause clause)
    {
        var verbs = clause.Tokens.FindAll(t => t.IsVerb);
        if (!verbs.Exists(verb => verb.IsIn(WordClasses.Be)) || verbs.Exists(verb => verb.IsContent))
            return [];
        return [.. clause.Tokens.SkipWhile(t => !t.IsVerb).Where(t => t is { IsVerb: false, Time: null } && (t.IsContent || IsOfEnd(t)))];
    }

    // After something that lasted, only its end is a state: "was out of the council", "was over".
    private static bool IsOfEnd(SentenceToken word) => word.FirstWord is "out" or "over";
}
