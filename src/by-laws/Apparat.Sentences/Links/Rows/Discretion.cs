namespace Apparat.Sentences;

/// <summary>Whether a power can be used at will.</summary>
internal static class Discretion
{
    /// <summary>A power without a stated limit has none.</summary>
    public static Likelihood IsAtWill(this ResolvedText text, VerbClause power)
    {
        if (power.Has(Sign.AtWill) && !power.Has(Sign.Cause))
            return Likelihood.Yes;
        if (power.Sentence.Has(Sign.CatchAll, isDenied: false))
            return text.SaysAtWill(power) ? Likelihood.Yes : Likelihood.Maybe;
        if (text.Qualifying(power).Any(sentence => sentence.Has(Sign.Cause)))
            return text.SaysAtWill(power) && power.Sentence.Words.Has("including", "such", "example") ? Likelihood.Maybe : Likelihood.No;
        return text.SaysAtWill(power) || !IsConditional(power) ? Likelihood.Yes : Likelihood.No;
    }

    public static bool SaysAtWill(this ResolvedText text, VerbClause power) =>
        text.Qualifying(power).Any(sentence => sentence.Has(Sign.AtWill));

    private static bool IsConditional(VerbClause power)
    {
        var others = power.Sentence.Statements.FindAll(other => other != power);
        var namesGround = power.After("for").Exists(what => !what.IsPost && !what.Has("election"));
        var namesWhom = others.Exists(other =>
            power.Objects.Intersect(other.Subjects).Any() && other.Verb is not ("want" or "stand" or "run")
        );
        return power.Act != VerbMeaning.Approve && (namesGround || namesWhom || others.Exists(other => other.Condition == "if"));
    }

    // The next sentence counts if it gives no power of its own, as in "No reason is needed".
    private static IEnumerable<LinkSentence> Qualifying(this ResolvedText text, VerbClause power) =>
        text.WithNext(power.Sentence)
            .Where(near => near == power.Sentence || near.Statements.TrueForAll(other => !other.IsPower || other.Act == VerbMeaning.Bar));
}
