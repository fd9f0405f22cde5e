namespace Apparat.Studies;

/// <summary>That somebody belonged to a group, wrote a text, or was for or against an idea, in whatever words.</summary>
/// <param name="Party">A person or a group.</param>
/// <param name="Thing">The group, idea or text.</param>
/// <param name="IsFor">False if the party was against it.</param>
/// <param name="Links">The words that say so.</param>
internal sealed record StatedAllegiance(SentenceToken Party, SentenceToken Thing, bool IsFor, List<SentenceToken> Links)
{
    private static readonly HashSet<string> Belonging = Stems(
        "join belong form found create make member part leader led lead head include consist comprise compose alliance team ally "
            + "known called name start prominent"
    );

    private static readonly HashSet<string> Backing = Stems("keep continue invent coin develop idea theory policy slogan doctrine called");
    private static readonly HashSet<string> Writing = Stems("wrote written write dictate author pen compose book essay pamphlet called");

    // "Anna was in the group" takes a side, but "Anna fought with the group" may not.
    private static readonly HashSet<string> SmallLinks =
    [
        .. WordClasses.Auxiliaries,
        .. WordClasses.Determiners,
        .. WordClasses.Fillers,
        .. WordScanner.Set("of in on to for into as by up out among and , :"),
    ];

    public static IEnumerable<StatedAllegiance> In(TextClause clause) =>
        from thing in clause.Tokens
        where CanBeAbout(thing) && EndsItsPhrase(clause, thing) && !IsDeniedOrHedged(clause, thing)
        from party in clause.Tokens
        where party.Name != thing.Name && !IsListedWith(clause, party, thing) && CanTakeSides(party, thing)
        let stance = Between(clause, party, thing)
        where stance is not null
        select stance;

    private static bool IsDeniedOrHedged(TextClause clause, SentenceToken thing) =>
        clause.Tokens.Exists(t => t.IsDenial || (t.IsHedge && !IsLink(t, thing)));

    private static bool CanTakeSides(SentenceToken party, SentenceToken thing) => party.IsPerson || (IsGroup(party) && !IsGroup(thing));

    public bool IsSameAs(StatedAllegiance other) =>
        (Party.Name!.Title, Thing.Name!.Title, IsFor) == (other.Party.Name!.Title, other.Thing.Name!.Title, other.IsFor);

    private static HashSet<string> Stems(string words) => [.. WordScanner.Set(words).Select(SentenceToken.Stem)];

    private static bool CanBeAbout(SentenceToken thing) => IsGroup(thing) || IsIdea(thing) || thing.Name?.Kind == "text";

    private static bool IsGroup(SentenceToken token) => token.Name?.Kind is "alliance" or "faction";

    private static bool IsIdea(SentenceToken token) => token.Name?.Kind is "doctrine" or "policy";

    // "The group's enemies" and "the plan debate" are about something else.
    private static bool EndsItsPhrase(TextClause clause, SentenceToken thing) =>
        clause.Tokens.ElementAtOrDefault(clause.Tokens.IndexOf(thing) + 1) is not { IsContent: true, Time: null, IsVerb: false } next
        || IsLink(next, thing);

    // "Anna and the Greens" are two.
    private static bool IsListedWith(TextClause clause, SentenceToken party, SentenceToken thing) =>
        clause.Beside(party, 1) == thing && clause.Before(thing) is "and" or ",";

    // Only links, and more people of a list, may stand between the two.
    private static StatedAllegiance? Between(TextClause clause, SentenceToken party, SentenceToken thing)
    {
        var isPartner = IsGroup(thing) && party.Opener?.Lower == "with";
        var (at, to) = (clause.Tokens.IndexOf(party), clause.Tokens.IndexOf(thing));
        // "Anna joined with Bert in the group" says of Bert what it says of Anna.
        if (isPartner && at < to)
            at = clause.Tokens.FindIndex(t => t.IsPerson);
        var between = clause.Tokens[(Math.Min(at, to) + 1)..Math.Max(at, to)].FindAll(t => t.Time is null && !t.IsPerson);
        var links = between.FindAll(t => IsLink(t, thing) || (IsIdea(thing) && IsTurn(t)));
        var isTied = between.TrueForAll(t => links.Contains(t) || t.IsNeutral || t.IsIn(SmallLinks) || t.Lower == "with");
        var takesSide = party.IsPossessive
            ? at < to && IsOwned(thing, between, links)
            : (isPartner || IsSubject(clause, party) || IsNamedAfter(clause, party, thing)) && IsStated(thing, between, links);
        return isTied && takesSide && thing.Preposition is not ("with" or "by")
            ? new(party, thing, links.Count(IsTurn) % 2 == 0, links)
            : null;
    }

    // "Anna's theory of value".
    private static bool IsOwned(SentenceToken thing, List<SentenceToken> between, List<SentenceToken> links) =>
        !IsGroup(thing) && between.TrueForAll(t => !t.IsContent || (links.Contains(t) && !t.IsVerb));

    // "Was" alone is enough only for a group.
    private static bool IsStated(SentenceToken thing, List<SentenceToken> between, List<SentenceToken> links) =>
        links.Count > 0 ? between.Exists(t => t.IsVerb) : IsGroup(thing) && between.FindLast(t => t.IsVerb)?.IsIn(WordClasses.Be) == true;

    private static bool IsSubject(TextClause clause, SentenceToken party) =>
        party.IsPerson ? party.Role == GrammaticalRole.Doer : !clause.IsPassive && clause.Subject.Contains(party);

    // "The group consisted of Anna and Bert".
    private static bool IsNamedAfter(TextClause clause, SentenceToken party, SentenceToken thing) =>
        clause.Subject.Contains(thing)
        && clause.Tokens.IndexOf(party) > clause.Tokens.IndexOf(thing)
        && party.Preposition is null or "by" or "of";

    private static bool IsTurn(SentenceToken word) => word.Means("oppose", "end");

    private static bool IsLink(SentenceToken word, SentenceToken thing) =>
        word.Kind == TokenKind.Word
        && SentenceToken.Stem(word.FirstWord) is var stem
        && (
            IsGroup(thing) ? Belonging.Contains(stem)
            : IsIdea(thing) ? Backing.Contains(stem) || word.Means("support", "want", "propose")
            : Writing.Contains(stem)
        );
}
