using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>One test as the assistant gave it, with its figure held against its quotation.</summary>
internal sealed partial class QuotedCondition
{
    private const int LongestPeriod = 3660;

    private static readonly string[] Bounds = ["at_least", "more_than", "at_most"];
    private static readonly string[] OfHeadCounts = ["count", "of", "plus", "round", "or_number", "whichever"];
    private static readonly string[] OfTheOtherSide =
    [
        "against",
        "object",
        "oppos",
        "reject",
        "dissent",
        "veto",
        "block",
        "negative",
        "disapprov",
        "nay",
    ];
    private static readonly string[] Caps =
    [
        "atmost",
        "within",
        "unless",
        "except",
        "than",
        "not",
        "no",
        "nor",
        "only",
        "under",
        "below",
        "limit",
        "limited",
        "maximum",
    ];

    public QuotedCondition(ToolArguments given, FoundQuotation quotation, CountFactTranslator facts)
    {
        Quotation = quotation;
        if (Array.FindAll(Bounds, given.Has) is not [var bound])
            throw given.Wrong("", "give exactly one of at_least, more_than and at_most. A range takes two tests.");
        var amount = AmountIn(given.Text(bound)!)
            ?? throw given.Wrong(bound, "give a number or a share: \"20\", \"2/3\" or \"10%\". A majority is more_than \"1/2\".");
        // As the document's own figures are read: "more than 10" is 11.
        amount =
            bound != "more_than" ? amount
            : amount.IsShare ? amount with { MoreThan = true }
            : new(amount.Number + 1);
        AtMost = bound == "at_most";
        if (given.Text("days") is { } kind)
        {
            Period =
                amount is { IsShare: false, Number: <= LongestPeriod } && !OfHeadCounts.Any(given.Has)
                    ? new(amount.Number, Enum.Parse<DayKind>(kind, ignoreCase: true))
                    : throw given.Wrong(
                        "days",
                        $"a period takes only its quote and a number up to {LongestPeriod}, such as at_least \"21\"."
                    );
            return;
        }
        if (!given.Has("count"))
            throw given.Wrong("count", "say which facts must be enough, such as [\"yes\"]. For a period, give days instead.");
        if (amount.IsShare != given.Has("of"))
            throw given.Wrong(
                "of",
                amount.IsShare ? "say what the share is of, such as [\"present\"]." : "leave it out, or give a share such as \"2/3\"."
            );
        if (given.Has("or_number") != given.Has("whichever") || (given.Has("or_number") && !amount.IsShare))
            throw given.Wrong("or_number", "give it together with a share and whichever.");
        Count = new(facts.NumberFor(given, "count"), amount, amount.IsShare ? facts.NumberFor(given, "of") : MeetingNumber.Members)
        {
            AtMost = AtMost,
            Plus = given.Whole("plus") ?? 0,
            RoundsDown = given.Text("round") == "down",
            OrNumber = given.Whole("or_number"),
            TakesFewer = given.Text("whichever") == "fewer",
        };
    }

    public FoundQuotation Quotation { get; }

    public bool AtMost { get; }

    /// <summary>It has either this or a <see cref="Period"/>.</summary>
    public CountTest? Count { get; }

    public NoticeLength? Period { get; }

    public bool IsQuorum =>
        Count?.Counted is MeetingNumber.Present or MeetingNumber.InPerson or MeetingNumber.Cast or MeetingNumber.Members;

    /// <summary>The other ways to take its quotation: another base or rounding where the words leave that open, or as Apparat reads them.</summary>
    public IEnumerable<CountTest> Rivals =>
        from reading in Count is { AtMost: false } ? (Figure?.Counts ?? []) : []
        where reading.Amount.IsShare
        from whole in BasesOf(reading)
        let rival = Count! with
        {
            Amount = reading.Amount,
            Plus = reading.Plus,
            RoundsDown = reading.RoundsDown,
            Of = whole,
        }
        where rival != Count
        select rival;

    [GeneratedRegex(
        @"^((?<top>[0-9]{1,4})/(?<bottom>[1-9][0-9]{0,3})|(?<top>[0-9]{1,3})(\.(?<part>[0-9]{1,3}))? ?(?<percent>%)|(?<top>[0-9]{1,8}))$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Amount { get; }

    private List<Token> Figures => RequiredCountReader.In(Quotation.Tokens).FindAll(Quotation.Has);

    // The quoted words that state its figure.
    private Token? Figure => Figures.Find(token => token.Counts.Any(IsStatedBy));

    // A share and a number of its sentences that make one figure: "10% or 20, whichever is fewer".
    private IEnumerable<RequiredCount> Pairs =>
        RequiredCountReader.In(Quotation.Tokens) is var all
            ? all.Zip(all.Skip(1))
                .Where(pair => pair.First == Figure || pair.Second == Figure)
                .SelectMany(pair =>
                    RequiredCountReader.Join(Quotation.Tokens, pair.First, pair.Second, Count!.Counted == MeetingNumber.Signed)
                )
            : [];

    /// <summary>Why it is only the assistant's reading; null if its quotation bears it out.</summary>
    /// <param name="all">The tests of the count. Two of them may share the figures of one sentence.</param>
    public string? Doubt(QuotedCondition[] all)
    {
        if (Quotation.Doubt is { } cut)
            return cut;
        if (Period is { } period)
            return Quotation
                .Tokens.Where((token, at) => Quotation.Has(token) && States(at, period) && !IsTurned(token) && (!AtMost || IsCap(token)))
                .Any()
                ? null
                : $"The quotation does not say {(AtMost ? "at most" : "at least")} {period}.{(Quotation.Tokens.Where(t => t.Period is not null && Quotation.Has(t)).ToList() is [var stated] && stated.Period != period ? $" It has {stated.Period}." : "")}";
        var count = Count!;
        if (
            count.Counted == MeetingNumber.No
            && !Quotation.Tokens.Any(word => OfTheOtherSide.Any(stem => word.Symbol.StartsWith(stem, StringComparison.Ordinal)))
        )
            return "The quotation does not speak of the votes against.";
        if (Figure is not { } figure)
            return
                count is { Amount: { Number: 1, OutOf: 1 }, Plus: 0 }
                && Quotation.Tokens.Any(t => t.Has("all", "every", "each", "consensus"))
                && Figures is []
                ? null
                : $"The quotation does not say {count.Required.InWords}.{(Figures is [var only] ? $" Apparat reads it as {only.Count!.InWords}." : "")}";
        // "No more than 20" allows 20. Votes against are an upper limit in any words: "five members may block it".
        var isMiscapped = Before(figure) is [.., { Symbol: "atmost" }]
            ? figure.Count!.Amount.Number != count.Amount.Number
            : count.Counted != MeetingNumber.No && !IsCap(figure);
        if ((figure.Count!.Amount == count.Amount && IsTurned(figure)) || (AtMost && isMiscapped))
            return $"The quotation does not say {(AtMost ? "at most" : "at least")} {count.Required.InWords}.";
        var isShared = all.Any(other => other != this && other.Quotation.Text == Quotation.Text && other.Count?.Counted == count.Counted);
        if (count.OrNumber is not null && !Pairs.Any(pair => (pair.OrNumber, pair.TakesFewer) == (count.OrNumber, count.TakesFewer)))
            return $"The quotation does not say {count.Required.InWords}.";
        if (count.OrNumber is null && Pairs.FirstOrDefault(pair => pair.TakesFewer || !isShared) is { } both)
            return $"Apparat reads the sentence as {both.InWords}.";
        return count.Amount.IsShare && !HasQuotedBase(figure)
            ? $"The quotation does not say that the share is of \"{CountFactTranslator.NameOf(count.Of)}\"."
            : null;
    }

    private static Quantity? AmountIn(string text)
    {
        if (Amount.Match(text.Trim()) is not { Success: true, Groups: var parts })
            return null;
        var top = CanonicalAnswer.Number(parts["top"].Value + parts["part"].Value)!.Value;
        var bottom = CanonicalAnswer
            .Number(parts["percent"].Success ? $"100{new string('0', parts["part"].Length)}" : $"0{parts["bottom"].Value}")!
            .Value;
        return bottom == 0 ? new(top)
            : top > 0 && top <= bottom ? CanonicalAnswer.Reduced(top, bottom)
            : null;
    }

    private MajorityBase? Base =>
        Count!.Of switch
        {
            MeetingNumber.Cast => MajorityBase.Voting,
            MeetingNumber.Present or MeetingNumber.InPerson => MajorityBase.Present,
            MeetingNumber.Members or MeetingNumber.Seats => MajorityBase.Members,
            _ => null,
        };

    // In a quorum, "present" says who is counted and not of whom.
    private bool HasQuotedBase(Token figure) =>
        !(
            Count!.Of == MeetingNumber.Seats
            && RequiredCountReader
                .PhraseAfter(Quotation.Tokens, figure)
                .Take(8)
                .Any(word => word.Has("office", "serving", "sitting", "filled", "seated", "occupied", "current", "currently", "remaining"))
        )
        && (
            IsQuorum ? Base == MajorityBase.Members || (Count.Counted == MeetingNumber.Cast && Base == figure.Count!.Base)
            : Count.Counted == MeetingNumber.Signed
                ? Base == (figure.Count!.Base == MajorityBase.Present ? MajorityBase.Present : MajorityBase.Members)
            : Base is { } own && QuotedMajorityBases.Of(Quotation.Tokens, figure).Contains(own)
        );

    // A vote that names no base is usually of the votes cast, or of those present.
    private IEnumerable<MeetingNumber> BasesOf(RequiredCount reading) =>
        Count!.Counted != MeetingNumber.Yes
            ? [Count.Of]
            : (
                reading.Base is { } stated
                    ? [stated]
                    : QuotedMajorityBases.Of(Quotation.Tokens, Figure!).Union([MajorityBase.Voting, MajorityBase.Present])
            ).Select(whole =>
                whole == Base ? Count.Of
                : whole == MajorityBase.Voting ? MeetingNumber.Cast
                : whole == MajorityBase.Present ? MeetingNumber.Present
                : MeetingNumber.Members
            );

    // "Unless five object" allows four, and "unless more than a tenth object" a tenth.
    private bool IsStatedBy(RequiredCount stated) =>
        (stated.Plus, stated.RoundsDown) == (Count!.Plus, Count.RoundsDown)
        && (
            stated.Amount == Count.Amount
            || (
                AtMost
                && (stated.Amount with { MoreThan = false } == Count.Amount || stated.Amount == new Quantity(Count.Amount.Number + 1))
            )
        );

    // Whether the words before a figure make it the opposite limit. "No later than" can be either.
    private bool IsTurned(Token figure) =>
        Before(figure) is [.., var last] before
        && (AtMost ? last.Symbol == "atleast" : last.Symbol == "atmost" || (last.Symbol == "within" && !before.Has("not", "no", "nor")))
        && !last.Has("later", "latest");

    // A bare figure is the least that it takes. An upper limit needs words for that, or ends a range: "10 to 60 days".
    private bool IsCap(Token figure) =>
        Before(figure) is var before
        && (
            before.Has(Caps)
            || before.TakeLast(2).Any(word => word.Symbol is Token.Number or Token.Length or Token.Share || word.Has("later", "latest"))
            || Quotation.Tokens.Skip(before.Length + 1).Take(3).ToArray()
                is [{ Symbol: "atmost" }, ..]
                    or [_, { Symbol: "atmost" }, ..]
                    or [{ Symbol: "or" }, { Symbol: "less" or "fewer" }, ..]
                    or [_, { Symbol: "or" }, { Symbol: "less" or "fewer" }]
        );

    private Token[] Before(Token figure) => [.. Quotation.Tokens.TakeWhile(token => token != figure)];

    private bool States(int at, NoticeLength period)
    {
        var tokens = Quotation.Tokens;
        var isAbove =
            !AtMost
            && tokens[Math.Max(0, at - 3)..at] is var before
            && before.Has("than")
            && before.Has("more")
            && !before.Has("not", "no", "nor");
        return tokens[at].Period is { } stated
            ? stated with { Count = stated.Count + (isAbove ? 1 : 0) } == period
            : tokens[at] is { Symbol: Token.Length, Unit: NumberTokenReader.Year } years
                && period == new NoticeLength(12 * years.Value, DayKind.Months);
    }
}
