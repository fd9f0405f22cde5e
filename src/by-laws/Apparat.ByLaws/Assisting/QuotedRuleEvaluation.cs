namespace Apparat.ByLaws;

/// <summary>One test worked out. <paramref name="Holds"/> is null while a fact is missing.</summary>
internal sealed record EvaluatedCondition(QuotedCondition Test, bool? Holds, string Sum, string? Doubt);

/// <summary>Makes rows of an assistant's tests, and words what <see cref="MeetingPlanner"/> finds.</summary>
internal sealed class QuotedRuleEvaluation
{
    private static readonly ResolvedMeetingRules NoOtherRules = Rulebook.Merge([], []).Meeting(BodyIds.Members);

    private readonly ToolArguments _given;
    private readonly RuleRow _quorum;
    private readonly RuleRow _majority;
    private readonly CountView _count;

    /// <param name="document">It must have every quotation.</param>
    /// <param name="call">Has the facts and the tests.</param>
    public QuotedRuleEvaluation(QuotableDocument document, ToolArguments call)
    {
        _given = call.Part("facts");
        Facts = new(_given, call.Parts("tests"));
        var tests = Array.ConvertAll(call.Parts("tests"), test => new QuotedCondition(test, document.Find(test.Text("quote")!)!, Facts));
        var heads = tests.Where(test => test.Count is not null).ToLookup(test => test.IsQuorum, test => test.Count!);
        (_quorum, _majority) = (RowOf(MeetingRuleKind.Quorum, [.. heads[true]]), RowOf(MeetingRuleKind.Majority, [.. heads[false]]));
        _count = Plan(Facts.Tally).Count(new ResolvedDecision(_majority, _quorum, NoOtherRules.Notice));
        Tests = Array.ConvertAll(tests, test =>
            (test.Period is { } period ? Say(test, period) : Say(test)) with
            {
                Doubt = test.Doubt(tests),
            }
        );
    }

    public CountFactTranslator Facts { get; }

    public EvaluatedCondition[] Tests { get; }

    /// <summary>Whether the votes are tied, with or without a quorum.</summary>
    public bool IsTied => Plan(Facts.Tally).Count(_majority).Verdict == CountVerdict.Tied;

    public bool LacksQuorum => !_quorum.HasFigure && CountsVotes;

    /// <summary>Null while a fact is missing.</summary>
    public string? Verdict =>
        _count.Verdict switch
        {
            _ when Tests.Any(test => test is { Test.Period: not null, Holds: false }) => "Not valid: a period was not kept.",
            CountVerdict.NoQuorum => Tests.Any(test => test is { Holds: false, Test: { IsQuorum: true, AtMost: false } })
                ? "No quorum: the meeting cannot decide."
                : "Too many.",
            CountVerdict.Tied => "Tied: it is lost, unless somebody has a casting vote.",
            _ when Tests.Any(test => test.Holds == false) => Facts.Tally.Yes is null ? "Not enough." : "Lost.",
            _ when Tests.Any(test => test.Holds is null) => Fewest,
            CountVerdict.Carried when CountsVotes => "Carried: every test holds.",
            _ => "Enough: every test holds.",
        };

    /// <summary>What it takes, where there is no verdict.</summary>
    public string Outlook =>
        $"{string.Join(' ', Tests.Where(test => test.Holds is null).Select(test => test.Sum))} For a verdict, give {Writing.List(Missing.Select(fact => $"\"{fact}\""))}.";

    /// <summary>Each reading of a quotation that would give another result.</summary>
    public IEnumerable<string> Rivals =>
        from test in Tests.Index()
        from rival in test.Item.Test.Rivals.Distinct()
        let counted = CountAlone(rival)
        let own = CountAlone(test.Item.Test.Count!)
        where
            own.Holds is null
                ? counted.Needed is not null && own.Needed is not null && counted.Needed != own.Needed
                : counted.Holds == !own.Holds
        select $"Test {test.Index + 1} can be read another way{(counted.Holds is { } holds ? $", and then {(holds ? "holds" : "fails")}" : "")}. {counted.Sum}";

    private bool CountsVotes => _majority.Readings.Any(reading => reading.Tests.Any(test => test.Counted == MeetingNumber.Yes));

    private IEnumerable<string> Missing =>
        _count
            .Tests.Select(test => test.Missing)
            .OfType<MeetingNumber>()
            .SelectMany(number => CountFactTranslator.NameOf(number).Split(" and "))
            .Concat(Tests.Any(test => test.Test.Period is not null) ? ["sent", "meeting"] : [])
            .Where(fact => !_given.Has(fact))
            .Distinct()
            .DefaultIfEmpty("members");

    // Where nobody says who comes, the smallest meeting that may decide.
    private MeetingTally? Smallest =>
        Facts.Tally is { Present: null, Yes: null, No: null, Abstain: null, Proxies: 0 } tally
        && Plan(tally).FewestPresent(_quorum, _majority) is { } fewest
            ? tally with
            {
                Present = fewest,
            }
            : null;

    private string? Fewest =>
        Smallest switch
        {
            null => null,
            var tally when tally.Present > tally.Members =>
                $"Nobody can carry it: it takes {tally.Present}, and there are only {tally.Members}.",
            var tally when Plan(tally).Count(_majority).Needed is { } yes =>
                $"The fewest who can carry it are {RequiredCount.Figure(yes)}, if {tally.Present} are present and all of them vote.",
            var tally => _majority.HasFigure ? null : $"The quorum is {tally.Present}.",
        };

    private static RuleRow RowOf(MeetingRuleKind part, ImmutableArray<CountTest> tests) =>
        new(new(BodyIds.Members, part == MeetingRuleKind.Quorum ? RuleIds.Quorum : RuleIds.Ordinary), part)
        {
            Readings = tests.IsEmpty ? [] : [new(tests)],
            Certainty = Certainty.ReadByModel,
        };

    private static RuleRow RowOf(NoticeLength period, bool isLongest) =>
        NoOtherRules.Notice with
        {
            Times = [isLongest ? new(new(0, DayKind.Plain), period) : new(period, null)],
            Certainty = Certainty.ReadByModel,
        };

    private static string Said(DateOnly date) => $"{date.DayOfWeek} {DateText.Said(date)}";

    private static MeetingPlanner Plan(MeetingTally tally) => new(NoOtherRules, new(NoOtherRules.Kind, tally, []));

    private CountedTest CountAlone(CountTest test) =>
        Plan(Smallest is { } tally && tally.FindContradiction() is null ? tally : Facts.Tally)
            .Count(RowOf(MeetingRuleKind.Majority, [test]))
            .Tests[0];

    private EvaluatedCondition Say(QuotedCondition quoted)
    {
        var test = quoted.Count!;
        var counted = _count.Tests.First(result => result.Test == test);
        var sum = (counted.Needed is null ? CountAlone(test) : counted).Sum;
        if (sum.Length == 0)
            sum = $"It takes {test.Required.InWords} of \"{CountFactTranslator.NameOf(test.Of)}\", which is not known.";
        var proxies = test.Counted == MeetingNumber.Present && Facts.Tally.Proxies > 0 ? " with proxies" : "";
        var had = counted.Had is { } number
            ? $" Counted: {RequiredCount.Figure(number)} ({CountFactTranslator.NameOf(test.Counted)}{proxies})."
            : "";
        return new(quoted, counted.Holds, sum.Trim() + had, null);
    }

    private EvaluatedCondition Say(QuotedCondition quoted, NoticeLength period)
    {
        var form = new MeetingForm(NoOtherRules.Kind, new(), _given.Days("holidays"), _given.Day("meeting"), Sent: _given.Day("sent"));
        var (planner, row) = (new MeetingPlanner(NoOtherRules, form), RowOf(period, quoted.AtMost));
        if (planner.Date(row) is not { Window: { } window } deadline)
            return new(quoted, null, SayDayOf("the meeting") ?? $"The period is {period}.", null);
        var sum =
            $"With {period} before {Said(form.Day!.Value)}, the {(quoted.AtMost ? "first" : "last")} day to send is {Said(window.First ?? window.Last)}.";
        // A longest period is as often a deadline after an event.
        if (quoted.AtMost)
            sum = $"{sum} {SayDayOf("what follows")}".TrimEnd();
        else if (window.Safe != window.Last && !(form.Sent <= window.Safe) && !deadline.IsMissed)
            sum += $" If neither that day nor the meeting's counts, it is {Said(window.Safe)}.";
        return new(quoted, form.Sent is null ? null : !deadline.IsMissed, sum, null);

        string? SayDayOf(string what) =>
            form.Sent is { } sent && planner.DaysAfter(sent, row) is var (first, last)
                ? $"With {period} from {Said(sent)}, the {(quoted.AtMost ? "last" : "first")} day for {what} is {Said(last ?? first)}."
                : null;
    }
}
