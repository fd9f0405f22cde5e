namespace Apparat.Sentences;

/// <summary>Finds the figures of one sentence on terms, rounds and limits.</summary>
/// <param name="text">The text that it stands in.</param>
/// <param name="ownersOf">Gives the ids of those whom a word is about. It is told whether that may be an office which is not named.</param>
/// <param name="idOf">Gives the id of a body; null if the rulebook has no place for it.</param>
internal sealed class TenureFinder(
    LinkSentence sentence,
    ResolvedText text,
    Func<Token, bool, IEnumerable<string>> ownersOf,
    Func<NamedBody, string?> idOf
)
{
    private const string Terms = "[consecutive] [full] [<length>] term";

    private static readonly TokenPattern MostTerms = new(
        "tenure/limit",
        "No senator may serve more than two consecutive terms.",
        $"( atmost | more than | limited to | limit of|is|be | only | after | serve|serving ) terms=<number>|single {Terms} "
            + $"| terms=<number> {Terms} limit|maximum|only | for terms=single {Terms}"
    );

    private static readonly TokenPattern NoSecondTerm = new(
        "tenure/one-term",
        "The Moderator cannot be re-elected.",
        "not [be] reelected|renewed|renewable !more|until|for | non|no renewable|reelection | not stand|run|serve again | not .. second term"
    );

    private static readonly TokenPattern FurtherTerms = new(
        "tenure/further-terms",
        "The term is renewable once.",
        "reelected|renewed|renewable [only] ( once=once | twice )"
    );

    private static readonly TokenPattern MostYears = new(
        "tenure/longest-service",
        "Nobody may be Chair for more than six years.",
        "( atmost | more|longer than | limited to ) length=<length> | length=<length> ( at most | in total|all | limit|maximum )"
    );

    private static readonly TokenPattern Term = new(
        "tenure/term",
        "The senators are elected for two years.",
        "for [term|period of] length=<length>|year | term .. of|be|is|last|run|: [for] length=<length> | length=<length> term|mandate "
            + "| serve|serving|sit|office [each] length=<length> | length=<length> ( each &( ,|and | $ ) | at time ) | <open> length=<length>"
    );

    private static readonly TokenPattern Life = new(
        "tenure/life",
        "The cardinals serve for life.",
        "for life | until [he|she|they|his|her|their] death|die !or|,"
    );

    private static readonly TokenPattern Interval = new(
        "tenure/interval",
        "One third of the senators retire each year.",
        "each length=<length> | two=( biennially | each other|second year ) | annually|yearly | each|once YEARLY | <number>|<share> [seat|member|director|trustee|term|expire|retire] year"
    );

    private static readonly TokenPattern Occasion = new(
        "tenure/occasion",
        "The directors are elected at the annual meeting.",
        "annual|agm"
    );

    private static readonly TokenPattern Staggered = new(
        "tenure/staggered",
        "The directors serve staggered terms.",
        "staggered | in|by rotation"
    );

    private static readonly TokenPattern Together = new(
        "tenure/together",
        "All terms end together.",
        "not|no staggered|staggering | end|expire|retire|replaced|appointed|elected|renewed|up [all] ( together | at same time | at once )"
    );

    private static readonly TokenPattern ForAll = new("tenure/for-all", "all for one year", "all|both");

    private readonly Token[] _tokens = ParsedText.Of(sentence.Text).Tokens;

    /// <summary>The words that its figures account for.</summary>
    public HashSet<Token> Used { get; } = [];

    /// <summary>Whether it speaks of filling or holding seats at all.</summary>
    public bool IsOnSeats =>
        _tokens.Has(WordLists.Tenure)
        || ComesUp(_tokens)
        || sentence.Statements.Exists(one => one.Act == VerbMeaning.Choose)
        || (
            Array.Exists(_tokens, IsInYears)
            && sentence.Mentions.Any(one =>
                one.Sense is not (Sense.Thing or Sense.Name) || one.Body is { IsSomebody: true, IsElectorate: false }
            )
        );

    /// <summary>A quick test for a sentence that the chain of choosers has no use for.</summary>
    public static bool MayBear(Token[] tokens) =>
        tokens.Has(WordLists.Tenure)
        || ComesUp(tokens)
        || tokens.Has(WordLists.Voting)
        || tokens.Has(WordLists.Repeating)
        || MayGiveSize(tokens)
        || MayGiveOwnSeat(tokens)
        || Array.Exists(tokens, word => IsInYears(word) || word.Does(VerbMeaning.Remove) || word.Symbol == Token.Share);

    public static bool IsInYears(Token word) => word is { Symbol: Token.Length, Unit: NumberTokenReader.Year };

    // Each word counts once, so the order matters: "for more than two three-year terms" has a limit, and then a term.
    public List<TenureFigure> Find() =>
        !IsOnSeats && !NoSecondTerm.IsIn(_tokens)
            ? []
            :
            [
                .. All(MostTerms, "terms", match => (TenureKind.MostTerms, match.Number("terms") ?? 1)),
                .. All(NoSecondTerm, "", _ => (TenureKind.MostTerms, 1)),
                .. All(FurtherTerms, "", match => (TenureKind.MostTerms, match.Has("once") ? 2 : 3)),
                .. All(MostYears, "length", match => IsLongestTerm(match) ? null : (TenureKind.MostMonths, MonthsIn(match))),
                .. All(Life, "", _ => (TenureKind.Life, 0)),
                .. All(Term, "length", match => IsOnThePast ? null : (TenureKind.Term, MonthsIn(match))),
                .. All(Together, "", _ => (TenureKind.Together, 0)),
                .. All(Staggered, "", _ => (TenureKind.Staggered, 0)),
                .. Interval.All(_tokens).Where(IsOfChoosing).SelectMany(Rounds),
                .. All(Occasion, "", match => IsOfChoosing(match) ? (TenureKind.Occasion, NoticeLength.MonthsInAYear) : null),
            ];

    /// <summary>After <see cref="Find"/>: any other length may be a term, and any other number a year a round. Their words stay unused.</summary>
    public List<TenureFigure> Guess()
    {
        var understood = Used.ToList();
        List<TenureFigure> guesses =
        [
            .. _tokens
                .Where(word => IsInYears(word) && !Used.Contains(word))
                .ToList()
                .SelectMany(word => FiguresAt(word, TenureKind.Term, word.Value * NoticeLength.MonthsInAYear)),
            .. Interval.All(_tokens).SelectMany(Rounds).Where(figure => figure.Turn is not null),
        ];
        Used.IntersectWith(understood);
        return guesses;
    }

    // A size stands within a few words of its noun: "it has 200 paying members", "the members number 200".
    private static bool MayGiveSize(Token[] tokens)
    {
        const int Reach = 4;
        return tokens.Where((word, at) => WordLists.Seats.Contains(word.Symbol) && Around(at).Has(Token.Number)).Any();

        Token[] Around(int at) => tokens[Math.Max(0, at - Reach)..Math.Min(tokens.Length, at + Reach + 1)];
    }

    // "The Chair may not be a director."
    private static bool MayGiveOwnSeat(Token[] tokens) =>
        tokens is [var holder, .., var seat] && holder.Is(WordClass.Office) && seat.Is(WordClass.Sitter);

    // "Three go each year" has no word that says so.
    private static bool ComesUp(Token[] tokens) =>
        Array.FindIndex(tokens, word => word.Symbol is Token.Number or Token.Share) is >= 0 and var number
        && Interval.All(tokens).FirstOrDefault() is { } interval
        && (number == 0 || interval.Start == 0 || tokens.Has(WordLists.Turnover));

    private static int? MonthsIn(PatternMatch match) =>
        match["length"] switch
        {
            [{ Symbol: Token.Length, Unit: NumberTokenReader.Year } years] => years.Value * NoticeLength.MonthsInAYear,
            [{ Symbol: Token.Length, Unit: NumberTokenReader.Month } months] => months.Value,
            [{ Symbol: Token.Length }] or [{ Article: not { Symbol: "a" } }] => null,
            _ => (match.Has("two") ? 2 : 1) * NoticeLength.MonthsInAYear,
        };

    // "A director must have been a member for five years", but not "have staggered terms of five years".
    private bool IsOnThePast =>
        sentence
            .Words.Zip(sentence.Words.Skip(1))
            .Any(two => two is ({ Symbol: "have" }, { Symbol: "be" or [.., 'e', 'd'] }) && !WordLists.Tenure.Contains(two.Second.Symbol));

    private bool SpeaksOfOneTerm => _tokens.Find("term") is { IsPlural: false } && !_tokens.Has(WordLists.Everybody);

    private bool IsLongestTerm(PatternMatch match) => _tokens[Math.Max(0, match.Start - 2)..match.Start].Has("term");

    private List<TenureFigure> All(TokenPattern pattern, string name, Func<PatternMatch, (TenureKind Kind, int? Value)?> read)
    {
        var figures = new List<TenureFigure>();
        foreach (var match in pattern.All(_tokens))
        {
            var word = match[name].FirstOrDefault() ?? match.Words[^1];
            if (!Used.Contains(word) && read(match) is (var kind, { } value))
                figures.AddRange(FiguresAt(word, kind, value));
        }

        return figures;
    }

    private List<TenureFigure> FiguresAt(Token word, TenureKind kind, int value)
    {
        var mayBePerson = kind is TenureKind.MostTerms or TenureKind.MostMonths || SpeaksOfOneTerm;
        var figures = ownersOf(word, mayBePerson)
            .Select(body => new TenureFigure(kind, value, body, sentence) { Chooser = ChooserAt(word) })
            .ToList();
        if (figures is not [])
            Used.Add(word);
        return figures;
    }

    // "The Chair appoints three and the members elect four, all for one year" is about every seat.
    private string? ChooserAt(Token word) =>
        text.Choices.Find(one => one.Statement == FigureOwners.StatementAt(sentence, word)) is { } choice
        && text.Choices.Exists(other => other.Of == choice.Of && other.By != choice.By)
        && !ForAll.All(_tokens).Any(all => all.Words[0].Start > choice.Statement.Start && all.Words[0].Start < word.Start)
            ? idOf(choice.By)
            : null;

    // A board that meets every year is not chosen every year, but a congress is.
    private bool IsOfChoosing(PatternMatch match) =>
        FigureOwners.StatementAt(sentence, match.Words[0]) switch
        {
            _ when PhraseAround(match).Has(WordLists.Turnover) => true,
            null
            or {
                Act: VerbMeaning.Choose
                    or VerbMeaning.Nominate
                    or VerbMeaning.Replace
                    or VerbMeaning.Is
                    or VerbMeaning.Has
                    or VerbMeaning.Consist
            } => true,
            { Verb: "meet" } meeting => meeting.Subjects.Bodies().Any(body => body.Head.Is(WordClass.Assembly) && body != text.Board),
            { Verb: var verb } => WordLists.Turnover.Contains(verb!) || WordLists.Holding.Contains(verb!),
        };

    private IEnumerable<TenureFigure> Rounds(PatternMatch match)
    {
        var word = match.Words[^1];
        if (Used.Contains(word) || MonthsIn(match) is not { } months)
            return [];
        var phrase = PhraseAround(match);
        var turn = phrase.Has(WordLists.Voting)
            ? null
            : Array.Find(phrase, one => AmountOf(one) is not null && (!Used.Contains(one) || one.Symbol != Token.Share));
        var figures = FiguresAt(word, TenureKind.Interval, months);
        if (turn is null || figures is [])
            return figures;

        Used.Add(turn);
        var hasChooser = text.Choices.Exists(one => one.Statement == FigureOwners.StatementAt(sentence, word));
        var isChosen = hasChooser && phrase.Any(one => one.Does(VerbMeaning.Choose));
        return figures.Select(figure => figure with { Turn = AmountOf(turn), IsTurnChosen = isChosen });
    }

    private static Quantity? AmountOf(Token word) =>
        word switch
        {
            { Symbol: Token.Number } => new Quantity(word.Value),
            { Symbol: Token.Share, Count.Amount: var share } => share,
            { Article.Symbol: "a" } when NumberWords.Denominator(word.Symbol) is > 0 and var parts => new Quantity(1, parts),
            _ => null,
        };

    // "Four of the twelve retire each year", or "each year, four retire".
    private Token[] PhraseAround(PatternMatch interval)
    {
        var start = Array.FindLastIndex(_tokens, interval.Start, EndsPhrase) + 1;
        return start < interval.Start || interval.Words[0].Count is not null
            ? _tokens[start..(interval.Start + 1)]
            : [.. _tokens.Skip(interval.End).SkipWhile(word => word.Symbol == ",").TakeWhile(word => !EndsPhrase(word))];

        static bool EndsPhrase(Token word) => word.Symbol is "," or ";" or ":" or "and" or "with" or "who" or "<open>";
    }
}
