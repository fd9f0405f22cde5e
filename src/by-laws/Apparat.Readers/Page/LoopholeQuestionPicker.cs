namespace Apparat.Readers;

/// <summary>A loophole that a document may have, with the sentences that would open it.</summary>
internal sealed record PageLoophole(LoopholeReading Read, ImmutableArray<Passage> Passages)
{
    public Loophole Kind => Read.Kind;

    public ImmutableArray<string> Clauses => [.. Passages.Select(passage => passage.Id)];

    /// <summary>Whether the user has said that it is there.</summary>
    public bool IsConfirmed { get; init; }

    /// <summary>Whether a sentence says it in so many words, so that nobody needs to be asked.</summary>
    public bool IsPlain { get; init; }

    /// <inheritdoc cref="Row.FailsQuoteCheck"/>
    public bool FailsQuoteCheck { get; init; }
}

/// <summary>Chooses the few loopholes that a review asks about.</summary>
internal static class LoopholeQuestionPicker
{
    private const int Most = 5;
    public const double LeastProbability = 0.09;
    private const double LeastWeight = 0.019;

    /// <summary>The probabilities from which a loophole is asked about against an unsure answer of the page, and against a sure one.</summary>
    private const double AgainstUnsure = 0.3;
    private const double AgainstSure = 0.65;

    /// <summary>Below these probabilities of an answer and of its loophole, neither reader believes in the power.</summary>
    private const double DoubtfulAnswer = 0.4;
    private const double DoubtfulLoophole = 0.12;

    /// <summary>These need nobody to elect. Without voting members, the others have no election to escape.</summary>
    private static readonly Loophole[] WithoutMembers =
    [
        Loophole.Unlimited,
        Loophole.Founder,
        Loophole.Share,
        Loophole.Adviser,
        Loophole.Successor,
        Loophole.Removing,
        Loophole.Deciding,
        Loophole.Veto,
    ];

    /// <summary>The powers that the page asks about too, with the question.</summary>
    public static ImmutableDictionary<Loophole, RuleQuestion> Facts { get; } =
        new Dictionary<Loophole, RuleQuestion>
        {
            [Loophole.Amending] = BoardAmends,
            [Loophole.Expelling] = ExpelledBy,
            [Loophole.Admitting] = AdmittedBy,
            [Loophole.Purging] = BoardRemoves,
            [Loophole.Successor] = BoardChosenBy,
        }.ToImmutableDictionary();

    /// <summary>
    /// The clauses of each loophole that is worth asking about: those that the user or the page bears out, and a handful of the likeliest
    /// to be the worst weak point. A power that the page only guesses at, and that no sentence seems to give, is listed without a clause.
    /// </summary>
    public static ImmutableDictionary<string, ImmutableArray<string>> WorthAsking(RulesPage page)
    {
        var likely = page
            .Loopholes.Where(one => one.Read is { Probability: >= LeastProbability, Weight: >= LeastWeight })
            .Where(one => CanMatter(page, one.Kind))
            .OrderByDescending(one => one.Read.Weight)
            .ToLookup(one => FactOn(page, one) is { } fact && GivesThePower(fact.Answer.Value));
        var others = likely[false]
            .Where(one =>
                FactOn(page, one) is not { } fact || one.Read.Probability >= (fact.Trust == Trust.Sure ? AgainstSure : AgainstUnsure)
            )
            .Take(Most)
            .Where(one => FactOn(page, one) is not ({ IsGiven: true } or { IsCorrected: true }));
        var farFetched = page.Loopholes.Where(one => IsFarFetched(page, one)).Select(one => one with { Passages = [] });
        // A reply must not hide a power that the built-in reader is sure of.
        var passedOver =
            from one in page.Loopholes
            let read = FactOn(page, one)?.Dispute
            where read is { Passages: [_, ..] } && GivesThePower(read.Value)
            select one with
            {
                Passages = read.Passages,
            };
        return page
            .Loopholes.Where(one => one.IsConfirmed || (one.IsPlain && CanMatter(page, one.Kind)))
            .Concat(passedOver)
            .Concat(farFetched)
            .Concat(likely[true])
            .Concat(others)
            .DistinctBy(one => one.Kind)
            .ToImmutableDictionary(one => one.Kind.Id(), one => one.Clauses);
    }

    // Rules of lower rank do little harm where the board cannot change the document that limits them.
    private static bool CanMatter(RulesPage page, Loophole kind) =>
        (page.HasMembers || WithoutMembers.Contains(kind)) && !(kind == Loophole.Rulemaking && page[BoardAmends].Answer.Value.IsSilent);

    /// <summary>Whether neither reader believes in a power that the page guesses at.</summary>
    public static bool IsFarFetched(RulesPage page, PageLoophole one) =>
        one is { Kind: Loophole.Expelling or Loophole.Amending, Read.Probability: < DoubtfulLoophole }
        && FactOn(page, one) is { Trust: Trust.Guess, IsCorrected: false, Dispute: null, Answer.Probability: > 0 and < DoubtfulAnswer } fact
        && GivesThePower(fact.Answer.Value);

    /// <summary>The chance that a loophole is there. Where the page asks about the same power, the log-odds of both readers are pooled.</summary>
    /// <remarks>The weights are rounded from a logistic regression on cross-validated readings.</remarks>
    public static double Pool(RulesPage page, PageLoophole one)
    {
        if (FactOn(page, one) is not { } fact)
            return one.Read.Probability;
        var (ofSentence, ofPage) = (LogOdds(one.Read.Probability), LogOdds(fact.ChanceThat(GivesThePower)));
        // Where the members vote on amendments, they mostly elect too, and a vote of the board is only a step before theirs.
        return StableMath.Logistic(
            one.Kind is Loophole.Amending or Loophole.Successor
                ? 0.7 + (0.35 * ofSentence) + (0.5 * ofPage) - (0.35 * LogOdds(page[MembersAmend].ChanceThat(answer => !answer.IsSilent)))
                : 0.8 + (0.55 * (ofSentence + ofPage))
        );

        static double LogOdds(double chance) => StableMath.Log((chance + 0.01) / (1.01 - chance));
    }

    /// <summary>The loophole that a power is in the hands of those in office; null if it is none.</summary>
    public static Loophole? KindOf(Row power) =>
        Facts.Where(one => one.Value.Id == AnswerRows.QuestionOn(power)).Select(one => (Loophole?)one.Key).FirstOrDefault();

    public static PageFact? FactOn(RulesPage page, PageLoophole one) => Facts.TryGetValue(one.Kind, out var id) ? page[id] : null;

    public static bool GivesThePower(CanonicalAnswer answer) =>
        !answer.IsSilent && !answer.Names(AnswerRoles.Members) && answer.Text is not ("automatic" or "outside");
}
