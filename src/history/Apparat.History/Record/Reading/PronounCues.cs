namespace Apparat.History;

/// <summary>What a sentence itself tells about its pronouns.</summary>
internal static class PronounCues
{
    public static List<NamedEntity> Names(IEnumerable<SentenceToken> people) => [.. people.Select(t => t.Name!).Distinct()];

    public static bool IsHe(SentenceToken token) => token.Lower is "he" or "him" or "his";

    public static bool IsListed(List<SentenceToken> tokens, int at) =>
        Array.Exists([-1, 1], step =>
            tokens.ElementAtOrDefault(at + step)?.Lower is "and" or "," && tokens.ElementAtOrDefault(at + (2 * step)) is { IsPerson: true }
        );

    // How many people "they", "both" or "all three" are: 0 for any number, null if the word is none of these.
    public static int? GroupSize(List<SentenceToken> tokens, int at)
    {
        var (before, next) = (tokens.ElementAtOrDefault(at - 1), tokens.ElementAtOrDefault(at + 1));
        var standsAlone = next is null || next.IsVerb || next.Lower is "men" or "." || next.IsIn(WordClasses.Fillers);
        return tokens[at].Lower switch
        {
            "they" or "them" or "their" => 0,
            "pair" when next?.Lower != "of" => 2,
            "both" when standsAlone && before is not ({ IsPerson: true } or { Lower: "they" } or { IsVerb: true }) => 2,
            "two" or "three" when standsAlone && before?.Lower is "the" or "all" => (int)tokens[at].Number,
            _ => null,
        };
    }

    // After "The miners struck", "they" are the miners.
    public static bool HasPluralSubject(List<SentenceToken> tokens) =>
        tokens.FindIndex(t => t.IsFinite) is > 0 and var verb
        && tokens[verb - 1] is { Kind: TokenKind.Word, Lower: [.., not 's', 's'] } noun
        && !tokens.Take(verb).Any(t => t.IsPerson || t.Kind == TokenKind.Number || t.Lower is "both" or "these" or "those")
        && !noun.Means("rival", "supporter", "ally");

    // After "Anna quarrelled with the miners" or "with the Greens", "they" may be those.
    public static bool HasGroupAfterVerb(List<SentenceToken> tokens) =>
        tokens
            .SkipWhile(t => !t.IsFinite)
            .Any(t => t is { Kind: TokenKind.Word, IsVerb: false, Lower: [.., not 's', 's'] } or { Name.Kind: "faction" or "alliance" });

    // Who acts in the clause so far, and so cannot be "him".
    public static NamedEntity? Agent(List<SentenceToken> before)
    {
        var last = before.FindLastIndex(t => t.IsPerson && !t.IsPossessive);
        var joint = before.FindLastIndex(t =>
            t.IsIn(WordClasses.Coordinators) || t.IsIn(WordClasses.Subordinators) || t.Lower is "," or "which"
        );
        var hasOwnSubject =
            joint > last
            && (before[joint].Lower == "which" || before.Skip(joint + 1).FirstOrDefault(t => t.IsContent || t.IsVerb) is { IsVerb: false });
        // In "the officials who owed their jobs to him", the officials act.
        var isRelative = before.FindLastIndex(t => t.Lower is "who" or "that") is var who && who > last + 2 && !before[who - 1].IsVerb;
        return last < 0 || hasOwnSubject || isRelative ? null : before[last].Name;
    }

    /// <summary>Whom a pronoun cannot mean.</summary>
    /// <param name="before">The sentence so far.</param>
    /// <param name="rest">The pronoun and what follows.</param>
    public static IEnumerable<NamedEntity> Others(List<SentenceToken> before, List<SentenceToken> rest) =>
        rest[0].Lower switch
        {
            "him" => Agent(before) is { } agent ? [agent] : [],
            // "Bert, his deputy".
            "his" => before is [.., { IsPerson: true } named, { Lower: "," }] ? [named.Name!] : [],
            // In "He met Bert" and "With Bert he ...", he is not Bert. In "When he died, Bert was 53", he may be.
            _ when IsInLaterOrLesserClause(before) => [],
            _ => before
                .Where((t, at) => at > 0 && !t.IsPossessive && !t.IsReference && before[at - 1].Lower is not ("," or "for"))
                .Concat(rest.Where((_, at) => at > 0 && !rest[at - 1].Means("born")))
                .Select(t => t.Name)
                .OfType<NamedEntity>(),
        };

    private static bool IsInLaterOrLesserClause(List<SentenceToken> before) =>
        before.Skip(1).Any(t => t.IsFinite) || (before is [.., { } link] && (link.IsIn(WordClasses.Subordinators) || link.Lower == "as"));

    // In "In his letter Bert ..." and "When he died, Bert was 53", the name comes later.
    public static NamedEntity? NamedLater(List<SentenceToken> before, List<SentenceToken> rest) =>
        rest[0].Lower != "him"
        && before.Exists(t => t.IsIn(WordClasses.Subordinators) || (rest[0].Lower == "his" && t.IsIn(WordClasses.Prepositions)))
        && !before.Exists(t => t.IsPerson || t.IsFinite)
            ? rest.Skip(1)
                .TakeWhile(t => t.Lower != "he")
                .Zip(rest.Skip(2))
                .FirstOrDefault(p => p.First.IsPerson && p.Second.IsVerb)
                .First?.Name
            : null;

    // "It was Anna who", "it is clear that".
    public static bool IsEmptyIt(List<SentenceToken> tokens, int at) =>
        tokens.ElementAtOrDefault(at + 1)?.IsIn(WordClasses.Be) == true
        && tokens.Skip(at + 2).Take(5).Any(t => t.Lower is "who" or "that" or "until" || t.Time?.Days?.Word == DaysWord.Until);
}
