namespace Apparat.Studies;

/// <summary>A sentence with what was found for each of its clauses.</summary>
internal sealed record CheckedSentence(ClauseContext Context, List<(TextClause Clause, List<ClauseFinding> Findings)> Clauses)
{
    private const double LeastToDecide = 0.42;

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
            .Select(same => $"\"{same.First().Text}\" is taken to be {Writing.List(same.Select(t => t.Name!.Title).Distinct())}.");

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
}
