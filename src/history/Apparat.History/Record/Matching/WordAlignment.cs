namespace Apparat.History;

/// <summary>Which words of a clause stand for which words of a true wording, and how alike that makes the two. Any number stands for any other.</summary>
internal sealed class WordAlignment
{
    private const double OfOtherWording = 0.7;
    private const double OfNameInSentence = 0.6;
    private const double OfUnsaidAgent = 0.3;
    private const double OfNumber = 1.5;
    private const double NearlySame = 0.8;

    private static readonly HashSet<string> Periods = WordScanner.Set("years months weeks days");

    private readonly ComparedClause _clause;
    private readonly StatementWording _wording;
    private readonly Dictionary<SentenceToken, double> _fits = [];

    public WordAlignment(ComparedClause clause, RecordStatement statement, StatementWording wording)
    {
        (_clause, Statement, _wording) = (clause, statement, wording);
        (Missing, Strays) = ([.. wording.Words], [.. clause.Words]);
        Pair((own, said) => own.Key == said.Key && own.Role == said.Role ? 1 : 0);
        Pair((own, said) => own.Key == said.Key ? 1 : 0);
        Pair(clause.Likeness);
        Pair((own, said) => (own.Kind, said.Kind) is (TokenKind.Number, TokenKind.Number) ? 1 : 0);
        Recall = Share(wording.Words, own => Weight(own) * (IsUnsaidAgent(own) ? OfUnsaidAgent : 1), PartFound);
        Precision = Share(clause.Words, Weight, PartExplained);
    }

    public RecordStatement Statement { get; }

    public List<(SentenceToken Own, SentenceToken Said)> Pairs { get; } = [];

    /// <summary>The words of the wording that the clause lacks.</summary>
    public List<SentenceToken> Missing { get; }

    /// <summary>The words of the clause that the wording lacks.</summary>
    public List<SentenceToken> Strays { get; }

    /// <summary>How much of the wording the clause has, from 0 to 1.</summary>
    public double Recall { get; }

    /// <summary>How much of the clause this or another wording of the statement has, from 0 to 1.</summary>
    public double Precision { get; }

    public double Similarity => Recall * Math.Sqrt(Recall) * (0.4 + (0.6 * Precision));

    /// <summary>The clause has all of a wording that only names something, such as "the war scare".</summary>
    public bool IsOfWholePhrase =>
        Missing is [] && Pairs.TrueForAll(p => p.Own.Key == p.Said.Key && !p.Said.IsVerb && (!p.Said.IsPerson || p.Said.IsPossessive));

    /// <summary>People and places alone do not tell what a clause is about.</summary>
    public bool SharesDeed => Pairs.Exists(p => p.Own is { IsPerson: false, IsNeutral: false, Sort: not ("number" or "place") });

    /// <summary>The clause says nothing that would make it the same words about another event.</summary>
    public bool IsOfSameEvent =>
        _clause.IsDenied == _wording.IsDenial
        && Pairs.TrueForAll(p => HasSameRole(p.Own, p.Said))
        && Pairs.Count(p => p.Said.IsOneOfSeveral) != 1
        && !Missing.Exists(IsNeeded)
        && !Strays.Exists(TurnsAway);

    /// <summary>Whether it has every word of the clause that another has, and no less exactly.</summary>
    public bool HasAllWordsOf(WordAlignment other) =>
        other.Pairs.TrueForAll(theirs => Pairs.Exists(ours => ours.Said == theirs.Said && _fits[ours.Own] >= other._fits[theirs.Own]));

    /// <summary>Whether two paired numbers stand in the same place, as in "559 votes" and "600 votes".</summary>
    public bool CountsTheSame(SentenceToken own, SentenceToken said)
    {
        var (wording, clause) = (_wording.Clause, _clause.Clause);
        if (
            clause.Beside(said, 1) is { Kind: TokenKind.Word, IsVerb: false, Preposition: null } unit
            && (IsForeign(unit) || (unit.IsIn(Periods) && Strays.Contains(unit)))
        )
            return false;
        return Similarity >= NearlySame
            || Pairs.Contains((wording.Beside(own, 1)!, clause.Beside(said, 1)!))
            || Pairs.Contains((wording.Beside(own, -1)!, clause.Beside(said, -1)!));
    }

    private void Pair(Func<SentenceToken, SentenceToken, double> likeness)
    {
        foreach (var own in Missing.ToArray())
        {
            if (Strays.MaxBy(said => likeness(own, said)) is not { } likest || likeness(own, likest) is not (> 0 and var fit))
                continue;
            Pairs.Add((own, likest));
            _fits[own] = fit;
            Missing.Remove(own);
            Strays.Remove(likest);
        }
    }

    private static double Share(SentenceToken[] words, Func<SentenceToken, double> weight, Func<SentenceToken, double> part) =>
        words is [] ? 0 : words.Sum(word => weight(word) * part(word)) / words.Sum(weight);

    private double Weight(SentenceToken word) => word.Kind == TokenKind.Number ? OfNumber : _clause.Index.Weight(word);

    private double PartFound(SentenceToken own) => _fits.GetValueOrDefault(own, _clause.IsNameInSentence(own) ? OfNameInSentence : 0);

    private double PartExplained(SentenceToken said) =>
        !Strays.Contains(said) ? 1
        : Statement.Has(said) ? OfOtherWording
        : 0;

    private bool IsUnsaidAgent(SentenceToken own) =>
        own.Role == GrammaticalRole.Doer && !_fits.ContainsKey(own) && _clause.Clause.IsPassive && _clause.Clause.With(own.Role) is [];

    // "Anna dismissed Bert" is not "Bert dismissed Anna", a union is not its chair, and "Anna's son died" is not "Anna died".
    private bool HasSameRole(SentenceToken own, SentenceToken said) =>
        (own.Role, said.Role) is not ((GrammaticalRole.Doer, GrammaticalRole.Object) or (GrammaticalRole.Object, GrammaticalRole.Doer))
        && !(own.Name is { IsOffice: true } && said.Name is { IsOffice: false })
        && !(said is { IsPossessive: true, IsReference: false } && !own.IsPossessive && !OwnsDeed(said));

    // "Anna's death" is "Anna died".
    private bool OwnsDeed(SentenceToken owner) => Pairs.Exists(p => p.Own.IsVerb && p.Said == _clause.Clause.Beside(owner, 1));

    private bool IsNeeded(SentenceToken own) =>
        own is { Name: not null, IsNeutral: false } and not { Sort: "place", Preposition: "in" or "at" or "on" }
        && !IsUnsaidAgent(own)
        && !IsInListWithShared(own, Pairs.Select(p => p.Own))
        && (!_clause.IsNameInSentence(own) || Strays.Exists(said => said.Sort == own.Sort));

    private static bool IsInListWithShared(SentenceToken person, IEnumerable<SentenceToken> shared) =>
        person.IsPerson && shared.Any(other => other.IsPerson && (other.Role, other.Opener) == (person.Role, person.Opener));

    private bool IsForeign(SentenceToken said) => !said.IsNeutral && Strays.Contains(said) && !Statement.Has(said);

    // "Nearly fell", "escaped arrest", "her second arrest", "Bert's arrest" for Anna's, and "opposed" for "backed".
    private bool TurnsAway(SentenceToken said)
    {
        if (Missing.Exists(own => Thesaurus.AreOpposite(own.Keys, said.Keys)))
            return true;
        if (
            said.IsPossessive
            && Pairs.Exists(p => p.Said == _clause.Clause.Beside(said, 1) && p.Own.Lower.Contains("'s ", StringComparison.Ordinal))
        )
            return true;
        if (!IsForeign(said))
            return false;
        if (said.IsHedge || said.Means("ordinal") || said.Lower is "first" or "last")
            return true;
        if (said.Name is not null || said.IsUnknownName)
            return IsOtherName(said);
        return said.IsVerb ? !said.Means("happen") && IsBeforeDeed(said) : IsOtherObject(said);
    }

    // "Anna escaped arrest" has nothing of "Anna escaped".
    private bool IsOtherObject(SentenceToken said) =>
        said is { Kind: TokenKind.Word, Preposition: null, Lower: not [.., 'l', 'y'] }
        && _clause.Words.LastOrDefault(word => !Strays.Contains(word)) is { IsVerb: true } verb
        && _clause.Clause.Beside(verb, 1) == said;

    private bool IsOtherName(SentenceToken said) =>
        said.Sort == "place"
        || (said.Role is GrammaticalRole.Doer or GrammaticalRole.Object && !Pairs.Exists(p => p.Said.IsPerson))
        || (said.Preposition is "of" or "from" or "to" && Pairs.Exists(p => p.Said == _clause.Clause.Beside(said, -1)));

    // A verb before the shared deed governs it, and the date is then that verb's.
    private bool IsBeforeDeed(SentenceToken verb)
    {
        var earlier = _clause.Clause.Tokens.TakeWhile(t => t != verb).ToList();
        return !Pairs.Exists(p => p.Said.IsVerb && earlier.Contains(p.Said));
    }
}
