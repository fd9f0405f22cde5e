namespace Apparat.Studies;

/// <summary>Which words of a clause stand for which words of a wording, and how alike that makes the two.</summary>
internal sealed class WordAlignment
{
    private const double OfOtherWording = 0.7;
    private const double OfFlip = 0.85;
    private const double OfOtherRole = 0.4;
    private const double OfOtherName = 0.6;
    private const double OfUnsaidAgent = 0.3;
    private const double OfFalseWord = 1.5;
    private const double UsualShare = 0.2;
    private const double HalfEvidence = 1.5;

    private readonly ClauseWords _clause;
    private readonly RecordStatement _statement;
    private readonly SentenceToken[] _words;

    // For each word of the wording, the place of the clause's word for it or -1, and how alike they are.
    private readonly int[] _places;
    private readonly double[] _fits;

    // For each word of the clause, whether it stands for one of the wording.
    private readonly bool[] _isTaken;

    // The clause has each word of the wording as it stands there.
    private bool _isWhole = true;

    public WordAlignment(ClauseWords clause, RecordStatement statement, StatementWording wording, (int Own, int Other)? swap = null)
    {
        (_clause, _statement, Wording, _words) = (clause, statement, wording, wording.Words);
        (_places, _fits, _isTaken) = (new int[_words.Length], new double[_words.Length], new bool[clause.Words.Length]);
        for (var at = 0; at < _places.Length; at++)
            _places[at] = -1;
        if (swap is var (own, other))
        {
            Join(own, other, 1);
            Swap = (_words[own], clause.Words[other]);
        }
        IsOfOtherVoice = wording.Clause.IsPassive != clause.Clause.IsPassive;
        Pair(least: 1);
        Pair(least: double.Epsilon);
        if (Swap?.Own.Kind == TokenKind.Number)
            PairNumbers();
        Measure();
    }

    public StatementWording Wording { get; }

    /// <summary>A word of the wording, and the different one that the clause has in its place.</summary>
    public (SentenceToken Own, SentenceToken Other)? Swap { get; }

    /// <summary>The weight of the words that the two share.</summary>
    public double Shared { get; private set; }

    /// <summary>How much of the wording the clause has.</summary>
    public double Recall { get; private set; }

    /// <summary>The part of <see cref="Recall"/> that comes from the words around the clause.</summary>
    public double Supplied { get; private set; }

    /// <summary>How much of the clause this or another wording of the statement has.</summary>
    public double Precision { get; private set; }

    /// <summary>People who act in one and are acted on in the other.</summary>
    public int OtherRoles { get; private set; }

    /// <summary>The clause lacks a name of the wording, and has another of its sort that no true wording has.</summary>
    public bool HasOtherName { get; private set; }

    /// <summary>One is passive, and the other is not.</summary>
    public bool IsOfOtherVoice { get; }

    /// <summary>One has a denial, and the other has none.</summary>
    public bool IsFlipped { get; private set; }

    /// <summary>Whether the clause is true, if it means what the wording does.</summary>
    public bool Agrees => Wording.IsTrue != IsFlipped;

    /// <summary>From 0 to 1, without regard to who acts.</summary>
    public double SimilarityOfWords =>
        Recall * Math.Sqrt(Recall) * (0.4 + (0.6 * Precision)) * Shared / (Shared + HalfEvidence) * (IsFlipped ? OfFlip : 1);

    public double Similarity => SimilarityOfWords * (OtherRoles > 0 ? OfOtherRole : 1) * (HasOtherName ? OfOtherName : 1);

    /// <summary>The two have the very same words, apart from one that is swapped and from more people in a list.</summary>
    public bool IsExact =>
        _isWhole && OtherRoles == 0 && Strays.TrueForAll(t => t.Name?.Kind == NamedEntity.Background || IsListedWithShared(t));

    public List<(SentenceToken Own, SentenceToken Other)> Pairs => field ??= ListPairs();

    /// <summary>How like a word of the wording the clause's word for it is, from 0 to 1.</summary>
    public double FitOf(SentenceToken own) => _fits[Array.IndexOf(_words, own)];

    /// <summary>The words of the wording that the clause lacks.</summary>
    public List<SentenceToken> Missing => field ??= ListMissing();

    /// <summary>The words of the clause that the wording lacks.</summary>
    public List<SentenceToken> Strays => field ??= ListStrays();

    /// <summary>The same, on the guess that the clause has another word in place of one name, number or bracketed word.</summary>
    public WordAlignment? WithSwap()
    {
        var (best, bestFit) = (default((int, int)?), 0.0);
        for (var own = 0; own < _places.Length; own++)
        {
            if (_places[own] >= 0 || !MayBeSwapped(own))
                continue;
            for (var other = 0; other < _clause.Words.Length; other++)
            {
                if (!_isTaken[other] && SwapFit(own, other) is var fit && fit > bestFit)
                    (best, bestFit) = ((own, other), fit);
            }
        }
        return best is null ? null : new(_clause, _statement, Wording, best);
    }

    /// <summary>How many of the two neighbours of the swapped word are the same in both.</summary>
    public int SwapNeighbours() =>
        Swap is var (own, other) ? Neighbours(Array.IndexOf(_words, own), Array.IndexOf(_clause.Words, other)) : 0;

    private int Neighbours(int own, int other) =>
        (own > 0 && other > 0 && _places[own - 1] == other - 1 ? 1 : 0)
        + (own + 1 < _places.Length && _places[own + 1] == other + 1 ? 1 : 0);

    // Without brackets, what is said of one person may be true of another too.
    private bool MayBeSwapped(int own)
    {
        foreach (var likeness in _clause.SimilarityTo(Wording.Terms[own]))
        {
            if (likeness == 1)
                return false;
        }
        return !_words[own].IsPerson || _statement.ExclusiveShares.ContainsKey(_words[own].Key);
    }

    private double SwapFit(int own, int other)
    {
        var (ours, theirs) = (_words[own], _clause.Words[other]);
        if (theirs.IsNeutral || theirs.IsOneOfSeveral || theirs.Kind == TokenKind.Small)
            return 0;
        var isOfSort = (_clause.Sorts[other] is { } sort && sort == ours.Sort) || Thesaurus.AreOpposite(ours.Keys, theirs.Keys);
        var isInPlace =
            !ours.IsPerson
            && (theirs.Name is null) == (ours.Name is null)
            && (Neighbours(own, other) > 0 || ours.Preposition == theirs.Preposition);
        var mayFill = ours.IsExclusive && theirs is { IsPerson: false, IsVerb: false, Kind: not TokenKind.Number };
        var kind =
            isOfSort ? 3
            : mayFill && (theirs.IsUnknownName || isInPlace) ? 1
            : 0;
        return kind == 0 ? 0 : kind + (ours.IsExclusive ? 2 : 0) + (ours.Role == theirs.Role ? 1 : 0) + (Neighbours(own, other) / 2.0);
    }

    private void Pair(double least)
    {
        for (var own = 0; own < _places.Length; own++)
        {
            if (_places[own] >= 0)
                continue;
            var (word, best) = (_words[own], -1);
            var likeness = _clause.SimilarityTo(Wording.Terms[own]);
            for (var other = 0; other < likeness.Length; other++)
            {
                if (likeness[other] < least || _isTaken[other])
                    continue;
                if (best < 0 || likeness[other] > likeness[best] || (word.IsPerson && _clause.Words[other].Role == word.Role))
                    best = other;
            }
            if (best >= 0)
                Join(own, best, likeness[best]);
        }
    }

    private bool IsListedWithShared(SentenceToken stray) =>
        stray.IsPerson && Pairs.Exists(p => p.Other.IsPerson && (p.Other.Role, p.Other.Opener) == (stray.Role, stray.Opener));

    // If one figure of "400 to 200" is wrong, the other stands for its fellow too.
    private void PairNumbers()
    {
        for (var own = 0; own < _places.Length; own++)
        {
            for (var other = 0; _places[own] < 0 && other < _clause.Words.Length; other++)
            {
                if ((_words[own].Kind, _clause.Words[other].Kind) is (TokenKind.Number, TokenKind.Number) && !_isTaken[other])
                    Join(own, other, 1);
            }
        }
    }

    private void Join(int own, int other, double fit) => (_places[own], _fits[own], _isTaken[other]) = (other, fit, true);

    private List<(SentenceToken, SentenceToken)> ListPairs()
    {
        var pairs = new List<(SentenceToken, SentenceToken)>(_words.Length);
        for (var own = 0; own < _words.Length; own++)
        {
            if (_places[own] >= 0)
                pairs.Add((_words[own], _clause.Words[_places[own]]));
        }
        return pairs;
    }

    private List<SentenceToken> ListMissing() => [.. _words.Where((_, own) => _places[own] < 0)];

    private List<SentenceToken> ListStrays() => [.. _clause.Words.Where((_, other) => !_isTaken[other])];

    private bool IsOtherName(SentenceToken stray, string sort) =>
        !stray.IsOneOfSeveral
        && (Missing.Exists(own => own.Sort == sort) || (stray.Role == GrammaticalRole.Doer && Array.Exists(_words, own => own.IsPerson)))
        && !IsListedWithShared(stray)
        && !(Wording.IsTrue && _statement.Shares.GetValueOrDefault(stray.Key) >= UsualShare);

    // "A replaced B" for "B replaced A", where neither is a person.
    private bool AreThingsReversed() =>
        _words is [{ Name.Person: null } first, { IsFinite: true }, { Name.Person: null } last]
        && first.Sort == last.Sort
        && _places[2] >= 0
        && _places[0] > _places[2] != IsOfOtherVoice;

    // "To Paris" is not "from Paris", nor "with Anna" "against Anna", nor "Anna was older" "older than Anna".
    private static string? DirectionOf(SentenceToken name) =>
        name.Preposition is "against" or "than" || (name.Preposition == "from" && name.Sort == "place") ? name.Preposition : null;

    // The second half of "Anna left after Bert died" stands in another clause.
    private double Supply(SentenceToken missing) =>
        !Wording.IsTrue && Wording.IsAfterLink(missing) ? 1
        : missing.IsVerb || (missing.Role == GrammaticalRole.Doer && _clause.HasDoer) ? 0
        : _clause.Context.Supplies(missing);

    private void Measure()
    {
        double whole = 0,
            found = 0,
            said = 0,
            explained = 0,
            supplied = 0;
        var last = -1;
        for (var own = 0; own < _places.Length; own++)
        {
            var word = _words[own];
            var isUnsaidAgent = _places[own] < 0 && word.Role == GrammaticalRole.Doer && _clause.Clause.IsPassive && !_clause.HasDoer;
            var weight =
                Wording.Terms[own].Weight
                * (
                    isUnsaidAgent ? OfUnsaidAgent
                    : !Wording.IsTrue && _statement.MakesFalse(word) ? OfFalseWord
                    : 1
                );
            whole += weight;
            _isWhole &= _fits[own] == 1;
            if (_places[own] < 0)
            {
                supplied += weight * Supply(word);
                continue;
            }
            var other = _clause.Words[_places[own]];
            found += weight * _fits[own];
            Shared += word == Swap?.Own ? 0 : weight * _fits[own];
            last = Math.Max(last, _places[own]);
            if (
                (word.Role, other.Role) is (GrammaticalRole.Doer, GrammaticalRole.Object) or (GrammaticalRole.Object, GrammaticalRole.Doer)
                || (word.Name is not null && DirectionOf(word) != DirectionOf(other))
            )
                OtherRoles++;
        }
        for (var other = 0; other < _clause.Words.Length; other++)
        {
            said += _clause.Weights[other];
            var part =
                _isTaken[other] ? 1
                : _statement.Shares.ContainsKey(_clause.Words[other].Key) ? OfOtherWording
                : 0;
            explained += _clause.Weights[other] * part;
        }
        (Recall, Precision) = last < 0 ? (0, 0) : ((found + supplied) / whole, explained / said);
        Supplied = supplied / whole;
        for (var other = 0; Recall > 0 && !HasOtherName && other < _isTaken.Length; other++)
            HasOtherName = !_isTaken[other] && _clause.Sorts[other] is { } sort && IsOtherName(_clause.Words[other], sort);
        OtherRoles += AreThingsReversed() ? 1 : 0;
        // A denial after all the shared words is about something else.
        var isDenied =
            last >= 0
            && _clause.Denial is { } denial
            && (Wording.IsDenial || _clause.Clause.Tokens.IndexOf(denial) < _clause.Clause.Tokens.IndexOf(_clause.Words[last]));
        IsFlipped = isDenied != Wording.IsDenial;
    }
}
