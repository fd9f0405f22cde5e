using static Apparat.History.WordClasses;

namespace Apparat.History;

/// <summary>One statement of a sentence, with its subject even where the sentence does not repeat it.</summary>
internal sealed class TextClause(List<SentenceToken> tokens, string link)
{
    public List<SentenceToken> Tokens => tokens;

    /// <summary>The word that joins it to the rest, such as "and", "who" or "after"; empty if none does.</summary>
    public string Link => link;

    /// <summary>It describes somebody in passing: "who led the army".</summary>
    public bool IsAside { get; init; }

    public bool IsMain => !IsAside && !Subordinators.Contains(link);

    public bool IsPassive { get; private set; }

    public IEnumerable<SentenceToken> Subject =>
        tokens
            .Take(FirstVerb)
            .Where(
                (t, i) =>
                    t.IsPerson
                        ? t.Role is GrammaticalRole.Doer or GrammaticalRole.Object
                        : t.Name is not null && !(i > 0 && tokens[i - 1].IsIn(Prepositions))
            );

    public IEnumerable<SentenceToken> Times => tokens.Where(t => t.Time?.Days is not null);

    private int FirstVerb =>
        tokens.FindIndex(t => t.IsFinite) is >= 0 and var finite ? finite
        : tokens.FindIndex(t => t.IsVerb) is >= 0 and var any ? any
        : tokens.Count;

    public List<SentenceToken> With(GrammaticalRole role) => tokens.FindAll(t => t.IsPerson && t.Role == role);

    /// <summary>The nearest token with meaning before (-1) or after (1) a token.</summary>
    public SentenceToken? Beside(SentenceToken token, int step)
    {
        for (var at = tokens.IndexOf(token) + step; at >= 0 && at < tokens.Count; at += step)
        {
            if (tokens[at].IsContent)
                return tokens[at];
        }
        return null;
    }

    /// <summary>The word before a token, without articles.</summary>
    public string Before(SentenceToken token) => Before(tokens.IndexOf(token));

    /// <summary>Gives each person a role.</summary>
    /// <param name="afterPassive">It shares its subject with a passive: "was expelled and deported".</param>
    public void FindRoles(bool afterPassive)
    {
        var first = FirstVerb;
        IsPassive =
            tokens.FindIndex(first, t => t.IsVerb && t.Kind == TokenKind.Word && !t.IsIn(Modals)) is >= 0 and var verb
            && Passive(verb, afterPassive);
        for (var at = 0; at < tokens.Count; at++)
        {
            tokens[at].Preposition = Before(at) is var word && Prepositions.Contains(word) ? word : null;
            if (!tokens[at].IsPerson)
                continue;
            var start = at;
            while (start > 0 && GoesOnList(start - 1))
                start--;
            tokens[at].Opener = start > 0 ? tokens[start - 1] : null;
            tokens[at].Role = RoleOf(at, start, first);
        }
    }

    // Whether a word belongs to the list of people that follows it: "both Anna, Bert and Carl".
    private bool GoesOnList(int at)
    {
        if (tokens[at] is { IsPerson: true, IsPossessive: false } or { Lower: "both" })
            return true;
        return tokens[at].Lower is "and" or "," && at > 0 && (tokens[at - 1].IsPerson || tokens[at - 1].Lower == ",");
    }

    // The word before a list of people gives them their role. Without such a word, their place beside the first verb does.
    private GrammaticalRole RoleOf(int person, int startOfList, int firstVerb)
    {
        var opener = tokens[person].Opener;
        var ofSubject = IsPassive ? GrammaticalRole.Object : GrammaticalRole.Doer;
        return opener?.Lower switch
        {
            _ when tokens[person].IsPossessive => GrammaticalRole.Owner,
            "like" or "unlike" or "than" => GrammaticalRole.None,
            "of" => GrammaticalRole.Owner,
            "alongside" when !IsPassive => GrammaticalRole.Doer,
            "with" when !IsPassive && startOfList > 1 && tokens[startOfList - 2].Lower is "together" or "along" => GrammaticalRole.Doer,
            "by" => GrammaticalRole.Doer,
            not null when opener.IsIn(Prepositions) => GrammaticalRole.Other,
            _ when person < firstVerb => HasNearerSubject(person, firstVerb) ? GrammaticalRole.None : ofSubject,
            // "It was Anna who", "the chair was Anna".
            not null when opener.IsIn(Auxiliaries) && !HasPersonBefore(firstVerb) => ofSubject,
            _ => opener is { IsVerb: true } ? GrammaticalRole.Object : GrammaticalRole.Other,
        };
    }

    private bool HasPersonBefore(int place) => tokens.Take(place).Any(t => t.IsPerson && !t.IsPossessive);

    // Of several people before the verb, only the nearest are its subject.
    private bool HasNearerSubject(int person, int verb) =>
        verb < tokens.Count
        && tokens[person..verb]
            .SkipWhile(t => t.IsPerson || t.Lower is "and" or ",")
            .Any(t =>
                t is { IsPerson: true, IsPossessive: false }
                && tokens[tokens.IndexOf(t) - 1] is { Kind: TokenKind.Word or TokenKind.Time, Lower: not "not" }
            );

    private string Before(int at)
    {
        while (--at >= 0)
        {
            if (!tokens[at].IsIn(Determiners) || tokens[at].Lower == "that")
                return tokens[at].Lower;
        }
        return "";
    }

    private bool Passive(int verb, bool afterPassive)
    {
        var (word, next) = (tokens[verb], tokens.ElementAtOrDefault(verb + 1));
        var form = word.Lower.Split(' ')[0];
        if (
            form.EndsWith("ing", StringComparison.Ordinal)
            || !(form.EndsWith("ed", StringComparison.Ordinal) || Irregular.Contains(form))
            || (Stative.Contains(form) && next?.Lower != "by")
        )
            return false;
        var helper = tokens
            .Take(verb)
            .LastOrDefault(t =>
                t.IsIn(Be) || (t.IsContent && t.Time is null && !t.Means("not") && !t.Lower.EndsWith("ly", StringComparison.Ordinal))
            );
        if (helper?.IsIn(Be) == true || (next?.Lower == "by" && !word.Means("win", "lose", "grow")) || form == "born")
            return true;
        // "Had his rivals shot".
        if (helper is not null && tokens.Take(tokens.IndexOf(helper)).Any(t => t.IsFinite))
            return false;
        var hasObject =
            next is not null
            && (
                next.Kind is TokenKind.Name or TokenKind.Pronoun || (next.Kind == TokenKind.Word && !afterPassive) || next.IsIn(Determiners)
            );
        // Only a note leaves out "was": not "whom he executed", nor "had them jailed or shot".
        var mayBeNote = afterPassive || helper is not ({ IsCarried: true } or { IsReference: true, IsOneOfSeveral: false });
        return !hasObject
            && (
                (mayBeNote && word.Means("remove", "exile", "kill", "arrest"))
                || (afterPassive && word.Means("send", "say", "appoint", "succeed", "defeat", "accuse", "readmit"))
            );
    }
}
