namespace Apparat.Studies;

/// <summary>
/// Decides whether the record bears out a whole sentence. Each clause needs one fact that accounts for all of it, and the words between
/// the clauses may claim nothing more. Two true facts do not show that one caused the other.
/// </summary>
internal static class TickRule
{
    private static readonly HashSet<string> PlainLinks = WordScanner.Set("but who which");
    private static readonly HashSet<string> OfOffices = WordScanner.Set("of in on to from as by");

    // A table shows that somebody had, took or lost a post, but not that they resigned or inherited it.
    private static readonly HashSet<string> PlainVerbs =
    [
        .. WordScanner
            .Set("become take get join enter appoint elect choose make lose leave succeed replace")
            .Concat(WordScanner.Set("lead head run chair command edit hold serve sit remain include die aged"))
            .Select(SentenceToken.Stem),
    ];

    public static bool IsMetBy(CheckedSentence read) =>
        read is { IsAsserted: true, IsAmbiguous: false, SeemedWrong: false, Clauses: [_, ..] }
        && read.Tokens.Exists(t => t.IsFinite || t.Kind == TokenKind.Time)
        && !read.Has(Truth.Fails)
        && !read.Findings.Any(f => f.ErrorChance >= ClauseFinding.DoubtfulFrom)
        && (
            read.Findings.Any(f => IsQuoted(f, read))
            || (read.Clauses.TrueForAll(c => c.Findings.Exists(f => BearsOut(f, c.Clause))) && HasOnlyCheckedLinks(read))
        );

    /// <summary>The findings on which a tick rests.</summary>
    public static IEnumerable<ClauseFinding> Grounds(CheckedSentence read) =>
        read.Clauses.SelectMany(c => c.Findings.Where(f => BearsOut(f, c.Clause) || IsQuoted(f, read)));

    private static bool IsQuoted(ClauseFinding finding, CheckedSentence read) =>
        finding is { Bears: true, Rows: [var row] }
        && WordScanner.Words(row.Text).SequenceEqual(read.Tokens.SelectMany(t => WordScanner.Words(t.Text)), StringComparer.Ordinal);

    private static bool BearsOut(ClauseFinding finding, TextClause clause) =>
        finding.Bears
        && !clause.Tokens.Exists(t => t is { Kind: TokenKind.Time, Time.Days: null })
        && (finding.IsRestated || (finding.IsLookedUp && IsAllInTable(finding, clause)));

    // A denial is looked up for one day, which says nothing of all the days "from" it.
    private static bool IsAllInTable(ClauseFinding finding, TextClause clause) =>
        clause.Tokens.TrueForAll(t =>
            t.Name?.Kind == NamedEntity.Background ? t.Preposition is not ("by" or "from") : finding.Covers(t) || NeedsNoFact(t, finding)
        )
        && clause.Tokens.TrueForAll(t =>
            t is not { IsVerb: true, IsContent: true, IsDenial: false }
            || t.Means("remove")
            || PlainVerbs.Contains(SentenceToken.Stem(t.FirstWord))
        )
        && !(clause.Tokens.Exists(t => t.IsDenial) && clause.Times.Any(t => t.Time!.Days!.Word is DaysWord.From or DaysWord.FromTo));

    // "Lost her seat on the board".
    private static bool NeedsNoFact(SentenceToken token, ClauseFinding finding) =>
        WordClasses.IsIdle(token)
        || token.IsIn(OfOffices)
        || token.Means("post")
        || (token is { IsReference: true, IsPossessive: true } && finding.Core.Any(t => t.Name == token.Name));

    // "After" and its like are checked where they have dated another clause.
    private static bool HasOnlyCheckedLinks(CheckedSentence read)
    {
        var inClauses = read.Clauses.SelectMany(c => c.Clause.Tokens).ToList();
        var links = read.Tokens.Except(inClauses).Where(t => !t.IsContent && !WordClasses.IsIdle(t) && !t.IsIn(PlainLinks)).ToList();
        var orders = inClauses.Count(t => t.Time is { IsOrder: true }) + read.Clauses.Count(c => c.Clause.Beyond is not null);
        return links.Count <= orders && links.TrueForAll(t => t.IsIn(WordClasses.Ordering)) && !MisdatesAnotherClause(read);
    }

    // "In 1920 Anna resigned and left the country" dates both deeds, but only the first was compared with that year.
    private static bool MisdatesAnotherClause(CheckedSentence read) =>
        read.Clauses.Find(c => c.Clause.Times.Any()).Clause?.Times.First() is { Time: { IsOrder: false, Days: { } days } } date
        && (date == read.Tokens[0] || !read.Clauses[0].Clause.Times.Any())
        && read.Clauses.Exists(c =>
            c.Clause.IsMain
            && !c.Clause.Times.Any()
            && !c.Findings.Exists(f => BearsOut(f, c.Clause) && f.When?.Meets(days.Window) != false)
        );
}
