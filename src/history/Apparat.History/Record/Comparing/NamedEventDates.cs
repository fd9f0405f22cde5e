namespace Apparat.History;

/// <summary>A meeting, event or alliance has its one time, whatever a clause says about it.</summary>
internal sealed class NamedEventDates(TextClause clause)
{
    private const double LongestMeeting = 0.2;

    /// <summary>Null unless the date is that of something that the clause names.</summary>
    public static FigureComparison? Of(SentenceToken said, ComparedClause compared)
    {
        if (said.Time?.Days?.Word != DaysWord.In || compared.Clause.Times.Count() > 1)
            return null;
        var dates = new NamedEventDates(compared.Clause);
        return (
            from name in compared.Clause.Tokens
            where name is { Name: not null, IsReference: false, IsPossessive: false } && !dates.IsAnother(name)
            let occasion = compared.Index.OccasionOf(name)
            where occasion is { Rows: [{ Grounds.IsChecked: true }, ..] } && dates.IsDatedBy(name, said, occasion.When!.Value)
            select DateComparer.Of(said, occasion, compared)
        ).FirstOrDefault(result => result is not null);
    }

    private static bool IsMaking(SentenceToken verb) => verb.Means("begin", "create") || (verb.Means("write") && !verb.Means("publish"));

    // "The congress expelled Anna in 1927", but not "confirmed her defeat in 1926" or "set a target in 1932".
    private bool IsOnlyDeed(SentenceToken? verb, SentenceToken time) =>
        verb is { IsFinite: true }
        && time == clause.Tokens[^1]
        && (verb.Means("remove", "ban", "appoint", "defeat", "begin", "accept") || verb.Lower is "condemned")
        && !clause.Tokens.Exists(t => t.IsPossessive)
        && clause.Tokens.Count(t => t.IsVerb) == 1;

    // "In 1925 Anna lost at the congress", but not "In 1925 Anna regretted her speech at the congress".
    private bool IsDateOfAll(SentenceToken time) =>
        clause.Tokens.Find(t => t.IsContent) == time
        && clause.Tokens.FindAll(t => t is { Kind: TokenKind.Word, IsNeutral: false }) is [{ IsFinite: true }];

    // "The Tenth Congress of Soviets".
    private bool IsAnother(SentenceToken name) => clause.Beside(name, 1) is { Preposition: "of", Time: null };

    // Anything can be recalled later, but nothing acts before it exists, and a meeting acts only while it sits.
    private bool IsDatedBy(SentenceToken name, SentenceToken time, Stretch days)
    {
        var isMeeting = DateComparer.Years(days) < LongestMeeting && name.Name!.Kind != "text";
        var before = clause.Tokens.Take(clause.Tokens.IndexOf(name)).LastOrDefault(t => t.IsContent);
        // "The 1921 ban" dates only the ban.
        if (time.FirstWord == "the" && before != time)
            return false;
        var isNext = clause.Beside(name, 1) == time || before == time;
        if (clause.Beside(name, 1) == time && time.FirstWord == "of")
            return true;
        if (name.Preposition is not null)
            return isMeeting && (isNext || IsDateOfAll(time)) && name.Preposition is "at" or "during";
        var verb = clause.Tokens.Find(t => t.IsVerb && t.IsContent);
        var isSubject = clause.Tokens.Find(t => t.IsContent && t.Time is null) == name;
        if (!isSubject)
            return verb is { IsFinite: true, IsHedge: false }
                && clause.Beside(verb, 1) == name
                && IsMaking(verb)
                && (isNext || time == clause.Tokens[0]);
        var belongsToIt = isNext || clause.Beside(time, -1) == verb || (isMeeting && IsOnlyDeed(verb, time));
        if (time.FirstWord == "of" || !belongsToIt)
            return false;
        var actsWhileItSits = isMeeting && !clause.IsPassive;
        return actsWhileItSits || time.Time!.Days!.First.Until < days.From || verb?.Means("happen") == true;
    }
}
