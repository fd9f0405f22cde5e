namespace Apparat.Rulebooks;

/// <summary>The one parser of rows, for a person, the file of answers and a language model. A row is read whole, or not at all.</summary>
internal static class RowGrammar
{
    private const int MostMeetings = 10;

    /// <summary>The row that some words give, as a person's and as yet without its sentences.</summary>
    public static Parsed<Row> Read(RuleKey key, string words, RowContext context)
    {
        var fact = RowKind.Of(key) is { } kind ? Read(key, kind, words, context) : null;
        // "Proxies" is also a deadline, and "none" removes that.
        if (fact is { Value: not null } && (key.Id, words) is not ("proxies", RowWording.None))
            return fact;
        var rule = RuleGrammar.Read(key, words, context);
        return fact is not null && rule.Value is null ? fact : AsRow(rule);
    }

    public static Parsed<Row> AsRow(Parsed<RuleRow> rule) =>
        new(rule.Value, rule.Unread) { Beginning = rule.Beginning, IsOpen = rule.IsOpen };

    /// <summary>The same where its kind is known. Of several readings with "??" between them, the largest holds.</summary>
    public static Parsed<Row> Read(RuleKey key, RowKind kind, string text, RowContext context)
    {
        if (kind.Name == RuleIds.Name && text.Any(char.IsLetterOrDigit))
            return new(new NameRow(key.Body, text) { Certainty = Certainty.Confirmed, Title = kind.Title });
        var (words, rows) = (new WordCursor(text), new List<Row>());
        words.TakeOpening();
        while (words.Try(() => rows.Count == 0 || words.Take("??") ? One(key, kind, words, context) : null) is { } row)
            rows.Add(row with { Certainty = Certainty.Confirmed, Title = kind.Title });
        var caution = text.Contains("??", StringComparison.Ordinal)
            ? $"It has two readings: {text.Replace("??", "or", StringComparison.Ordinal)}."
            : "";
        return words.Finish(rows.MaxBy(SizeOf) is { } largest ? largest with { Caution = caution } : null);
    }

    /// <summary>By which the larger of two readings is known, or the higher hurdle.</summary>
    public static double SizeOf(Row row) =>
        row switch
        {
            SizeRow size => size.Most ?? int.MaxValue,
            SeatRow seats => seats.Groups.Sum(group => group.Seats > 0 ? group.Seats : SeatGrammar.MostSeats),
            TermRow term => term.Months ?? int.MaxValue,
            TermLimitRow limit => (limit.Terms * (double)NoticeLength.MonthsInAYear) ?? limit.Months ?? int.MaxValue,
            RetirementRow { Yearly: var yearly } => (double)yearly.Number / Math.Max(1, yearly.OutOf),
            IPeriodRow period => period.Length.Days.Least,
            DeliveryRow delivery => delivery.Delay?.Days.Most ?? 0,
            RepeatRow repeat => repeat.Meetings,
            FreeRow { IsFree: false } => 1,
            ConsentRow consent => consent.Bodies.Length,
            // The narrower a right, the higher the hurdle.
            OccasionRow { Kinds: [_, ..] kinds } => 1.0 / kinds.Length,
            ProxyRow { MostHeld: { } most } => 1.0 / most,
            ProxyRow { AreAllowed: false } => int.MaxValue,
            BodyRow or NameRow or OwnSeatRow or MethodRow or RuleRow or ProxyRow or MonthRow => 0,
            PowerRow or DecidersRow or FreeRow or ScopeRow or OccasionRow or EntrenchmentRow => 0,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => 0,
        };

    /// <summary>Moves over the words with which a person may begin any answer.</summary>
    public static void TakeOpening(this WordCursor words)
    {
        words.Take("[it|that] should|must|has [to] be", "[it|we|you] [just|only] need|take|require", "it [is]");
        words.Take("just|actually|now");
    }

    private static Row? One(RuleKey key, RowKind kind, WordCursor words, RowContext context) =>
        key.Id == kind.Name
            ? OfBody(key.Body, kind.Name, words, context)
            : OfDecision(key.Body, key.Id[..^(kind.Name.Length + 1)], kind.Name, words, context);

    private static Row? OfBody(string body, string name, WordCursor words, RowContext context) =>
        name switch
        {
            "size" when new SeatGrammar(words, context).Size() is var (least, most) => new SizeRow(body, least, most),
            RuleIds.Seats when new SeatGrammar(words, context).Groups() is { } groups => new SeatRow(body, [.. groups]),
            "outside" when YesOrNo(words) is { } yes => new OutsideRow(body, yes),
            "electorate" when YesOrNo(words) is { } yes => new ElectorateRow(body, yes),
            "handover" when YesOrNo(words) is { } yes => new HandoverRow(body, yes),
            "unread" when words.Take(RowWording.None) => new GapRow(new(body, name)),
            "term" => Term(body, words),
            "limit" => Limit(body, words),
            RuleIds.Retire when words.Take(RowWording.None, "[all] together") => new GapRow(new(body, name)),
            RuleIds.Retire => Retirement(body, words),
            RuleIds.Sits when words.Take("elected") => new OwnSeatRow(body, HolderSeat.Elected),
            RuleIds.Sits when YesOrNo(words) is { } yes => new OwnSeatRow(body, yes ? HolderSeat.Any : HolderSeat.None),
            "method" when words.Take("proportional [representation]", "stv", "single transferable vote", "cumulative [voting]") =>
                new MethodRow(body, true),
            "method" when words.Take("majority|plurality", "[the] most [vote]", "first past the post") => new MethodRow(body, false),
            // In a window for nominations, the last day counts.
            "lead" when (words.TakeRange()?.Least ?? Delay(words)) is { } length => new LeadRow(body, length),
            "wait" when Delay(words) is { } length => new WaitRow(body, length),
            "meets" when words.Take(RowWording.None) => new IntervalRow(body, new(0, DayKind.Plain)),
            "meets" when (Longest(words) ?? Interval(words)) is { Count: > 0 } length => new IntervalRow(body, length),
            "proxies" => Proxies(body, words),
            "delivery" when words.Take(RowWording.None) => new DeliveryRow(body, null),
            "delivery" when words.TakeRange() is { } range => new DeliveryRow(
                body,
                range.Most is { Hours: { } hours } ? NoticeLength.OfHours(hours) : range.Most ?? range.Least
            ),
            _ => null,
        };

    private static Row? OfDecision(string body, string way, string name, WordCursor words, RowContext context) =>
        name switch
        {
            // "And" would leave open whether each can decide alone.
            "by" when Bodies(words, context, "nobody|none", "[,] or", ",|/|??") is { } bodies => new DecidersRow(way, bodies),
            "needs" when Bodies(words, context, "nobody|none|nothing", "[,] and", ",|plus") is { } bodies => new ConsentRow(
                body,
                way,
                bodies
            ),
            "of" when Bodies(words, context, "all|any [seat]", "[,] and|or", ",|plus|/|??") is { } bodies => new ScopeRow(
                body,
                way,
                [.. bodies.Select(one => one.Id)]
            ),
            "free" when YesOrNo(words) is { } yes => new FreeRow(body, way, yes),
            "at" when words.Take("no meeting") => new OccasionRow(body, way, []) { NeedsMeeting = false },
            "at" when Occasions(words) is { } kinds => new OccasionRow(body, way, [.. kinds]),
            "meetings" when Counted(words, "[consecutive|successive] [meeting]") is <= MostMeetings and var number => new RepeatRow(
                body,
                way,
                number
            ),
            "within" when Within(words) is { } length => new WithinRow(body, way, length),
            _ => null,
        };

    private static ImmutableArray<SeatChooser>? Bodies(WordCursor words, RowContext context, string empty, params string[] links) =>
        words.Take(empty) ? [] : words.TakeBodies(context, links)?.Distinct().ToImmutableArray();

    private static bool? YesOrNo(WordCursor words) =>
        words.Take("yes") ? true
        : words.Take("no") ? false
        : null;

    private static int? Counted(WordCursor words, params string[] nouns)
    {
        var number = words.TakeNumber();
        words.Take(nouns);
        return number > 0 ? number : null;
    }

    private static TermRow? Term(string body, WordCursor words)
    {
        if (words.Take("[for] life"))
            return new(body, null) { IsForLife = true };
        if (words.Take("none|indefinite", "no [fixed] term"))
            return new(body, null);
        words.Take("[they] [are] [elected|serve] [for]");
        var length = Longest(words) ?? Interval(words);
        words.Take("term|each", "at a time");
        return length is { Kind: DayKind.Months, Count: > 0 and var months } ? new(body, months) : null;
    }

    private static TermLimitRow? Limit(string body, WordCursor words)
    {
        if (!words.Sees("no more") && words.Take("no|none [limit]"))
            return new(body, false);
        if (words.Take("yes"))
            return new(body, true);
        words.TakeAtMost();
        TermLimitRow? limit =
            words.TakeLength() is { } length
                ? (length is { Kind: DayKind.Months, Count: > 0 } ? new(body, true) { Months = length.Count } : null)
            : Counted(words, "[full] [consecutive|successive] [full] [term]") is { } terms ? new(body, true, terms)
            : null;
        words.Take("in a row", "running|consecutive|consecutively");
        return limit;
    }

    private static RetirementRow? Retirement(string body, WordCursor words)
    {
        var amount = words.Take("all")
            ? new(1, 1)
            : words.TakeShare() ?? (Counted(words, "seat") is <= SeatGrammar.MostSeats and var seats ? new Quantity(seats) : null);
        words.Take("of [the] seat|member|them");
        var months = words.Try(() =>
            words.Take("[retire] each|every") && words.TakeLength() is { Kind: DayKind.Months, Count: > 0 } length
                ? length.Count
                : (int?)null
        );
        words.Take("[retire] each|every|a|per year", "yearly|annually");
        return amount is { Number: > 0 } some ? new(body, some) { Every = Math.Max(1, (months ?? 0) / NoticeLength.MonthsInAYear) } : null;
    }

    private static NoticeLength? Delay(WordCursor words) => Longest(words) ?? (words.Take("none|0") ? new(0, DayKind.Plain) : null);

    private static NoticeLength? Within(WordCursor words)
    {
        _ = words.Take("within") || words.TakeAtMost();
        return Delay(words);
    }

    // As of two readings, the larger end of a range counts.
    private static NoticeLength? Longest(WordCursor words) => words.TakeRange() is { } range ? range.Most ?? range.Least : null;

    private static NoticeLength? Interval(WordCursor words)
    {
        words.Take("every|once");
        return words.Take("weekly|week") ? new(7, DayKind.Plain)
            : words.Take("monthly|month") ? new(1, DayKind.Months)
            : words.Take("quarterly") ? new(3, DayKind.Months)
            : words.Take("yearly|annually|year") ? new(NoticeLength.MonthsInAYear, DayKind.Months)
            : words.TakeLength();
    }

    private static ProxyRow? Proxies(string body, WordCursor words)
    {
        if (!words.Sees("no more") && words.Take("no|none|0 [proxy] [allowed]", "not allowed|permitted"))
            return new(body, false);
        var isAllowed = words.Take("yes|allowed|permitted");
        var most = words.Try(() =>
        {
            words.Take("[,|(] [but]");
            words.TakeAtMost();
            return Counted(words, "[proxy] per person|member", "[proxy] [each]");
        });
        return isAllowed || most is not null ? new(body, true, most) : null;
    }

    private static List<MeetingKind>? Occasions(WordCursor words)
    {
        if (words.Take("any [meeting]"))
            return [];
        words.Take("[only] [at]");
        var kinds = words.TakeKindsOfMeeting();
        words.Take("only");
        return kinds.Count > 0 ? kinds : null;
    }
}
