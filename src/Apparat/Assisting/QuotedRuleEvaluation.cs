using Apparat.ByLaws.Figures;
using Apparat.English;
using Apparat.Tallying;

namespace Apparat.Assisting;

/// <summary>One test worked out. <paramref name="Holds"/> is null while a fact is missing.</summary>
internal sealed record EvaluatedCondition(QuotedCondition Test, bool? Holds, string Sum, string? Doubt);

/// <summary>Puts an assistant's tests to <see cref="MeetingCount"/> and <see cref="DayCount"/>, and words what comes of them.</summary>
internal sealed class QuotedRuleEvaluation
{
    private readonly ToolArguments _given;
    private readonly CountRule _rule;
    private readonly CountResult _result;

    /// <param name="document">It must have every quotation.</param>
    /// <param name="call">Has the facts and the tests.</param>
    public QuotedRuleEvaluation(QuotableDocument document, ToolArguments call)
    {
        _given = call.Part("facts");
        Facts = new(_given, call.Parts("tests"));
        var tests = Array.ConvertAll(call.Parts("tests"), test => new QuotedCondition(test, document.Find(test.Text("quote")!)!, Facts));
        _rule = new()
        {
            Quorum = [.. tests.Where(test => test.IsQuorum).Select(test => test.Count!)],
            Majority = [.. tests.Where(test => !test.IsQuorum).Select(test => test.Count).OfType<CountTest>()],
        };
        _result = MeetingCount.Of(_rule, Facts.Tally);
        Tests = Array.ConvertAll(
            tests,
            test => (test.Period is { } period ? CountDays(test, period) : CountHeads(test)) with { Doubt = test.Doubt(tests) }
        );
    }

    public CountFactTranslator Facts { get; }

    public EvaluatedCondition[] Tests { get; }

    /// <summary>Whatever is known of the quorum.</summary>
    public bool IsTied => MeetingCount.Of(new CountRule { Majority = _rule.Majority }, Facts.Tally).Verdict == CountVerdict.Tied;

    public bool LacksQuorum => _rule.Quorum.IsEmpty && _rule.Majority.Any(test => test.Counted == MeetingNumber.Yes);

    /// <summary>Null while a fact is missing.</summary>
    public string? Verdict =>
        Tests.Any(test => test is { Test.Period: not null, Holds: false }) ? "Not valid: a period was not kept."
        : _result.Verdict == CountVerdict.NoQuorum
            ? (
                _result.Quorum.Any(result => result is { Holds: false, Test.AtMost: false })
                    ? "No quorum: the meeting cannot decide."
                    : "Too many."
            )
        : IsTied ? "Tied: it is lost, unless somebody has a casting vote."
        : Tests.Any(test => test.Holds == false) ? (Facts.Tally.Yes is null ? "Not enough." : "Lost.")
        : Tests.All(test => test.Holds == true) ? (_result.Needed is null ? "Enough: every test holds." : "Carried: every test holds.")
        : Fewest;

    /// <summary>What it takes, where there is no verdict.</summary>
    public string Outlook =>
        $"{string.Join(' ', Tests.Where(test => test.Holds is null).Select(test => test.Sum))} For a verdict, give {Writing.List(Missing.Select(fact => $"\"{fact}\""))}.";

    /// <summary>Each reading of a quotation that would give another result.</summary>
    public IEnumerable<string> Rivals =>
        from test in Tests.Index()
        from rival in test.Item.Test.Rivals.Distinct()
        let counted = MeetingCount.Apply(rival, Smallest ?? Facts.Tally)
        let own = MeetingCount.Apply(test.Item.Test.Count!, Smallest ?? Facts.Tally)
        where
            own.Holds is null
                ? counted.Needed is not null && own.Needed is not null && counted.Needed != own.Needed
                : counted.Holds == !own.Holds
        select $"Test {test.Index + 1} can be read another way{(counted.Holds is { } holds ? $", and then {(holds ? "holds" : "fails")}" : "")}. {counted.Sum}";

    private IEnumerable<string> Missing =>
        _result
            .Missing.SelectMany(number => CountFactTranslator.NameOf(number).Split(" and "))
            .Concat(Tests.Any(test => test.Test.Period is not null) ? ["sent", "meeting"] : [])
            .Where(fact => !_given.Has(fact))
            .Distinct()
            .DefaultIfEmpty("members");

    // Where nobody says who comes, the smallest meeting that may decide.
    private MeetingTally? Smallest =>
        Facts.Tally is { Present: null, Yes: null, No: null, Abstain: null, Proxies: 0 } tally
        && !_result.Quorum.IsEmpty
        && _result.Quorum.All(result => result is { Needed: not null, Test.AtMost: false })
            ? tally with
            {
                Present = (int)_result.Quorum.Concat(_result.Majority.Where(r => r.Test.Counted == MeetingNumber.Yes)).Max(r => r.Needed)!,
            }
            : null;

    private string? Fewest =>
        Smallest is not { } tally ? null
        : tally.Present > tally.Members ? $"Nobody can carry it: it takes {tally.Present}, and there are only {tally.Members}."
        : MeetingCount.Of(_rule, tally).Needed is { } yes
            ? $"The fewest who can carry it are {RequiredCount.Figure(yes)}, if {tally.Present} are present and all of them vote."
        : _rule.Majority.IsEmpty ? $"The quorum is {tally.Present}."
        : null;

    private EvaluatedCondition CountHeads(QuotedCondition test)
    {
        var counted = _result.Quorum.Concat(_result.Majority).First(result => result.Test == test.Count);
        var sum = counted.Needed is null && Smallest is { } tally ? MeetingCount.Apply(test.Count!, tally).Sum : counted.Sum;
        if (sum.Length == 0)
            sum = $"It takes {test.Count!.Required.InWords} of \"{CountFactTranslator.NameOf(test.Count.Of)}\", which is not known.";
        var had = counted.Had is { } number
            ? $" Counted: {RequiredCount.Figure(number)} ({CountFactTranslator.NameOf(test.Count!.Counted)}{(test.Count.Counted == MeetingNumber.Present && Facts.Tally.Proxies > 0 ? " with proxies" : "")})."
            : "";
        return new(test, counted.Holds, sum.Trim() + had, null);
    }

    private EvaluatedCondition CountDays(QuotedCondition test, NoticeLength period)
    {
        var (sent, meeting, holidays) = (_given.Day("sent"), _given.Day("meeting"), _given.Days("holidays"));
        if (meeting is not { } day)
            return new(test, null, sent is null ? $"The period is {period}." : CountForward("the meeting"), null);
        var (limit, safe) = (Limit(day), DayCount.SafelyBefore(day, period.Count, period.Kind, holidays));
        var sum = $"With {period} before {Said(day)}, the {(test.AtMost ? "first" : "last")} day to send is {Said(limit)}.";
        // A longest period is as often a deadline after an event.
        if (test.AtMost && sent is not null)
            sum += $" {CountForward("what follows")}";
        if (!test.AtMost && safe != limit && !(sent <= safe) && !(sent > limit))
            sum += $" If neither that day nor the meeting's counts, it is {Said(safe)}.";
        return new(
            test,
            sent is null ? null
                : test.AtMost ? sent >= limit && sent <= day
                : sent <= limit,
            sum,
            null
        );

        string CountForward(string what)
        {
            var days = Enumerable.Range(0, 32 * (period.Count + holidays.Length + 1)).Select(sent!.Value.AddDays);
            var found = test.AtMost ? days.TakeWhile(later => Limit(later) <= sent).Last() : days.First(later => Limit(later) >= sent);
            return $"With {period} from {Said(sent.Value)}, the {(test.AtMost ? "last" : "first")} day for {what} is {Said(found)}.";
        }

        // Two months from 30 November end on 30 January, although two months before the 31st is 30 November too.
        DateOnly Limit(DateOnly end)
        {
            var start = DayCount.Before(end, period.Count, period.Kind, holidays);
            return test.AtMost && period.Kind == DayKind.Months && start.Day < end.Day ? start.AddDays(1) : start;
        }

        static string Said(DateOnly date) => $"{date.DayOfWeek} {DateText.Said(date)}";
    }
}
