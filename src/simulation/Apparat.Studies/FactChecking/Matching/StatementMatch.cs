namespace Apparat.Studies;

/// <summary>A clause held against one statement: the wordings that are most like it, and how its times fit.</summary>
internal sealed class StatementMatch
{
    private const int MostStatements = 7;
    private const int MostTrue = 4;
    private const int MostFalse = 3;
    private const double LeastGlance = 0.12;

    private StatementMatch(ClauseWords clause, RecordStatement statement)
    {
        (Clause, Statement, Near) = (clause, statement, NearWordings(clause, statement));
        foreach (var wording in Near)
        {
            if (wording.IsTrue && All.Count < MostTrue)
                Add(new(clause, statement, wording));
        }
        var most = All.Count + MostFalse;
        foreach (var wording in Near)
        {
            if (!wording.IsTrue && All.Count < most && wording.HasItsOrderIn(clause.Context))
                Add(new(clause, statement, wording));
        }
        Times = clause.Clause.Times.ToLookup(Fit);
    }

    public ClauseWords Clause { get; }

    public RecordStatement Statement { get; }

    /// <summary>The wordings that look like the clause at a glance, the likest first.</summary>
    public List<StatementWording> Near { get; }

    public List<WordAlignment> All { get; } = [];

    /// <summary>The likest wording by which the clause is true.</summary>
    public WordAlignment? For { get; private set; }

    /// <summary>The likest wording by which it is false.</summary>
    public WordAlignment? Against { get; private set; }

    /// <summary>True wordings with one word exchanged.</summary>
    public List<WordAlignment> Swaps { get; } = [];

    /// <summary>The times of the clause, by whether they are those of the statement.</summary>
    public ILookup<Truth, SentenceToken> Times { get; }

    /// <summary>The clause gives the statement's date, and not just an order of events.</summary>
    public bool IsDated => Times[Truth.Holds].Any(t => !t.Time!.IsOrder);

    public bool IsMisdated => !IsDated && Times[Truth.Fails].Any(t => !t.Time!.IsOrder);

    /// <summary>Holds a clause against the statements that look most like it.</summary>
    public static List<StatementMatch> Of(ClauseWords clause)
    {
        var likest = new TopScoredItems<RecordStatement>(MostStatements);
        foreach (var statement in clause.Index.Near(clause.Words))
        {
            var glance = 0.0;
            foreach (var wording in statement.Wordings)
                glance = Math.Max(glance, clause.Glance(wording));
            if (glance >= LeastGlance)
                likest.Add(statement, glance);
        }
        return likest.ToList().ConvertAll(statement => new StatementMatch(clause, statement));
    }

    /// <summary>Whether the clause only wishes, plans or reports what the wording states.</summary>
    public bool IsHedged(WordAlignment alignment)
    {
        var (tokens, shared) = (Clause.Clause.Tokens, alignment.Pairs.Select(p => p.Other).ToList());
        return !alignment.Wording.IsHedged && shared.Find(t => t.IsVerb) is { } verb && tokens.TakeWhile(t => t != verb).Any(Hedges);

        bool Hedges(SentenceToken word) =>
            (word.IsHedge && !shared.Contains(word) && !Statement.Shares.ContainsKey(word.Key))
            || (word.Lower == "few" && word == tokens[0])
            || (word.Lower == "for" && WordClasses.Be.Contains(Clause.Clause.Before(word)));
    }

    /// <summary>What the statement bears out, if the clause is about it.</summary>
    public ClauseFinding? Agreement()
    {
        if (For is not { } best || IsMisdated || (Against?.Similarity > best.Similarity && !best.IsExact) || IsHedged(best))
            return null;
        if (Statement.IsDisputed && !IsAboutDispute(best))
            return null;
        // The doer is never taken on trust: another wording may have the same person in another role.
        var alsoTrue = All.Where(a => a is { Agrees: true, OtherRoles: 0 } && a.Recall >= 0.9 * best.Recall)
            .SelectMany(a => a.Pairs)
            .Select(p => p.Other);
        var known = best.Strays.Where(t => t.Role != GrammaticalRole.Doer && Statement.Shares.ContainsKey(t.Key));
        var denial =
            best.IsFlipped != best.Wording.IsDenial ? Clause.Denial
            : IsDated ? Clause.Delay
            : null;
        return new(Statement.IsDisputed ? Truth.Disputed : Truth.Holds, Statement.Rows, [.. best.Pairs.Select(p => p.Other)])
        {
            Also = [.. alsoTrue.Union(known).Concat(Times[Truth.Holds]).Append(denial).OfType<SentenceToken>()],
            Similarity = best.Similarity,
            IsLookedUp = false,
            IsExact = best.IsExact,
            IsRestated = Restatement.IsIn(this),
            Against = Statement.Against,
            When = best.IsFlipped ? null : Statement.When,
        };
    }

    // One word less, and "Anna had Bert killed" is no longer what is disputed.
    private bool IsAboutDispute(WordAlignment by) =>
        by is { OtherRoles: 0, HasOtherName: false }
        && (by.IsExact || by.Similarity >= ClauseFinding.CloseSimilarity || !Statement.Against.IsEmpty)
        && by.Missing.TrueForAll(word => word.IsNeutral || IsNamedInPassage(word, by));

    // A person may be left to the passage only if the clause has three words of the wording.
    private bool IsNamedInPassage(SentenceToken word, WordAlignment by) =>
        word.Name is not null && Clause.Context.Has(word.Key) && (!word.IsPerson || by.Pairs.Count > 2);

    private static List<StatementWording> NearWordings(ClauseWords clause, RecordStatement statement)
    {
        var near = new TopScoredItems<StatementWording>(statement.Wordings.Length);
        foreach (var wording in statement.Wordings)
        {
            if (clause.Glance(wording) is >= LeastGlance and var glance)
                near.Add(wording, glance);
        }
        return near.ToList();
    }

    private static WordAlignment Likelier(WordAlignment? first, WordAlignment second) =>
        first is null || (first.IsExact == second.IsExact ? second.Similarity > first.Similarity : second.IsExact) ? second : first;

    private void Add(WordAlignment alignment)
    {
        All.Add(alignment);
        if (alignment.Agrees)
            For = Likelier(For, alignment);
        else
            Against = Likelier(Against, alignment);
        if (alignment is { Wording.IsTrue: true, IsFlipped: false, Recall: < 1 } && alignment.WithSwap() is { } swapped)
            Swaps.Add(swapped);
    }

    private Truth Fit(SentenceToken token)
    {
        var time = token.Time!;
        if (Clause.Delay is not null && time.Days is { Word: DaysWord.Until } days)
            time = time with { Days = days with { Word = DaysWord.In } };
        // A figure that was reached by 1926 may be another by 1933.
        if (time.Days is { Word: DaysWord.By } by && Clause.Words.Any(t => t.Kind == TokenKind.Number))
            time = time with { Days = by with { Word = DaysWord.In }, IsGuess = true };
        if (Statement.When is { } when)
            return TimeComparer.Of(time, when) is var fit && (fit == Truth.Fails ? Statement.Mentions(time) : Statement.LacksRowAt(time))
                ? Truth.Unknown
                : fit;
        return Statement.Rows[0].When is { } told && TimeComparer.Of(time, told) == Truth.Holds ? Truth.Holds : Truth.Unknown;
    }
}
