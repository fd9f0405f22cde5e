namespace Apparat.Rulebooks;

/// <summary>Who fills how many seats: "up to 2 by the board, confirmed by the members; 1 ex officio; the members elect the rest".</summary>
internal sealed class SeatGrammar(WordCursor words, RowContext context)
{
    public const int MostSeats = 10_000;

    private const string Seats = $"[more|further] [{NameGrammar.BoardWords}] [seat|member|place|people|person]";
    private const string Verbs = "elect|appoint|choose|pick|fill";

    /// <summary>Null if no group stands here.</summary>
    public List<SeatGroup>? Groups()
    {
        var groups = new List<SeatGroup>();
        while (words.Try(() => groups.Count == 0 || words.Take("[;|,] [and|plus]") ? Group() : null) is { } group)
            groups.Add(group);
        return groups.Count > 0 ? groups : null;
    }

    /// <summary>The fewest and the most seats of a body: "7", "3-9", "3-", "up to 12".</summary>
    public (int? Least, int? Most)? Size()
    {
        if (words.TakeAtMost() || words.Take("-"))
            return Number() is { } limit ? (null, limit) : null;
        var (isBetween, isOpen) = (words.Take("between"), words.TakeAtLeast());
        if (Number() is not { } least)
            return null;
        var most = words.Try(() =>
        {
            var isLinked = words.Take(isBetween ? "and|to|-" : "to|-");
            words.Take("[,] [and|but]");
            return (isLinked || (isOpen && words.TakeAtMost())) && Number() is { } high && high >= least ? high : (int?)null;
        });
        return (least, most ?? (isOpen || words.Take($"or more {Seats}", "-|plus") ? null : least));
    }

    private int? Number()
    {
        var number = words.Try(() => words.TakeNumber() is >= 1 and <= MostSeats and var seats ? seats : (int?)null);
        if (number is not null)
            words.Take(Seats);
        return number;
    }

    private SeatGroup? Group()
    {
        var group = words.Try(AmountFirst) ?? ChooserFirst();
        while (group is not null && words.Try(() => WithRemark(group)) is { } longer)
            group = longer;
        return group;
    }

    private SeatGroup? AmountFirst()
    {
        var branches = words.Try(PerBranch);
        if ((branches is null ? Amount() : (SeatCountQualifier.Rest, 0)) is not var (amount, seats))
            return null;
        words.Take("are|is|sit");
        if (TakeByOffice())
            return new(words.Take("by") ? words.TakeBody(context) ?? SeatChooser.ByOffice : SeatChooser.ByOffice, amount, seats);
        var isCoopted = words.Take("co opted", "coopted");
        var by =
            !words.Sees("elected by [the] agm") && words.Take("[elected|appointed|chosen|picked|filled|named|voted] [in|on] by")
                ? (words.Take("unknown") ? SeatChooser.Unknown : words.TakeBody(context, mayHaveAnd: true))
            : isCoopted ? Main(BodyIds.Board)
            : words.Take("elected|voted|chosen [in] at|by [the] agm", "elected at the annual [general] meeting") ? Main(BodyIds.Members)
            : null;
        return by is null ? null : new(by, amount, seats) { PerBranch = branches };
    }

    private SeatGroup? ChooserFirst()
    {
        var by =
            words.Sees("we [can|may] co|coopt") && words.Take("we") ? Main(BodyIds.Board)
            : words.Take("we", "[the] agm") ? Main(BodyIds.Members)
            : words.Sees("the") ? words.TakeBody(context)
            : words.TakeKnownBody(context);
        var isFree = words.Take("can|may");
        return by is not null && words.Take($"{Verbs}|coopt", "co opt") && Amount() is var (amount, seats)
            ? new(by, isFree && seats > 0 ? SeatCountQualifier.AtMost : amount, seats)
            : null;
    }

    // Of "4 ?? 5 by the board", the larger holds.
    private (SeatCountQualifier Amount, int Seats)? Amount()
    {
        var amount = OneAmount();
        while (amount is { Seats: > 0 } first && words.Try(() => words.Take("??") ? OneAmount() : null) is { } other)
            amount = other.Seats > first.Seats || other.Seats == 0 ? other : first;
        return amount;
    }

    private (SeatCountQualifier Amount, int Seats)? OneAmount()
    {
        if (words.Take($"[a] most|majority {Seats}"))
            return (SeatCountQualifier.Most, 0);
        if (words.Take($"[a] minority|few {Seats}"))
            return (SeatCountQualifier.Few, 0);
        var isRest = words.Take("[all] [the] rest|other|remainder|remaining", "[them] all [of] [them]", "everyone|everybody");
        if (words.Try(Size) is var (least, most))
            return most is not { } seats
                ? (SeatCountQualifier.Rest, 0)
                : (least == most ? SeatCountQualifier.Exactly : SeatCountQualifier.AtMost, seats);
        if (!isRest && !words.Take("some", "any [number]"))
            return null;
        words.Take(Seats);
        return (isRest ? SeatCountQualifier.Rest : SeatCountQualifier.Some, 0);
    }

    // Of "one for each branch", the number of branches is not known.
    private BranchSeats? PerBranch()
    {
        if (Number() is not { } seats || !words.Take("for|from each", "per|each"))
            return null;
        var start = words.At;
        while (words.Next.Length > 0 && !words.Sees("by|;"))
            words.At++;
        return words.Sees("by") ? new(seats, words.At == start + 1 ? words.Since(start) : "branch") : null;
    }

    private SeatChooser Main(string id) => context.Bodies.First(body => body.Id == id);

    private bool TakeByOffice() => words.Take("[by] ex officio", "by virtue of [an|their|his|her] office");

    private SeatGroup? WithRemark(SeatGroup group)
    {
        words.Take(",");
        var isInBrackets = words.Take("(");
        var longer =
            group.Consent is null && words.Take("[and] confirmed|approved|ratified by") ? WithConsent(group)
            : group.Months is null && words.Take("for") ? WithTerm(group)
            // Those who choose the holder of an office fill its seat.
            : TakeByOffice() || (group.By.Id == BodyIds.Members && words.Take("at [the] agm", "at the annual [general] meeting")) ? group
            : isInBrackets && group.Label.Length == 0 ? WithLabel(group)
            : null;
        return !isInBrackets || words.Take(")") ? longer : null;
    }

    private SeatGroup? WithConsent(SeatGroup group) =>
        words.TakeBody(context, mayHaveAnd: true) is { } other ? group with { Consent = other } : null;

    private SeatGroup? WithTerm(SeatGroup group) =>
        words.TakeLength() is { Kind: DayKind.Months, Count: > 0 and var months } ? group with { Months = months } : null;

    // Brackets may name the seats, as in "(the officers)". They may not take their votes away.
    private SeatGroup? WithLabel(SeatGroup group)
    {
        var start = words.At;
        while (words.Next.Length > 0 && !words.Sees("(|)|vote|voting|nonvoting|by|if|unless|only|not|no|??"))
            words.At++;
        return words.At > start ? group with { Label = words.Since(start) } : null;
    }
}
