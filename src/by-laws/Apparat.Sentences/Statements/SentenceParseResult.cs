namespace Apparat.Sentences;

/// <summary>What the frames make of one sentence, and which of its words they account for.</summary>
/// <param name="text">The sentence itself.</param>
/// <param name="words">Its tokens, after those of its lead-in.</param>
internal sealed class SentenceParseResult(string text, Token[] words)
{
    private static readonly HashSet<string> Weighty = WordScanner.Set(
        "<number> <share> <length> <body> <unclear> majority unanimous special quorum "
            + "veto notice appointed elected coopted nominated ratified approved confirmed found"
    );

    private static readonly HashSet<string> Idle = WordScanner.Set(
        "organisation membership office time same vote motion resolution new bylaw altered amended repealed replaced adopted adopt repeal"
    );

    private readonly HashSet<Token> _used = [];
    private readonly HashSet<ParsedStatement> _read = [];
    private readonly List<(DraftRule Rule, ParsedStatement From)> _stated = [];

    public List<ParsedStatement> Statements { get; } = [];
    public List<DraftRule> Offered { get; } = [];
    public List<KnownBody> Described { get; } = [];
    public int ReadCount => _read.Count;

    public bool IsRead => ReadCount > 0;

    /// <summary>The rules stated, each with the first condition of its statement that no frame has read.</summary>
    public IEnumerable<DraftRule> Rules =>
        _stated.Select(s =>
            s.Rule with
            {
                Proviso = s.Rule.Proviso ?? s.From.Conditions.Where(IsUnread).Select(Proviso).FirstOrDefault(p => p is not null),
            }
        );

    /// <summary>Whether any of these words is the sentence's own. What a lead-in says alone is not said again by each item.</summary>
    public bool HasOwn(IEnumerable<Token> tokens) => tokens.Any(t => ReferenceEquals(t.Source, text));

    public bool HasRead(ParsedStatement statement) => _stated.Exists(s => s.From == statement);

    public bool HasUsed(ParsedStatement statement) => _read.Contains(statement) || statement.Predicate.Any(_used.Contains);

    public void State(DraftRule rule, ParsedStatement from, IEnumerable<Token> used)
    {
        _stated.Add((rule, from));
        Use(from, used);
    }

    public void Describe(KnownBody body, ParsedStatement from, IEnumerable<Token> used)
    {
        Described.Add(body);
        Use(from, used.Concat(from.Predicate.Take(2)).Concat(from.Words.Where(t => t.Bodies.Contains(body))));
    }

    public void Offer(DraftRule rule) => Offered.Add(rule);

    /// <summary>The runs of unused words that could change the meaning, or all of them.</summary>
    public ImmutableArray<string> LeftOut(bool everyWord)
    {
        var unread = Statements.SelectMany(s => s.Conditions).Where(IsUnread).SelectMany(c => c).ToHashSet();
        var elsewhere = Statements.Where(s => !HasUsed(s)).SelectMany(s => s.Main).Except(_read.SelectMany(s => s.Main)).ToHashSet();
        // Any words after "may remove a director" can narrow the power, and findings rest on these powers most.
        var grave = _stated
            .Where(s => s.Rule.Form.IsGrave)
            .SelectMany(s => s.From.Core.SkipWhile(t => !_used.Contains(t) || s.From.Front.Contains(t)))
            .ToHashSet();
        var runs = new List<List<Token>> { new() };
        foreach (var word in words)
        {
            if (word.Symbol == ";" || (_used.Contains(word) && !unread.Contains(word) && !IsInside(runs[^1], word)))
                runs.Add([]);
            else
                runs[^1].Add(word);
        }
        // Removal by "the other directors" is read as removal by the Board.
        var others = _stated
            .Where(s => s.Rule.Actor == s.Rule.Target && s.Rule.Form.Takes.HasFlag(ConditionKinds.Cause))
            .Select(s => s.From.How.Voters)
            .OfType<Token>()
            .Where(t => t.Has("other", "remaining"));
        return
        [
            .. others.Take(1).Select(t => ScenarioPhraseWriter.Quote([t])),
            .. runs.Where(run =>
                    run.Exists(Matters)
                    && run.ToArray().Trimmed()
                        is not (
                            [{ Symbol: "but" or "who" }]
                            or [{ Symbol: "<open>" }, { Symbol: Token.Body or Token.Number or Token.Length }, { Symbol: "<close>" }]
                        )
                )
                .Select(run => ScenarioPhraseWriter.Shortened(Around(run, Matters)))
                .Distinct(),
        ];

        bool Matters(Token word) => unread.Contains(word) || (!_used.Contains(word) && MayChangeMeaning(word));

        bool MayChangeMeaning(Token word)
        {
            if (WordLists.Limiting.Contains(word.Symbol) || (Weighty.Contains(word.Symbol) && !elsewhere.Contains(word)))
                return true;
            return (everyWord || grave.Contains(word)) && !WordLists.SmallWords.Contains(word.Symbol) && !Idle.Contains(word.Symbol);
        }
    }

    /// <summary>What any reading that is offered would leave out.</summary>
    public ImmutableArray<string> Conditions() =>
        [.. Statements.SelectMany(s => s.Conditions).Select(ScenarioPhraseWriter.Shortened).Distinct()];

    // From the comma before the first word that matters to the comma after the last.
    private static Token[] Around(List<Token> run, Predicate<Token> matters)
    {
        var start = run.FindLastIndex(run.FindIndex(matters), t => t.Symbol is "," or ":") + 1;
        var opener = run.Find(matters)!.Symbol;
        if (opener is "if" or "unless" or "except" or "provided" or "but" or "until" or "subject")
            start = run.FindIndex(matters);
        var end = WordLists.Limiting.Contains(opener) ? -1 : run.FindIndex(run.FindLastIndex(matters), t => t.Symbol == ",");
        var phrase = run[start..(end < 0 ? run.Count : end)].ToArray().Trimmed();
        return phrase is [.. var inside, { Symbol: "<close>" }] && !inside.Has("<open>") ? inside : phrase;
    }

    // A name that the reading has too does not cut "who are not members" in two.
    private static bool IsInside(List<Token> run, Token word) =>
        word.Bodies.Count > 0
        && run.Count > 0
        && run[^1].Symbol != ","
        && run.Exists(t => t.Symbol == Token.Number || WordLists.Limiting.Contains(t.Symbol));

    private void Use(ParsedStatement from, IEnumerable<Token> used)
    {
        _read.Add(from);
        _used.UnionWith(used.Concat(from.How.Needless));
        // The "who" of a relative clause that is read limits nothing.
        _used.UnionWith(
            words.Where((t, i) => t.Symbol == "who" && i + 1 < words.Length && from.Main.Contains(words[i + 1]) && !from.Main.Contains(t))
        );
    }

    private bool IsUnread(Token[] condition) => !_used.Contains(condition[0]);

    private static string? Proviso(Token[] condition)
    {
        var words = condition.SkipWhile(t => t.Symbol is "but" or "only").ToArray();
        var (opener, rest) = words switch
        {
            [{ Symbol: "subject" }, _, .. var after] => ("subject to", after),
            [{ Symbol: "if" or "shall" } first, ..] when first.Has("of", "should") => ("only", words),
            [{ Symbol: "even" or "notwithstanding" }, ..] => ("", []),
            _ => (words[0].Symbol, words[1..].Trimmed()),
        };
        return rest.Length == 0 ? null : $"{opener} {ScenarioPhraseWriter.InQuotes(rest)}";
    }
}
