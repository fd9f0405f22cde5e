using static Apparat.History.WordClasses;

namespace Apparat.History;

/// <summary>Puts roundabout ways to say that somebody took over a post, or held a view, into the plain ones.</summary>
internal static class PhraseSimplifier
{
    private static readonly HashSet<string> Heirs = WordScanner.Set("successor replacement");
    private static readonly HashSet<string> OfRealHeir = WordScanner.Set("eventual immediate direct actual");
    private static readonly HashSet<string> Passing = WordScanner.Set("went passed fell goes passes given handed bestowed conferred");
    private static readonly HashSet<string> Filling = WordScanner.Set("taken filled");

    private static readonly HashSet<string> Views = WordScanner.Set(
        "view idea belief argument theory thesis formula slogan line position complaint criticism verdict demand aim plan policy proposal advice"
    );

    public static List<SentenceToken> Of(List<SentenceToken> tokens)
    {
        tokens = NotUntil(tokens);
        if (tokens.FindIndex(t => t.IsFinite) is not (> 0 and var verb))
            return tokens;
        var (subject, rest) = (tokens[..verb], tokens[verb..]);
        return Held(subject, rest) ?? TookPlace(subject, rest) ?? ReplacedWith(subject, rest) ?? Passed(tokens, verb) ?? tokens;
    }

    // "Did not join until after the strike" says that she joined after it.
    private static List<SentenceToken> NotUntil(List<SentenceToken> tokens) =>
        tokens.FindIndex(t => t.Lower == "until") is > 0 and var until
        && tokens.ElementAtOrDefault(until + 1)?.Lower == "after"
        && tokens[..until].FindAll(t => t.IsDenial || t.IsIn(Coordinators) || t.IsIn(Subordinators)) is [.., { Lower: "not" } denial]
            ? [.. tokens.Where(t => t != denial && t != tokens[until])]
            : tokens;

    // "Anna's view was that ..." is "Anna argued that ...", and "her demand was to ..." is "she wanted to ...".
    private static List<SentenceToken>? Held(List<SentenceToken> subject, List<SentenceToken> rest)
    {
        var owner = subject.FindLastIndex(t => t.IsPossessive);
        if (owner < 0 || rest is not [{ Lower: "was" or "is" }, { Lower: "that" or "to" } link, ..] || !subject[^1].IsIn(Views))
            return null;
        return
        [
            .. subject[..(owner + 1)].Select(t => t.IsPossessive ? Plain(t) : t),
            Verb(link.Lower == "to" ? "wanted" : "argued"),
            .. rest[1..],
        ];
    }

    // "Bert took her place", but not "Bert took his place in the queue".
    private static List<SentenceToken>? TookPlace(List<SentenceToken> subject, List<SentenceToken> rest) =>
        rest is [{ FirstWord: "took" or "takes" }, { IsPerson: true, IsPossessive: true } owner, { Lower: "place" }, .. var tail]
        && tail is [] or [{ Lower: "." or "as" } or { Time: not null }, ..]
        && !subject.Exists(t => t.Name == owner.Name)
            ? [.. subject, Verb("replaced"), Plain(owner), .. tail]
            : null;

    // In "Carl replaced Anna with Bert" it is not Carl who follows her.
    private static List<SentenceToken>? ReplacedWith(List<SentenceToken> subject, List<SentenceToken> rest) =>
        rest.FindAll(t => t.Lower != "the")
            is [{ Lower: "replaced" or "replaces" } verb, { Name: not null } earlier, { Lower: "with" or "by" }, var heir, .. var tail]
        && heir is { Name: not null, IsPossessive: false }
        && heir.IsPerson == earlier.IsPerson
            ?
            [
                heir,
                verb,
                earlier,
                .. subject.FindAll(t => t.Time is not null),
                new("under", TokenKind.Small),
                .. subject.FindAll(t => t.Time is null),
                .. tail,
            ]
            : null;

    private static List<SentenceToken>? Passed(List<SentenceToken> tokens, int verb)
    {
        var heir = tokens.FindIndex(verb, t => t.IsPerson);
        if (heir < 0 || tokens[heir].IsPossessive || tokens.Take(heir).Any(t => t.IsDenial || t.IsHedge || t.IsIn(Subordinators)))
            return null;
        var (subject, between) = (tokens[..verb], tokens[verb..heir]);
        if (!PassesOn(subject, between))
            return null;
        var office = subject.FindAll(t => t.Name is { Offices: [_, ..] });
        var earlier = subject.Find(t => t.IsPerson);
        List<SentenceToken> words = (earlier, office) switch
        {
            (not null, _) => [Verb("replaced"), Plain(earlier), .. office.Count > 0 ? [new("as", TokenKind.Small), .. office] : office],
            (null, [_]) => [Verb("took over"), .. office],
            _ => [],
        };
        return words.Count == 0
            ? null
            : [tokens[heir], .. words, .. tokens[..heir].Where(t => t.Time is not null), .. tokens[(heir + 1)..]];
    }

    // "Her successor was", "her place was taken by", "the chair went to".
    private static bool PassesOn(List<SentenceToken> subject, List<SentenceToken> between)
    {
        var verbs = between.FindAll(t => t.IsVerb && !t.IsIn(Auxiliaries)).ConvertAll(t => t.FirstWord);
        var links = between.ConvertAll(t => t.Lower.Split(' ')[^1]);
        if (subject.Count(t => t.IsPerson) > 1 || subject.Exists(t => t.Lower == "," || t.Means("sway")))
            return false;
        // An obvious successor need not have become one.
        if (subject.FindIndex(t => t.IsIn(Heirs)) is >= 0 and var heir)
            return verbs.Count == 0
                && !between.Exists(t => t.IsIn(Prepositions) || t.Lower.EndsWith("ly", StringComparison.Ordinal))
                && subject[..heir].TrueForAll(t => t.Kind != TokenKind.Word || t.IsIn(OfRealHeir));
        return subject.Exists(t => t.Name?.IsOffice == true || (!t.IsVerb && t.Means("post", "lead")))
            && verbs is [var verb]
            && (
                (Passing.Contains(verb) && links.Exists(word => word is "to" or "on" or "upon"))
                || (Filling.Contains(verb) && links.Contains("by"))
            );
    }

    private static SentenceToken Plain(SentenceToken owner)
    {
        var person = owner.Copy();
        person.IsPossessive = false;
        return person;
    }

    private static SentenceToken Verb(string words) =>
        new(words, TokenKind.Word)
        {
            Keys = Thesaurus.Of(Thesaurus.Key(words)),
            IsVerb = true,
            IsFinite = true,
        };
}
