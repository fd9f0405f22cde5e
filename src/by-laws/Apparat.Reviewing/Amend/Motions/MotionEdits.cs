namespace Apparat.Reviewing;

/// <summary>Changes to the words of a document. They give both the motion and the clauses as amended, so that the two cannot differ.</summary>
internal sealed class MotionEdits(AmendableDocument text)
{
    private const int WordsOfAnchor = 6;
    private const int LongestShownWhole = 900;

    private readonly List<Strike> _strikes = [];
    private Addition? _addition;

    /// <summary>The sentences that change, or that get new words beside them.</summary>
    public IEnumerable<CitedSentence> Touched => InOrder().Select(s => s.Sentence).Concat(_addition is null ? [] : [_addition.Beside]);

    /// <summary>Those of them whose own clause changes.</summary>
    public IEnumerable<CitedSentence> Reworded => InOrder().Select(s => s.Sentence).Concat(_addition is (var end, _, null) ? [end] : []);

    /// <summary>The name of the rules that change.</summary>
    public string Instrument => text.PlaceOf(Touched.First()).Instrument.Name;

    /// <summary>Strikes out a part of a sentence, and inserts other words unless they are empty.</summary>
    public void Replace(CitedSentence sentence, int start, int length, string words)
    {
        if (!_strikes.Exists(s => s.Sentence == sentence && s.Start == start))
            _strikes.Add(new(sentence, start, length, start == 0 && char.IsUpper(sentence.Text[0]) ? Writing.Capital(words) : words));
    }

    public void Replace(CitedSentence sentence, string words) => Replace(sentence, 0, sentence.Text.Length, words);

    /// <summary>Adds sentences at the end of the clause that a sentence stands in, unless they would part it from its numbered items.</summary>
    public void Append(CitedSentence beside, string words)
    {
        var clause = text.ClauseOf(beside);
        var next = text.CitedWith(clause[^1]).SkipWhile(s => s != clause[^1]).ElementAtOrDefault(1);
        var hasItems =
            clause[^1].Text.EndsWith(':') || (next is not null && text.PlaceOf(next).Citation != text.PlaceOf(clause[^1]).Citation);
        // An item that ends in "or" is in the middle of its sentence.
        var newClause =
            clause[^1].Text.Split(' ')[^1] is "or" or "and" ? text.PlaceOf(beside).NewClause
            : hasItems ? $"a new paragraph at the end of {text.Cite(clause[0])}"
            : null;
        _addition = new(beside, words, newClause);
    }

    /// <summary>Adds a clause after those that stand beside a sentence.</summary>
    public void AddClause(CitedSentence beside, string words) => _addition = new(beside, words, text.PlaceOf(beside).NewClause);

    /// <summary>Adds a clause at the end of the rules that a sentence is part of.</summary>
    public void AddLast(CitedSentence within, string words) => _addition = new(within, words, text.PlaceOf(within).Instrument.NewClause);

    public string Motion()
    {
        var parts = InOrder().Select(s => (Place: text.Cite(s.Sentence), Deed: Say(s))).ToList();
        if (_addition is var (beside, words, newClause))
        {
            var clause = text.ClauseOf(beside);
            parts.Add(newClause is null ? (text.Cite(clause[0]), Say(clause, words)) : ("", $"adding {newClause}: “{words}”"));
        }
        var places = parts
            .GroupBy(p => p.Place, p => $"by {p.Deed}")
            .Select(same => $"{(same.Key.Length > 0 ? $"in {same.Key} " : "")}{string.Join(", and ", same)}");
        var motion = $"That the {Instrument} be amended {string.Join("; and ", places)}";
        return motion.EndsWith(".”", StringComparison.Ordinal) ? motion : $"{motion}.";
    }

    public ImmutableArray<AmendedClause> Clauses() =>
        [
            .. Reworded.Select(text.ClauseOf).DistinctBy(clause => clause[0].Id).Select(Amended),
            .. _addition is (_, var words, not null)
                ? [new AmendedClause("New clause", [new(words, WordChangeKind.Inserted)])]
                : Array.Empty<AmendedClause>(),
        ];

    private IEnumerable<Strike> InOrder() => _strikes.OrderBy(s => text.Sentences.IndexOf(s.Sentence)).ThenBy(s => s.Start);

    private string Say(Strike strike)
    {
        var old = strike.Sentence.Text.Substring(strike.Start, strike.Length);
        var isWhole = old == strike.Sentence.Text;
        var isUnique =
            isWhole || text.CitedWith(strike.Sentence).Union(text.Around(strike.Sentence)).Sum(s => s.Text.AsSpan().Count(old)) == 1;
        var where = isUnique ? "" : $" in the sentence that begins “{QuantityWording.Opening(strike.Sentence.Text)}”";
        return $"striking out {(isWhole ? "the sentence " : "")}“{old.Trim()}”{where}{(strike.Words.Length > 0 ? $" and inserting “{strike.Words}”" : "")}";
    }

    private string Say(List<CitedSentence> clause, string words)
    {
        var paragraph = HasList(clause) || !IsClosed(clause[^1].Text) ? ", as a new paragraph" : "";
        var rest = text.CitedWith(clause[0]);
        if (rest[^1] == clause[^1])
            return $"adding at the end{paragraph}: “{words}”";
        var ending = string.Join(' ', clause[^1].Text.Split(' ').TakeLast(WordsOfAnchor));
        var anchor = rest.Sum(s => s.Text.AsSpan().Count(ending)) == 1 ? ending : clause[^1].Text;
        return $"inserting after the words “{anchor}”{paragraph}: “{words}”";
    }

    // New words cannot follow on from a sentence without a full stop.
    private static bool IsClosed(string sentence) => sentence.TrimEnd('”', '"', ')').EndsWith('.');

    private bool HasList(List<CitedSentence> clause) => clause.Exists(s => text.PlaceOf(s).Label.Length > 0);

    // Of a long clause, only the first sentence and those that change are shown.
    private AmendedClause Amended(List<CitedSentence> clause)
    {
        var added = _addition is (var beside, var more, null) && clause.Contains(beside) ? more : null;
        var isLong = clause.Sum(s => s.Text.Length) > LongestShownWhole;
        var words = new List<AmendedWords>();
        foreach (var sentence in clause)
        {
            var isShown =
                !isLong
                || sentence == clause[0]
                || _strikes.Exists(s => s.Sentence == sentence)
                || (added is not null && sentence == clause[^1]);
            if (isShown)
                words.AddRange(Marked(sentence));
            else if (words[^1].Text != " …")
                words.Add(new(" …", WordChangeKind.Kept));
        }
        if (added is not null)
            words.Add(new($"{(IsClosed(clause[^1].Text) ? " " : " ¶ ")}{added}", WordChangeKind.Inserted));
        return new(Writing.Capital(text.Cite(clause[0])), [.. words.Where(w => w.Text.Length > 0)]);
    }

    private IEnumerable<AmendedWords> Marked(CitedSentence sentence)
    {
        var strikes = InOrder().Where(s => s.Sentence == sentence).ToList();
        var isGone = strikes is [{ Words: "" } only] && only.Length == sentence.Text.Length;
        yield return new(
            text.PlaceOf(sentence).Label is [_, ..] label ? $" {label} " : " ",
            isGone ? WordChangeKind.Struck : WordChangeKind.Kept
        );
        var at = 0;
        foreach (var strike in strikes)
        {
            yield return new(sentence.Text[at..strike.Start], WordChangeKind.Kept);
            yield return new(sentence.Text.Substring(strike.Start, strike.Length), WordChangeKind.Struck);
            yield return new(strike.Words, WordChangeKind.Inserted);
            at = strike.Start + strike.Length;
        }
        yield return new(sentence.Text[at..], WordChangeKind.Kept);
    }

    private sealed record Strike(CitedSentence Sentence, int Start, int Length, string Words);

    /// <summary>New words. They join the clause of a sentence, unless they make a new clause, which is then described.</summary>
    private sealed record Addition(CitedSentence Beside, string Words, string? NewClause);
}
