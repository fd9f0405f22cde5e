using System.Diagnostics;

namespace Apparat.Reviewing;

/// <summary>Shows the rows that a question is about, each with all its conditions.</summary>
internal sealed class FactAnswers(Inquiry asked, RuleIndex rules)
{
    private readonly LinkWording _names = new(rules.Book);
    private readonly bool _asksWhoChooses = PlainClaim.ChosenBodyIn(asked, rules.Book) is not null;

    private bool HasOneTopic =>
        _asksWhoChooses
        || (
            Inquiry.TopicsIn(asked.Asking).Count(topic => !topic.Any(PassageSearch.IsSubject)) <= 1
            && asked.AskedSubjects.Intersect(DecisionSubjects.All).Count() <= 1
        );

    /// <summary>Null if it is about no row, or if a quotation is the safer answer.</summary>
    public RuleAnswer? Find()
    {
        var rows = AskedRows.For(asked, rules).FindAll(IsStated);
        if (rows is [])
            return null;
        if (!rows.TrueForAll(row => row.IsGiven))
            return IsAskedFor(rows) ? new OpenAnswers(asked, rules).ByWords(rows.SelectMany(row => rules.Of(row))) : null;
        var verdict = new RowVerdict(asked, rules, rows).Find();
        if (verdict is null && !MayShowGiven(rows))
            return null;
        return Show(rows, OpeningOf(verdict, rows), verdict);
    }

    /// <summary>The words that come before the rows, if the question wants a yes or no.</summary>
    public string OpeningOf(string? verdict, List<Row> rows) =>
        verdict switch
        {
            RuleAnswer.No when rows[0] is PowerRow { Key.Body: not BodyIds.Automatic } => "No. The rules give that power only to others. ",
            RuleAnswer.No => "No. ",
            RuleAnswer.Yes => $"That fits {CitationsOf(rows)}. ",
            null when asked.IsYesOrNo => "Check your case against this rule. ",
            _ => "",
        };

    /// <summary>Some rows in words, whatever was asked.</summary>
    public RuleAnswer Show(List<Row> rows, string opening = "", string? verdict = null)
    {
        var sources = rows.SelectMany(row => row.Sources.Concat(rules.Book.LimitsOf(row).All.SelectMany(limit => limit.Sources)));
        return new RuleAnswer(opening + string.Join(' ', rows.Select(Say).Distinct()), verdict).RestingOn(
            rules.Of(sources),
            rows.Min(row => row.Certainty)
        );
    }

    private static string CitationsOf(List<Row> rows) =>
        rows.SelectMany(row => row.Sources).Select(source => source.Citation).Distinct().ToList() is [_, ..] cited
            ? Writing.List(cited)
            : "the rule that you gave";

    private static bool IsStated(Row row) =>
        row is not (GapRow or ProxyRow { AreAllowed: null } or RuleRow { Tie: null, HasCastingVote: null });

    private bool MayShowGiven(List<Row> rows) => HasOneTopic || (asked.IsYesOrNo && HasClosestSentence(rows));

    // The sentences of such guesses go before those that only share words with the question.
    private bool IsAskedFor(List<Row> rows)
    {
        if (!HasOneTopic || asked.Story is not [])
            return false;
        if (rows[0] is TermRow or SizeRow)
            return AskedRows.IsOnlyOn(rows[0], asked, rules);
        return (rows[0] is SeatRow && _asksWhoChooses) || HasClosestSentence(rows);
    }

    private bool HasClosestSentence(List<Row> rows) => rules.Closest(asked, 1).Intersect(rows.SelectMany(row => rules.Of(row))).Any();

    private string Say(Row row) =>
        $"{Describe(row)}{row.Cited}."
        + string.Concat(rules.Book.LimitsOf(row).All.Select(limit => $" {limit.Text}{Excerpt.Cite(limit.Sources)}."));

    private string Describe(Row row)
    {
        var body = _names.The(row.Key.Body);
        return row switch
        {
            PowerRow power => new PowerWording(rules.Book).Say(power),
            SeatRow { Groups: [{ Verb: SeatGroup.VerbOfSitters, Amount: SeatCountQualifier.Rest }] } seats =>
                $"Who sits on {body}: {Describe(seats)}",
            SeatRow seats => $"Who chooses {body}: {Describe(seats)}",
            FirstPeriodRow first => $"Who chooses {body} at first, {first.Period}: {Describe(first.Seats)}",
            TermRow => $"The term of {body}: {FactWording.Of(row)}",
            TermLimitRow => $"The limit on terms for {body}: {FactWording.Of(row)}",
            SizeRow => $"The seats of {body}: {FactWording.Of(row)}",
            ProxyRow { MostHeld: not null } => $"Proxies at a meeting of {body}: {FactWording.Of(row)}",
            ProxyRow proxies => $"Proxies are {(proxies.AreAllowed == true ? "" : "not ")}allowed at a meeting of {body}",
            RuleRow ties => $"On a tie at a meeting of {body}, {FactWording.Of(ties)}",
            BodyRow or NameRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => throw NeverAsked(),
            WaitRow or IntervalRow or DeliveryRow or MonthRow or DecidersRow or WayRow or EntrenchmentRow => throw NeverAsked(),
            OutsideRow or ElectorateRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => throw NeverAsked(),
        };

        UnreachableException NeverAsked() => new($"No question is about a {row.GetType().Name}.");
    }

    private string Describe(SeatRow seats) =>
        seats.Groups is [{ Amount: SeatCountQualifier.Rest, Consent: null, PerBranch: null, By.IsBody: true } all]
            ? _names.The(all.By.Id)
            : FactWording.Of(seats, chooser => _names.The(chooser.Id));
}
