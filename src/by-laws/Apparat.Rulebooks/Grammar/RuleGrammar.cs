namespace Apparat.Rulebooks;

/// <summary>
/// The grammar of quorums, majorities, requests, deadlines and ties. It reads all that <see cref="RowWording"/> writes.
/// <code>
/// rule    = "none" | reading { ( "; or" | "??" ) reading } [ "by secret ballot" ] [ "provided" text | "and nothing else" ]
/// reading = deadline | "the most votes" | "ranked ballot" | "passes unless" count "vote against" | count { "and" ( count | "at most" number "against" ) }
/// </code>
/// </summary>
internal sealed class RuleGrammar
{
    public const string Against = "[vote|voting|are|is] [to] against|object|reject|dissenting|opposing|opposed [vote] [it]";

    public const int LongestProviso = 400;

    private const int MostTests = 4;

    private readonly WordCursor _words;
    private readonly RuleKey _key;
    private readonly MeetingRuleKind _part;
    private readonly RowContext _context;
    private bool _isOpen;

    // The place of the first words that were understood, and that this kind of rule has no room for.
    private int? _unheeded;

    private RuleGrammar(RuleKey key, MeetingRuleKind part, string words, RowContext context) =>
        (_key, _part, _words, _context) = (key, part, new(words), context);

    /// <summary>The row that some words give, as a person's and as yet without its sentences.</summary>
    public static Parsed<RuleRow> Read(RuleKey key, MeetingRuleKind part, string words, RowContext? context = null) =>
        new RuleGrammar(key, part, words, context ?? RowContext.Usual).Read();

    /// <summary>The same where only the id and the words tell what the rule sets.</summary>
    public static Parsed<RuleRow> Read(RuleKey key, string words, RowContext? context = null) =>
        PartsOf(key.Id, words).Select(part => Read(key, part, words, context)).MinBy(read => (read.Value is null, read.Unread.Length))!;

    /// <summary>What a rule with some id may set, the likeliest first. Users have named decisions "tie" and "waive-notice".</summary>
    public static MeetingRuleKind[] PartsOf(string id, string words = "") =>
        id switch
        {
            RuleIds.Request => [MeetingRuleKind.Request],
            RuleIds.Notice => [MeetingRuleKind.Deadline],
            RuleIds.Tie => [MeetingRuleKind.Tie, MeetingRuleKind.Majority],
            _ when id.EndsWith(RuleIds.RequestOf(""), StringComparison.Ordinal)
                    && !words.Contains("vote", StringComparison.OrdinalIgnoreCase) => [MeetingRuleKind.Request, MeetingRuleKind.Deadline],
            _ when id.EndsWith(RuleIds.Quorum, StringComparison.Ordinal) => [MeetingRuleKind.Quorum],
            _ when id == RuleIds.Ordinary || RuleIds.UsualDecisions.Contains(id) => [MeetingRuleKind.Majority],
            _ when RuleIds.KnownDecisions.Contains(id) => [MeetingRuleKind.Majority, MeetingRuleKind.Deadline],
            _ => [MeetingRuleKind.Deadline, MeetingRuleKind.Majority],
        };

    private Parsed<RuleRow> Read()
    {
        var blank = new RuleRow(_key, _part) { Certainty = Certainty.Confirmed };
        if (_words.Take(RowWording.None))
            return _words.Finish(blank) with { Beginning = null };
        _words.TakeOpening();
        var row = _part switch
        {
            MeetingRuleKind.Tie => TieGrammar.Read(_words, _context) is { } tie ? blank with { Tie = tie } : blank,
            MeetingRuleKind.Deadline => blank with
            {
                Times = Alternatives<LeadTime>(() => _words.TakeDeadline(_key) is { } time ? [time] : null),
            },
            _ => blank with { Readings = Alternatives(Reading) },
        };
        if (row.HasFigure && _part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority)
            row = row with
            {
                Proviso = string.Join(" and ", new[] { _words.Try(Manner), _words.Try(Proviso) }.OfType<string>()),
                NeedsNothingElse = _words.Take($"[)] [,] {RowWording.NothingElse}"),
            };
        _words.At = Math.Min(_words.At, _unheeded ?? _words.At);
        return _words.Finish(row.HasFigure ? row : null) with { IsOpen = _isOpen };
    }

    private ImmutableArray<T> Alternatives<T>(Func<List<T>?> read)
    {
        var all = new List<T>();
        while (_words.Try(() => all.Count == 0 || _words.Take("[)] ; or", "[)] ??") ? read() : null) is { } more)
            all.AddRange(more);
        return [.. all];
    }

    private string? Manner()
    {
        _words.Take("[)] [,|(] [by|on|in] [a]");
        var start = _words.At;
        return _part == MeetingRuleKind.Majority && _words.Take("[secret] [written|postal|paper] ballot", "show of hand", "roll call")
            ? RowWording.VoteIsBy + _words.Since(start)
            : null;
    }

    private string? Proviso() =>
        _words.Take("[)] [,|;] provided|providing [that]", "[)] [,|;] as|so long as")
        && _words.TakeRest().TrimEnd('.', ' ') is { Length: > 0 and <= LongestProviso } text
        && text.Any(char.IsLetterOrDigit)
            ? text
            : null;

    private List<CountReading>? Reading()
    {
        if (_part == MeetingRuleKind.Majority && TakeMostVotes())
            return [new()];
        if (_part == MeetingRuleKind.Majority && _words.Try(TakeRanked))
            return [new() { IsRanked = true }];
        if (_part == MeetingRuleKind.Majority && _words.Take("[it] [is] [passes|adopted|carried] unless"))
        {
            return Count() is { } phrase && _words.Take($"[)] {Against}")
                ? [.. TestsOf(phrase).Select(test => new CountReading(test with { Counted = MeetingNumber.No }))]
                : null;
        }
        TakeIntroduction();
        if (_part == MeetingRuleKind.Quorum && _words.Sees("everyone|everybody|all [of] [the|those] [member] present|there|attending"))
            return AllOrAnyNumber();
        return (_words.Sees("everyone|everybody who") ? AnyNumber() ?? Count() : Count() ?? AnyNumber()) is { } first
            ? WithFurtherTests(first)
            : null;
    }

    // "Everyone present" may mean that all must come, or that those who come are enough.
    private List<CountReading>? AllOrAnyNumber()
    {
        _isOpen = true;
        return Count() is { } all
            ? [.. WithFurtherTests(all with { Count = new(Quantity.WhoeverIsPresent) }), .. WithFurtherTests(all)]
            : null;
    }

    private bool TakeMostVotes() =>
        _words.Try(() =>
        {
            _words.Take("whoever get|has", "[the] candidate|person|one with", "by");
            return _words.Take(
                "[the] most|highest|greatest|largest [number] [of] vote [cast] [win] [is] [elected]",
                "[a] [simple] plurality [vote] of [the] vote|member|those [cast|present] [and] [voting]",
                "[a] [simple] plurality [vote] [win]",
                "[a] relative majority",
                "first past the post",
                "most|fptp"
            );
        });

    private bool TakeRanked()
    {
        _words.Take("[by] [a|an|the]");
        var isRanked = _words.Take(
            "[single] transferable|transferrable vote|voting",
            "ranked|preferential|preference [choice] ballot|vote|voting",
            "ranked choice",
            "instant runoff [vote|voting]",
            "instant run off [vote|voting]",
            "alternative vote",
            "stv|irv|rcv|condorcet|schulze|borda [method|count]"
        );
        _words.Take("[,] counted elsewhere");
        return isRanked;
    }

    private void TakeIntroduction() =>
        _words.Take(
            _part switch
            {
                MeetingRuleKind.Quorum => ["[a|the|our] quorum is|of", "[a|the|our] quorum shall|should be"],
                MeetingRuleKind.Request => ["[by|on] [a|the] [written] request|petition|signature [signed] of|by|from", "signed by", "by"],
                _ => ["[by] [a|an|the] [affirmative] vote of", "[it] [is] [carried|adopted|passes|passed] by|with"],
            }
        );

    private CountPhrase? Count() => new CountGrammar(_words, _key, _context).Read();

    private CountPhrase? AnyNumber()
    {
        const string Come = "[who] [are|is] present|there|come|attend|attending|turn|show [up]";
        if (
            _part != MeetingRuleKind.Quorum
            || !_words.Take(
                $"[the|those|whoever|anyone|any|everyone|everybody] [number] [of] [member] {Come}",
                $"however many {Come}",
                "any number of member",
                "any|anyone [number]"
            )
        )
            return null;
        var senses = new Dictionary<CountSense, int>();
        if (_words.Take("[,] in person or by proxy", "[,] with proxy"))
            senses[CountSense.WithProxies] = _words.At;
        else if (_words.Take("[,] in person"))
            senses[CountSense.InPerson] = _words.At;
        _words.Take("[shall] constitute|form|are|is a|the quorum");
        return new(new(Quantity.WhoeverIsPresent), senses);
    }

    private List<CountReading> WithFurtherTests(CountPhrase first)
    {
        var (ways, phrases) = (TestsOf(first).ConvertAll(ImmutableArray.Create), new List<CountPhrase> { first });
        while (ways[0].Length < MostTests && (_words.Try(Ceiling) ?? _words.Try(Further)) is { } tests)
            ways = [.. ways.SelectMany(_ => tests, (way, test) => way.Add(test)).Where(CountsOneGroup)];
        var namesProxies = phrases.Exists(phrase => phrase.Says(CountSense.InPerson) || phrase.Says(CountSense.WithProxies));
        return ways.ConvertAll(way => new CountReading(way) { IsOpenOnProxies = _part == MeetingRuleKind.Quorum && !namesProxies });

        List<CountTest>? Further()
        {
            if (
                !_words.Take("[)] [,] and [also]")
                || Count() is not { } phrase
                || !(_words.Rest is "" || _words.Sees(",|;|(|)|??|and|provided|by"))
            )
                return null;
            if (_part == MeetingRuleKind.Majority && phrase.Says(CountSense.Turnout))
                return null;
            var tests = TestsOf(phrase);
            phrases.Add(phrase);
            return ways.Exists(way => tests.Exists(test => CountsOneGroup(way.Add(test)))) ? tests : null;
        }
    }

    private List<CountTest>? Ceiling() =>
        _part == MeetingRuleKind.Majority
        && _words.Take("[)] [,|(] [and|with|but]")
        && _words.TakeAtMost()
        && _words.TakeNumber() is { } most
        && _words.Take($"[member] {Against}")
            ? [new(MeetingNumber.No, new(most)) { AtMost = true }]
            : null;

    // "3 wardens and 5 members" are two groups, and a meeting counts one.
    private static bool CountsOneGroup(ImmutableArray<CountTest> tests) =>
        tests
            .Where(test => !test.AtMost)
            .CountBy(test => (test.Amount.IsShare, test.Counted, test.Of, test.CountsHeads))
            .All(same => same.Value == 1);

    private List<CountTest> TestsOf(CountPhrase phrase)
    {
        var meaning = new CountMeaning(phrase, _part);
        _unheeded ??= meaning.FirstUnheeded();
        _isOpen |= meaning.IsOpen;
        return [.. meaning.Tests(_key.Body)];
    }
}
