namespace Apparat.Studies;

/// <summary>A way in which a clause may get a statement wrong.</summary>
/// <param name="Match">The clause and the statement.</param>
/// <param name="Kind">What is wrong.</param>
/// <param name="By">The wording that shows it.</param>
/// <param name="Differs">The word that is wrong; null if the whole clause is.</param>
internal sealed partial record SuspectedError(StatementMatch Match, SuspectedError.Fault Kind, WordAlignment By, SentenceToken? Differs)
{
    // These limits were chosen by hand, on the training essays.
    private const double LeastSimilarity = 0.25;
    private const double LeastToBeWrong = 0.35;
    private const int MostStatements = 6;
    private const double LeastRecall = 0.5;

    private bool? _isClear;

    public enum Fault
    {
        Time,
        Swap,
        Roles,
        RuledOut,
    }

    private TextClause Clause => Match.Clause.Clause;

    private ClauseContext Context => Match.Clause.Context;

    private double Similarity => Kind == Fault.Roles ? By.SimilarityOfWords : By.Similarity;

    // "The vote was close" can be said of any vote, unless the passage is about this one.
    private bool IsAnchored =>
        By.Pairs.Exists(p => p.Own is { Name: not null, IsNeutral: false })
        || Match.Statement.Rows.Any(Context.EarlierFacts.Contains)
        || Match.Statement.NamedThings.Any(Context.Has);

    // One word is no ground for an error, unless it is a name or figure and only its date or its like differs.
    private bool HasEnoughWords =>
        Kind == Fault.Time
        || Core.Count(t => !t.IsNeutral) > 1
        || (
            Core.Exists(t => t is { Kind: TokenKind.Name or TokenKind.Number, IsNeutral: false, IsReference: false })
            && (By.Swap is var (own, other) ? own.Sort is not null && own.Sort == other.Sort && !HasStrayVerb : Core.Count > 1)
        );

    // "After her death the letter named an heir" tells when it was read, not when it was written.
    private bool IsOfWhenRead => Differs?.Time is { IsOrder: true } && !Clause.IsPassive && Clause.Subject.Any(t => t.Name?.Kind == "text");

    // People live in many places, so "Anna lived in Paris" is wrong only of some time.
    private bool IsOfUndatedMove =>
        By.Swap?.Own.Sort == "place"
        && Core.TrueForAll(t => t.IsPerson || t.IsNeutral || t.Means("live", "go", "return"))
        && !Match.IsDated
        && !Match.Statement.Rows.Any(Context.EarlierFacts.Contains);

    // "Anna's friends were jailed" is not about Anna.
    private bool IsOfTheirs =>
        By.Pairs.Exists(p =>
            p is { Own: { IsPerson: true, IsPossessive: false }, Other.IsPossessive: true }
            && Clause.Beside(p.Other, 1) is { } owned
            && By.Strays.Contains(owned)
            && Clause.Beside(owned, 1) is { IsFinite: true } verb
            && Core.Contains(verb)
        );

    // "Anna joined the union" has nothing of "Anna took over the union".
    private bool OnlyJoins =>
        Core.Exists(t => t.Name?.Kind == "organisation") && By.Pairs.Exists(p => p.Other.Lower == "joined" && p.Own.Key != p.Other.Key);

    private bool HasStrayVerb =>
        By.Strays.Exists(t => t is { IsFinite: true, IsNeutral: false } && !t.Means("hold", "become", "appoint", "lead", "live"));

    // The words of the wording that neither the clause has nor its other half.
    private List<SentenceToken> Lacking => field ??= By.Missing.FindAll(t => By.Wording.IsTrue || !By.Wording.IsAfterLink(t));

    public List<SentenceToken> Core => field ??= [.. By.Pairs.Select(p => p.Other).Where(t => t != Differs)];

    /// <summary>How many statements look more like the clause.</summary>
    private int Rank { get; init; }

    /// <summary>For each kind of fault, the likest wording that is worth judging.</summary>
    public static IEnumerable<SuspectedError> Of(StatementMatch match, int rank) =>
        match.Statement.IsDisputed || rank >= MostStatements
            ? []
            : All(match)
                .Where(s => s.IsWorthJudging())
                .DistinctBy(s => (s.Kind, s.By.IsFlipped, s.Kind == Fault.Time ? s.Differs : null))
                .Select(s => s with { Rank = rank });

    /// <summary>
    /// The clause is plainly about the fact: it has a telling word of the wording as it stands there, lacks nothing that says whom or
    /// what the wording means, and names no other occasion. If not, only a text with many errors has it called wrong.
    /// </summary>
    public bool IsClear => _isClear ??= FindClear();

    private bool FindClear() =>
        Similarity >= LeastToBeWrong && !HasSecondFault() && SharesTellingWords && !Lacking.Exists(IsNeeded) && !MayMeanAnotherEvent;

    private bool SharesTellingWords => By.Pairs.Exists(p => IsTelling(p.Own, p.Other)) && HasEnoughWords;

    private bool MayMeanAnotherEvent =>
        IsOfWhenRead || IsOfUndatedMove || IsOfTheirs || OnlyJoins || By.Strays.Exists(t => TurnsRound(t) || NamesAnotherOccasion(t));

    /// <summary>The clause is not plainly about this fact, and another bears out all the words that it shares.</summary>
    public bool IsExplainedBy(List<ClauseFinding> rivals) =>
        rivals.Exists(r => r.Bears && Core.Append(Differs).OfType<SentenceToken>().All(r.Covers)) && !IsClear;

    /// <summary>It needs no judge: the clause has the very words of the wording, and of no true one that fits.</summary>
    public bool IsPlain(List<ClauseFinding> rivals) =>
        RepeatsTheWording && NamesThePeopleAlike && !rivals.Exists(FitsAsWell) && Core.Count > 1 && HasPlainFault;

    private bool RepeatsTheWording => By.IsExact && !HasSecondFault() && (IsAnchored || By.Wording.Words[0].Name is not null);

    // The names keep their order unless the voice changes, no owner becomes a doer, and none is one of several or a vague "it".
    private bool NamesThePeopleAlike =>
        (TurnsOfOrder(By.Pairs.FindAll(p => p.Own.Name is not null)) == 0 || By.IsOfOtherVoice)
        && By.Pairs.TrueForAll(p => !p.Own.IsPerson || p.Own.IsPossessive == p.Other.IsPossessive)
        && !Core.Exists(t => t.IsOneOfSeveral || t is { IsReference: true, IsPerson: false });

    private bool HasPlainFault =>
        Kind switch
        {
            Fault.Time => Differs!.Time is { IsOrder: false, IsGuess: false } && Match.IsMisdated,
            Fault.Swap => SwapsLikeForLike,
            _ => !By.IsFlipped,
        };

    // A word that only one thing can fill is replaced by another of its sort, which the statement does not have.
    private bool SwapsLikeForLike =>
        By.Swap is ({ IsExclusive: true } own, { IsReference: false } other)
        && (own.Sort is not null || Core.Count > 3)
        && own.Sort == other.Sort
        && !Match.Statement.Shares.ContainsKey(other.Key);

    // A true fact that is as close, and has the very words that seem wrong.
    private bool FitsAsWell(ClauseFinding rival)
    {
        var isClose = rival.IsExact || rival.IsLookedUp || (Kind == Fault.Swap && rival.Similarity >= ClauseFinding.CloseSimilarity);
        return isClose && Core.Where(t => Differs is null || t.IsPerson).Append(Differs).OfType<SentenceToken>().All(rival.Covers);
    }

    private static IEnumerable<SuspectedError> All(StatementMatch match)
    {
        if (match.For is { } best && !match.IsDated)
        {
            foreach (
                var time in match.Times[Truth.Fails].Concat(match.Times[Truth.Unknown].Where(t => MissesClearly(t.Time!, match.Statement)))
            )
                yield return new(match, Fault.Time, best, time);
        }
        if (match.All.Where(a => a is { Agrees: true, OtherRoles: > 0 }).MaxBy(a => a.SimilarityOfWords) is { } turned)
            yield return new(match, Fault.Roles, turned, null);
        // The likest wording may lack the very word that makes it false.
        foreach (var against in match.All.Where(a => !a.Agrees).OrderByDescending(a => (a.IsExact, a.Similarity)))
            yield return new(match, Fault.RuledOut, against, null);
        foreach (var swapped in match.Swaps.OrderByDescending(a => a.Similarity * (a.Swap!.Value.Own.IsExclusive ? 1 : 0.75)))
            yield return new(match, Fault.Swap, swapped, swapped.Swap!.Value.Other);
    }

    private bool IsWorthJudging() =>
        Similarity >= LeastSimilarity
        && By.Recall >= LeastRecall
        && SharesWhatMatters()
        && !Match.IsHedged(By)
        && !IsOfUnsaidTime
        && !RestsOnBorrowedDate
        && !ListsWhatItEquates;

    // A date from a meeting or from another clause counts only against a clause that names the deed.
    private bool RestsOnBorrowedDate =>
        Differs?.Time is { IsMeeting: true } && Lacking.Exists(t => t is { IsVerb: true, IsNeutral: false });

    // "Anna ran the press and the police" has nothing of "the press was the police".
    private bool ListsWhatItEquates => Kind == Fault.RuledOut && IsWordingAnEquation && HasVerbOfAction;

    private bool IsWordingAnEquation =>
        By.Wording.Clause.Tokens.TrueForAll(t => !t.IsPerson && (!t.IsVerb || t.IsIn(WordClasses.Be)))
        && By.Pairs.Exists(p => p.Own == By.Wording.Words[0] && p.Own.Name is not null);

    private bool HasVerbOfAction =>
        Clause.Tokens.FindLastIndex(t => t.IsFinite) is > 0 and var verb
        && !Clause.Tokens[verb].IsIn(WordClasses.Be)
        && !Clause.Tokens[verb].Means("become", "hold");

    // "Was not Chair" and "had not yet left" are true of some time.
    private bool IsOfUnsaidTime =>
        Match.Clause.Denial is { Lower: not "never" }
        && !Clause.Times.Any()
        && (Clause.Tokens.Exists(t => t.Lower is "yet" or "longer") || (By.Wording.IsTrue && IsOfNamesOnly));

    private bool IsOfNamesOnly => Array.TrueForAll(By.Wording.Words, t => t.Name is not null);

    // People alone do not tell what a clause is about, nor does the second half of "Anna left while Bert was alive". A false wording
    // counts only with a word that makes it false.
    private bool SharesWhatMatters() =>
        Core.Exists(t => !t.IsPerson && !t.IsNeutral)
        && By.Pairs.Exists(p => !By.Wording.IsAfterLink(p.Own))
        && (!Lacking.Exists(Match.Statement.MakesFalse) || By.Pairs.Exists(p => Match.Statement.MakesFalse(p.Own)));

    private int TurnsOfOrder(List<(SentenceToken Own, SentenceToken Other)> pairs) =>
        pairs.Zip(pairs.Skip(1)).Count(p => Clause.Tokens.IndexOf(p.First.Other) > Clause.Tokens.IndexOf(p.Second.Other));

    // "Anna was in Paris" has nothing of "Anna led Paris".
    private bool IsTelling(SentenceToken own, SentenceToken other) =>
        other != Differs
        && own is { IsPerson: false, IsNeutral: false }
        && By.FitOf(own) == 1
        && (own.Sort != "place" || own.Preposition == other.Preposition);

    // The passage can supply a name, but not one for which the clause has another, no word like "against", and none whose opposite
    // the clause has.
    private bool IsNeeded(SentenceToken lacking) =>
        lacking.Kind == TokenKind.Small || HasOtherWordFor(lacking) || IsNameThatPassageCannotSupply(lacking);

    private bool HasOtherWordFor(SentenceToken lacking) =>
        By.Strays.Exists(t => Thesaurus.AreOpposite(t.Keys, lacking.Keys))
        || (lacking.Sort is { } sort && By.Strays.Exists(t => t.Sort == sort && !t.IsOneOfSeveral));

    private bool IsNameThatPassageCannotSupply(SentenceToken lacking) =>
        lacking is { Name: not null, IsNeutral: false }
        && (!Context.Has(lacking.Key) || (lacking.Role == GrammaticalRole.Doer && HasOwnSubject));

    // "The miners gave in" has nothing of "Anna gave in".
    private bool HasOwnSubject =>
        !Clause.IsPassive
        && Clause.Tokens.Find(t => t.IsFinite) is { } verb
        && Clause.Beside(verb, -1) is { IsNeutral: false, Time: null } subject
        && By.Strays.Contains(subject)
        && !Match.Statement.Shares.ContainsKey(subject.Key);

    // "Anna opposed ending the plan" is the opposite of "Anna opposed the plan".
    private bool TurnsRound(SentenceToken stray) =>
        stray.Means("end", "oppose")
        && Clause.Beside(stray, -1) is { IsVerb: true } verb
        && Core.Contains(verb)
        && Core.Contains(Clause.Beside(stray, 1)!);

    // "The coffin of Bert", "deported from Norway".
    private bool NamesAnotherOccasion(SentenceToken stray) =>
        stray is { Name: not null, Preposition: "from" } or { Name: not null, IsNeutral: false, Preposition: "of" }
        && !Match.Statement.Shares.ContainsKey(stray.Key)
        && Core.Contains(Clause.Beside(stray, -1)!);

    // Two faults at once mean that the clause is about another fact.
    private bool HasSecondFault() =>
        By.HasOtherName || (Match.IsMisdated && Kind is Fault.Swap or Fault.Roles) || (By.OtherRoles > 0 && Kind != Fault.Roles);

    private static bool MissesClearly(TimePhrase time, RecordStatement statement) =>
        statement.When is { } days
        && !statement.Mentions(time)
        && !time.Days!.Window.Meets(TimeComparer.Widened(days, TimeComparer.SlackOf(time)));
}
