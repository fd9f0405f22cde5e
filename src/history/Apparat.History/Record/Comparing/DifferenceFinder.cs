namespace Apparat.History;

/// <summary>Finds where a sentence gives an event of the record another date or number.</summary>
internal sealed class DifferenceFinder(FactFinder finder)
{
    private const double LeastRecall = 0.65;
    private const double LeastSimilarity = 0.5;
    private const int LargestCommonNumber = 50;

    // A fact that has the writer's figure wins, even if it is somewhat less like the clause.
    private const double ShareOfRival = 0.8;
    private const double ShareOfEqual = 0.95;

    // A date that is further off mostly belongs to another event of the same kind, unless the clause has the very words of a wording.
    private const int MostYearsApart = 10;
    private const double WordForWord = 0.95;

    public ImmutableArray<FigureDifference> In(ReadSentence read)
    {
        if (!IsAsserted(read.Tokens))
            return [];
        var differing = Compare(read).Where(one => one.Result.Recorded is not null).ToList();
        if (differing is [])
            return [];
        // A pronoun may mean somebody of whom the figure is true.
        var agreed = read
            .OtherReadings.SelectMany(Compare)
            .Where(one => one.Result.Agrees)
            .Select(one => one.Said)
            .Concat(DatesOfClauseBefore(read))
            .Select(said => said.Text)
            .ToList();
        return
        [
            .. differing
                .Where(one => !agreed.Contains(one.Said.Text))
                .Select(one => FigureDifference.Of(one.Said, read.Text, one.Result))
                .DistinctBy(difference => difference.Written),
        ];
    }

    /// <summary>Whether a fact that the sentence seems to be about has its date.</summary>
    public bool FindsDateOf(ReadSentence read) => Compare(read).Any(one => one.Said.Time is not null && one.Result.Agrees);

    // A question, a sentence with "if", and one that reports a myth date nothing.
    private static bool IsAsserted(List<SentenceToken> tokens) =>
        !tokens.Exists(t => t.Lower is "?" or "if" or "unless" or "whether" || t.Means("hearsay"))
        && !tokens.Zip(tokens.Skip(1)).Any(pair => pair is ({ Lower: "would" or "could" or "might" }, { Lower: "have" }));

    private IEnumerable<(SentenceToken Said, FigureComparison Result)> Compare(ReadSentence read) =>
        from clause in read.Clauses
        let figures = clause.Tokens.FindAll(t => !t.IsCarried && (t.Kind == TokenKind.Number || DateComparer.DateOf(t, clause) is not null))
        where figures is not []
        let compared = new ComparedClause(clause, read.Tokens, finder)
        from said in figures
        let result = Compare(said, compared)
        where result is not null
        select (said, result);

    // In "became Chair after the strike in 1920" the year may be that of either.
    private IEnumerable<SentenceToken> DatesOfClauseBefore(ReadSentence read) =>
        from pair in read.Clauses.Zip(read.Clauses.Skip(1))
        where !pair.First.Times.Any() && !pair.Second.Tokens.Exists(t => t.IsFinite)
        from date in pair.Second.Times
        where Compare(date, new(pair.First, read.Tokens, finder)) is { Agrees: true }
        select date;

    private FigureComparison? Compare(SentenceToken said, ComparedClause clause)
    {
        var results = (
            from alignment in clause.Alignments
            where Concerns(said, alignment, clause.Clause) && !LaterState.MayBeMeant(said, alignment, clause.Clause)
            let result = said.Kind == TokenKind.Number
                ? NumberComparer.Of(said, alignment, clause.Clause)
                : DateComparer.Of(said, alignment.Statement, clause)
            where result is not null
            select (Alignment: alignment, Result: result)
        ).ToList();
        // A wording's days may be any of a time in office, so only the table of posts knows when that began.
        if (
            said.Time?.Days?.Word is DaysWord.From or DaysWord.FromTo
            && results.Exists(one => one.Alignment.Statement.IsTenure && IsClose(one.Alignment))
        )
            results.RemoveAll(one =>
                one.Alignment.Statement is { IsTenure: false, When: var when } && (when is null || DateComparer.Lasts(when.Value))
            );
        var differing = results.FindAll(one => !one.Result.Agrees && IsClose(one.Alignment));
        results.RemoveAll(one => one.Result.Agrees && differing.Exists(other => IsMoreExact(other.Alignment, one.Alignment, said)));
        if (
            results.FindAll(one =>
                IsClose(one.Alignment) || DatesPhrase(said, one.Alignment, clause.Clause) || SharesOtherNumber(said, one.Alignment)
            )
                is not [var (likest, _), ..] close
            || clause.Clause.Tokens.Exists(t => t.Lower is "again" or "still")
        )
            return NamedEventDates.Of(said, clause);
        if (results.Find(one => one.Result.Agrees && (one.Alignment == likest || IsRival(one.Alignment, likest))).Result is { } agreeing)
            return agreeing;
        // Several rows often tell one event, and one of facts.csv is a whole sentence.
        return close
            .Where(one => one.Alignment.Similarity >= ShareOfEqual * likest.Similarity && one.Result.Fact.Grounds.IsChecked)
            .Where(one => IsWordForWord(one.Alignment) || YearsApart(said, one.Alignment.Statement) <= MostYearsApart)
            .OrderBy(one => YearsApart(said, one.Alignment.Statement))
            .ThenBy(one => one.Alignment.Statement.When is { } when && DateComparer.Lasts(when))
            .ThenBy(one => !one.Result.Fact.Text.EndsWith('.'))
            .Select(one => one.Result)
            .FirstOrDefault();
    }

    // One row has the year of an event, and another its day.
    private static bool IsMoreExact(WordAlignment one, WordAlignment other, SentenceToken said) =>
        (one.Statement.When, other.Statement.When) is ({ } exact, { } rough)
        && exact != rough
        && rough.Contains(exact)
        && (!DateComparer.Lasts(rough) || said.Time?.Days?.First.IsDay == true)
        && one.Similarity >= ShareOfEqual * other.Similarity;

    private static bool IsWordForWord(WordAlignment alignment) =>
        alignment.Similarity >= WordForWord && !alignment.Pairs.Exists(pair => pair.Said.IsReference);

    private static bool IsClose(WordAlignment alignment) =>
        alignment is { Recall: >= LeastRecall, Similarity: >= LeastSimilarity, Statement.IsDisputed: false, IsOfSameEvent: true }
        && (alignment.Pairs.Count > 1 || (alignment.Pairs[0].Own.Name is not null && alignment.Strays.TrueForAll(t => t.Means("happen"))));

    // One figure of "559 to 65" shows which vote is meant.
    private static bool SharesOtherNumber(SentenceToken said, WordAlignment alignment) =>
        said.Kind == TokenKind.Number
        && alignment is { Missing: [], Similarity: >= LeastSimilarity }
        && alignment.Pairs.Exists(pair => pair.Said != said && pair.Own.Number > LargestCommonNumber && pair.Own.Key == pair.Said.Key);

    // "The war scare of 1925 helped him" and "Anna's death in 1925 helped him", whatever else the clause says.
    private static bool DatesPhrase(SentenceToken said, WordAlignment alignment, TextClause clause) =>
        said.Time is not null
        && (said.FirstWord == "of" || (said.FirstWord is "in" or "on" && clause.Beside(said, 1) is { IsFinite: true }))
        && alignment is { IsOfWholePhrase: true, Pairs.Count: > 1 }
        && alignment.Pairs.Exists(pair => pair.Said == clause.Beside(said, -1));

    // "Anna was expelled in 1929" may be her loss of a seat, though it has the very words of her loss of membership.
    private static bool IsRival(WordAlignment other, WordAlignment likest) =>
        other.Similarity > likest.Similarity
        || (other.Similarity >= ShareOfRival * likest.Similarity && other.IsOfSameEvent && HasVerbsOf(other, likest))
        || (other is { IsOfSameEvent: true, Recall: >= LeastRecall } && other.HasAllWordsOf(likest))
        || (likest.Strays is [] && other.Missing is [{ Name.IsOffice: true }] && other.HasAllWordsOf(likest));

    private static bool HasVerbsOf(WordAlignment other, WordAlignment likest) =>
        !likest.Pairs.Exists(pair =>
            pair.Said is { IsVerb: true } and ({ IsNeutral: false } or { Lower: "became" }) && other.Strays.Contains(pair.Said)
        );

    // "The leaders of 1924" and "the 1921 ban" date only their own noun.
    private static bool Concerns(SentenceToken said, WordAlignment alignment, TextClause clause) =>
        said.Time is null
        || said.FirstWord is not ("of" or "the")
        || (
            clause.Beside(said, said.FirstWord == "of" ? -1 : 1) is { Keys: [_, ..] } noun
            && (alignment.Pairs.Exists(pair => pair.Said == noun) || (!noun.IsNeutral && alignment.Statement.Has(noun)))
        );

    private static int YearsApart(SentenceToken said, RecordStatement statement) =>
        (said.Time?.Days, statement.When) is ({ } days, { } when) ? Math.Abs(days.First.From.Year - when.From.Year) : 0;
}

/// <summary>A date or number beside a fact.</summary>
/// <param name="Fact">The row.</param>
/// <param name="Recorded">What the row has instead; null if it agrees.</param>
internal sealed record FigureComparison(RecordedFact Fact, string? Recorded = null)
{
    public bool Agrees => Recorded is null;
}
