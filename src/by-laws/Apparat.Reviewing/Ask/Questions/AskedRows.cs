namespace Apparat.Reviewing;

/// <summary>Finds the rows that a question without a count is about: a power, seats, a term, a tie or proxies.</summary>
internal static class AskedRows
{
    /// <summary>Empty if it is about none. A <see cref="GapRow"/> says that the document lacks one.</summary>
    public static List<Row> For(Inquiry asked, RuleIndex rules) =>
        asked.Kind == InquiryKind.Other ? [.. Find(asked, rules).OfType<Row>()] : [];

    /// <summary>The decision that it is about, if every rulebook knows that one; else null. This rulebook may have no row for it.</summary>
    public static string? KnownDecisionIn(Inquiry asked) =>
        DecisionIn(asked, NamesChair(asked.Stems) ? BodyIds.Chair : BodyIds.Board) is { } decision
        && RuleIds.KnownDecisions.Contains(decision)
            ? decision
            : null;

    /// <summary>Whether it names nobody but the body of a row. In "How many members does it have?" the members are its own.</summary>
    public static bool IsOnlyOn(Row row, Inquiry asked, RuleIndex rules) =>
        rules
            .Scopes.Register.PartiesIn(asked.Tokens)
            .Where(party => party != BodyIds.Members || row is not SizeRow || asked.Stems is not ["how", _, "member", ..])
            .SequenceEqual([row.Key.Body]);

    /// <summary>Whether a row was given for the very matter of a question, and not only as a general rule.</summary>
    public static bool IsGivenFor(this RuleRow row, Inquiry asked) =>
        row.IsGiven && (row.Id == asked.Matter?.Name || asked.Way is not null || row.Key.Case == MeetingKind.Adjourned);

    private static Row?[] Find(Inquiry asked, RuleIndex rules)
    {
        var book = rules.Book;
        if (PlainClaim.ChosenBodyIn(asked, book) is { } chosen)
            return SeatsOf(chosen, book);
        var seated =
            asked.Holder.IsFurther ? asked.Body!
            : NamesChair(asked.Stems) ? BodyIds.Chair
            : BodyIds.Board;
        return (PlainClaim.AskedIn(asked, book)?.Rule ?? RuleNamedIn(asked, seated)) switch
        {
            RuleIds.Tie => [.. TiesFor(asked, rules)],
            PlainClaim.Proxies => [book.Find<ProxyRow>(asked.Subjects.Contains(Subject.Board) ? BodyIds.Board : BodyIds.Members)],
            RuleIds.Elect => SeatsOf(asked.Holder.IsFurther ? seated : BodyIds.Board, book),
            RuleIds.ElectChair => SeatsOf(BodyIds.Chair, book),
            { } decision => [.. book.Rows.Where(row => row is PowerRow or GapRow && row.Id == decision)],
            null when asked.Subjects.Contains(Subject.Limit) => [book.Find<TermLimitRow>(seated)],
            // SeatAnswers has the size and the term of a further body.
            null when asked.Holder.IsFurther => [],
            null when asked.Cues.Contains(Cue.AskTerm) => [book.Find<TermRow>(seated)],
            null when asked.Cues.Contains(Cue.AskSize) => [book.Find<SizeRow>(BodyIds.Board)],
            null => [],
        };
    }

    private static bool NamesChair(string[] stems) => AbsenceReader.OfficesIn(stems).Contains(BodyIds.Chair);

    private static string? RuleNamedIn(Inquiry asked, string seated) =>
        asked.Subjects.Contains(Subject.Tie) ? RuleIds.Tie
        : asked.Subjects.Contains(Subject.Proxy) ? PlainClaim.Proxies
        : DecisionIn(asked, seated);

    private static string? DecisionIn(Inquiry asked, string seated) =>
        asked.Matter switch
        {
            Subject.Elect or Subject.Nominate when asked.Subjects.Contains(Subject.Limit) => null,
            Subject.Elect when !asked.Cues.Contains(Cue.AskElects) => null,
            Subject.Elect or Subject.Remove => RuleIds.On(asked.Matter.Value.Name, IsDoneToChair(asked) ? seated : BodyIds.Board),
            var matter => matter?.Name,
        };

    // Somebody who is named before the verb is the one who acts.
    private static bool IsDoneToChair(Inquiry asked) =>
        NamesChair(asked.Asking[(PhraseList.Subjects.StartOf(asked.Matter!.Value, asked.Asking) ?? 0)..]);

    private static Row?[] SeatsOf(string body, Rulebook book) =>
        book.FirstPeriodOf(body) is { } first ? [first, book.Find<SeatRow>(body)] : [book.SeatsOf(body)];

    private static IEnumerable<RuleRow> TiesFor(Inquiry asked, RuleIndex rules)
    {
        string[] bodies = asked.Body is { } named ? [named] : [BodyIds.Members, BodyIds.Board];
        return bodies.Select(body => rules.Decisions(body, asked.Occasion).Ties).Where(row => row.HasFigure || !row.Sources.IsEmpty);
    }
}
