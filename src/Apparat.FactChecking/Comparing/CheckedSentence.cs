using Apparat.FactChecking.Matching;
using Apparat.FactChecking.Reading;
using Apparat.Model;

namespace Apparat.FactChecking.Comparing;

/// <summary>A sentence with what was found for each of its clauses.</summary>
internal sealed record CheckedSentence(ClauseContext Context, List<(TextClause Clause, List<ClauseFinding> Findings)> Clauses)
{
    private const double LeastToDecide = 0.42;
    private const double LeastToTick = 0.5;

    /// <summary>It is wrong of the person whom its pronoun most likely means, and right of the one that it was taken for.</summary>
    public bool IsAmbiguous { get; init; }

    /// <summary>It seemed wrong, though perhaps not surely enough to say so.</summary>
    public bool SeemedWrong { get; private init; }

    public List<SentenceToken> Tokens => Context.Tokens;

    public IEnumerable<ClauseFinding> Findings => Clauses.SelectMany(c => c.Findings);

    /// <summary>The words for which no fact vouches.</summary>
    public List<SentenceToken> Unchecked =>
        [
            .. Clauses.SelectMany(c =>
                c.Clause.Tokens.Where(t =>
                    t
                        is {
                            IsContent: true,
                            Name: not { Kind: NamedEntity.Background },
                            Time: not ({ IsOrder: true } or { IsMeeting: true })
                        }
                    && !t.IsIn(WordClasses.Light)
                    && !c.Findings.Exists(f => f.Bears && f.Covers(t))
                )
            ),
        ];

    /// <summary>Whom or what the pronouns were taken to mean. In an error, only those that were compared with a fact.</summary>
    public IEnumerable<string> Pronouns =>
        Tokens
            .Where(t =>
                t.IsReference
                && (
                    (t.IsPerson && !Has(Truth.Fails))
                    || Findings.Any(f => !f.IsFaint && f.Core.Append(f.Differs).Any(c => c is { IsReference: true } && c.Name == t.Name))
                )
            )
            .GroupBy(t => t.Lower)
            .Select(same => $"\"{same.First().Text}\" is taken to be {English.Writing.List(same.Select(t => t.Name!.Title).Distinct())}.");

    /// <summary>A clause under "if" or with "would have", or one that reports a myth, asserts nothing.</summary>
    public bool IsAsserted =>
        !Tokens.Exists(t => t.Lower is "if" or "unless" or "whether" or "would have" or "could have" or "might have" || t.Means("hearsay"))
        && !Tokens.Zip(Tokens.Skip(2)).Any(pair => pair is ({ Lower: "would" or "could" or "might" }, { Lower: "have" }))
        && Tokens is not [{ Lower: "had" }, { IsPerson: true }, ..];

    /// <summary>In one of its clauses a dispute fits exactly, or no fact fits closely.</summary>
    public bool IsDisputed =>
        Clauses.Exists(c =>
            c.Findings.Exists(f =>
                f is { Truth: Truth.Disputed, Similarity: >= LeastToDecide }
                && (
                    f.IsLookedUp
                    || f.IsExact
                    || !c.Findings.Exists(fact => fact.Bears && fact.Similarity >= Math.Min(f.Similarity, ClauseFinding.CloseSimilarity))
                )
            )
        );

    /// <summary>It is not known who "they" are, so a fact that fits the other words may be about other people.</summary>
    public bool HasUnknownGroup => Tokens.Exists(t => t is { Lower: "they", Name: null });

    public bool Has(Truth truth) => Findings.Any(f => f.Truth == truth && !f.IsFaint);

    /// <summary>The same, with a doubt in place of each error of less certainty.</summary>
    public CheckedSentence DoubtingBelow(double certainty) =>
        this with
        {
            Clauses = Clauses.ConvertAll(c => (c.Clause, c.Findings.ConvertAll(f => f.DoubtingBelow(certainty)))),
            SeemedWrong = Has(Truth.Fails),
        };

    /// <summary>The same, with an error in place of each post that was held only after the years of the case, unless it looks ahead.</summary>
    public CheckedSentence WithinPeriod() =>
        Tokens.Exists(t => t.Lower is "later" or "eventually" or "would" or "after" or "future" || t.Means("become"))
            ? this
            : this with
            {
                Clauses = Clauses.ConvertAll(c =>
                    (c.Clause, c.Findings.ConvertAll(f => f.IsOutOfPeriod ? f with { Truth = Truth.Fails } : f))
                ),
            };

    /// <summary>Facts bear it out, with every person, verb, date, number and denial.</summary>
    public bool IsConfirmed => HasDecidingFact && !IsInDoubt && StatesSomething && IsCheckedThroughout && !SaysMoreThanTheFacts;

    private bool HasDecidingFact => Findings.Any(f => f is { Bears: true, Similarity: >= LeastToDecide });

    private bool IsInDoubt =>
        Has(Truth.Fails)
        || IsAmbiguous
        || SeemedWrong
        || DatesSomethingUnknown
        || Findings.Any(f => f.ErrorChance >= ClauseFinding.DoubtfulFrom);

    // Each clause with a verb has a fact, and only minor words are left over.
    private bool IsCheckedThroughout =>
        Unchecked.TrueForAll(IsMinor)
        && Clauses.TrueForAll(c => c.Findings.Exists(f => f.Bears) || !c.Clause.Tokens.Exists(t => t.IsFinite));

    private bool SaysMoreThanTheFacts =>
        HasSweepingWordWithoutFact
        || Clauses.Exists(c => c.Clause.Tokens.Exists(t => IsOpenPoint(t, c.Clause, c.Findings)))
        || Clauses.Exists(c => IsPatchwork(c.Clause, c.Findings) || IsChangeOfState(c.Clause, c.Findings));

    private bool HasSweepingWordWithoutFact =>
        Tokens.Where(IsSweeping).Any(t => !Findings.Where(f => f.Bears).SelectMany(f => f.Rows).Any(row => Vouches(row, t)));

    /// <summary>Each clause is close to a fact, and the facts come in the order that it gives them.</summary>
    public bool IsConfirmedClosely
    {
        get
        {
            var closest = Clauses.Select(c => c.Findings.Where(f => f.Bears).MaxBy(f => f.Similarity)).OfType<ClauseFinding>().ToList();
            var days = closest.Select(f => f.When?.From).OfType<DateOnly>().ToList();
            return MakesAClaim
                && closest.TrueForAll(f => f.Similarity >= LeastToTick)
                && !HasPointWithoutFact
                && !NamesLaterFactAsEarlier(days)
                && KeepsOrderOf(days);
        }
    }

    // "One example was the funeral" states nothing, and neither do "That is why Anna won" and the heading "Changing sides".
    private bool MakesAClaim =>
        !Tokens.Exists(t => t.Lower == "why")
        && Tokens.Exists(t => t.IsFinite || t.Kind is TokenKind.Time or TokenKind.Number || t is { Name: not null, IsImplied: false })
        && Tokens.Count(t => t is { IsContent: true, IsNeutral: false, IsPossessive: false }) > 1;

    private bool HasPointWithoutFact =>
        Clauses.Exists(c => c.Clause.Tokens.Exists(t => IsThePoint(t, c.Clause) && !c.Findings.Exists(f => f.Bears && f.Covers(t))));

    // What follows "because" or "had" cannot be later than the last date of the sentence.
    private bool NamesLaterFactAsEarlier(List<DateOnly> daysOfFacts) =>
        Tokens.Exists(t => t.Lower is "because" or "had") && daysOfFacts.Exists(day => day > Tokens.Max(t => t.Time?.Days?.Window.Until));

    // Only a word such as "then" claims an order.
    private bool KeepsOrderOf(List<DateOnly> daysOfFacts) =>
        !Tokens.Exists(t => t.Lower is "then" or "later" or "afterwards" or "next") || daysOfFacts.SequenceEqual(daysOfFacts.Order());

    // Words that are slight elsewhere: "picked him", "expelled from the party", "the leader of the Greens".
    private static bool IsThePoint(SentenceToken token, TextClause clause) =>
        token is { IsPerson: true, IsPossessive: false, Role: GrammaticalRole.Object } or { Name: not null, Preposition: "from" }
        || (token.Lower == "leader" && clause.Beside(token, 1) is { Preposition: "of", Name.IsOffice: false });

    // A heading or a search term asks why, or has neither verb nor date.
    private bool StatesSomething =>
        Tokens is not [{ Lower: "why" or "how" }, ..] && Tokens.Exists(t => t.IsVerb || t.Kind is TokenKind.Time);

    // "Anna, Bert and Hanna all left" and "only in 1917" claim no more than their names and figures do.
    private bool IsSweeping(SentenceToken token, int at) =>
        token.IsIn(WordClasses.Sweeping)
        && !(token.Lower is "all" && Tokens.ElementAtOrDefault(at - 1) is { IsPerson: true })
        && Tokens.ElementAtOrDefault(at + 1)?.Kind is not (TokenKind.Time or TokenKind.Number);

    // A denial without a date holds for all time.
    private static bool Vouches(RecordedFact row, SentenceToken sweeping) =>
        English
            .WordScanner.Words(row.Text)
            .Any(word => word == sweeping.Lower || (sweeping.Lower is "never" && row.When is null && word is "no" or "not"));

    // "That was in 1921", where it is not known what "that" is.
    private bool DatesSomethingUnknown =>
        Tokens is [{ Lower: "that" or "this" or "it", Name: null }, { IsFinite: true }, { Time: not null }, ..];

    // That Anna was Chair in 1920 does not show that she became it then.
    private static bool IsChangeOfState(TextClause clause, List<ClauseFinding> findings) =>
        clause.Tokens.Exists(t => t is { IsFinite: true, IsNeutral: false } && t.Means("become", "quit", "remove"))
        && findings.FindAll(f => f.Bears) is [_, ..] bearing
        && bearing.TrueForAll(f => f.Core.All(t => t.Name is not null));

    // One fact has the doer, and another the deed.
    private static bool IsPatchwork(TextClause clause, List<ClauseFinding> findings) =>
        clause.With(GrammaticalRole.Doer) is [var doer]
        && clause.Tokens.Find(t => t is { IsFinite: true, IsContent: true, IsNeutral: false }) is { } verb
        && findings.FindAll(f => f.Bears && f.Covers(verb)) is [_, ..] ofVerb
        && !ofVerb.Exists(f => f.Covers(doer));

    // "Out of", "still" without a date, and an order that the dates of the likest fact do not bear out.
    private static bool IsOpenPoint(SentenceToken token, TextClause clause, List<ClauseFinding> findings) =>
        token.Time is { IsOrder: true }
            ? findings.Where(f => f is { Bears: true, When: not null }).MaxBy(f => f.Similarity)?.Covers(token) == false
            : token.Lower == "out" || (token.Lower == "still" && !clause.Times.Any());

    // A name that a fact has in another place, or a word that only describes a checked place or thing: "in wintry Paris".
    private bool IsMinor(SentenceToken open)
    {
        var borne = Findings.Where(f => f.Bears).SelectMany(f => f.Core.Concat(f.Also));
        return open.Name is not null
            ? open is { IsPossessive: true, IsReference: true } || borne.Any(t => t.Name == open.Name)
            : open is { Kind: TokenKind.Word, Sort: null, IsVerb: false, IsDenial: false, IsHedge: false, IsUnknownName: false }
                && Tokens.SkipWhile(t => t != open).ElementAtOrDefault(1)
                    is ({ Sort: "place" } or { Kind: TokenKind.Word, IsVerb: false })
                        and var noun
                && borne.Contains(noun);
    }
}
