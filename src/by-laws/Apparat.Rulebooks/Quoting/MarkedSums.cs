using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.Rulebooks;

/// <summary>Does the sums on the marked numbers of clauses. It weighs no word beside them, so each share gets every whole that is known.</summary>
/// <param name="part">What the topic is about; null if its numbers are only named.</param>
/// <param name="form">The user's day and numbers.</param>
internal sealed class MarkedSums(MeetingRuleKind? part, MeetingForm form)
{
    /// <summary>A longer period says how often a meeting is held, or how long a term lasts.</summary>
    private const int LongestNotice = 150;

    private readonly MeetingTally _tally = form.Tally;

    public static MarkedSums None { get; } = new(null, new(default, new(), []));

    private bool HasFacts => part is null or MeetingRuleKind.Deadline ? form.Day is not null : Wholes is not [];

    private string Voters => form.Kind == MeetingKind.Board ? "in office" : "members";

    private List<Whole> Wholes => field ??= [.. WholesOf(part).Where(whole => whole.Size > 0)];

    public OpenTopic Topic(string question, IEnumerable<NumberedClause> clauses) =>
        new(question, [.. clauses.Select(clause => clause.With(HasFacts || Told() is not "" ? [.. SumsOn(clause)] : []))], Told());

    private IEnumerable<MarkedSum> SumsOn(NumberedClause clause)
    {
        var counted = Array.ConvertAll(clause.Numbers, number => (Number: number, Sum: SumOn(number, clause.TextOf(number))));
        var sums = counted.Select(one => one.Sum).OfType<MarkedSum>().Distinct().OrderBy(sum => sum.Day).ToList();
        if (Array.Exists(counted, one => one is { Sum.Day: not null, Number.Period.Kind: not DayKind.Clear }))
            sums.Add(new("A day earlier, if the day of sending does not count."));
        var left = counted.Where(one => one.Sum is null).Select(one => Named(clause.TextOf(one.Number))).Distinct().ToList();
        return left is [] ? sums : sums.Append(new($"The clause {(sums is [] ? "" : "also ")}has {Writing.List(left)}."));

        static string Named(string words) => words.All(char.IsAsciiDigit) ? words : $"“{words}”";
    }

    private MarkedSum? SumOn(MarkedNumber number, string words) =>
        number switch
        {
            { Period: { Kind: not DayKind.Own, Hours: null, NominalDays: <= LongestNotice } period }
                when part == MeetingRuleKind.Deadline && form.Day is { } day => number.IsUpperBound
                ? OnPeriod(period, day) with
                {
                    Day = null,
                }
                : OnPeriod(period, day),
            { Amount: { IsShare: true } share } when share.Number < share.OutOf && Wholes is not [] => OnShare(share, number.Plus, words),
            _ => null,
        };

    private MarkedSum OnPeriod(NoticeLength period, DateOnly day)
    {
        var week = period.Kind == DayKind.Working ? $" (Monday to Friday{(form.Holidays is [] ? "" : ", without your holidays")})" : "";
        var last = DayCount.Before(day, period.Count, period.Kind, form.Holidays);
        return new($"{period}{week} before {DateText.Said(day)} is {DateText.Said(last)}.")
        {
            Day = DayCount.SafelyBefore(day, period.Count, period.Kind, form.Holidays),
        };
    }

    private MarkedSum OnShare(Quantity share, int plus, string words)
    {
        var name =
            share == Quantity.Majority ? "A majority"
            : plus > 0 ? Writing.Capital(NumberWords.Share(share.Number, share.OutOf))
            : Writing.Capital(words);
        return new(
            string.Join(
                ' ',
                Wholes.Select(whole => $"{name} of {Figure(whole.Size)} {whole.Name}{Added()} is {PartOf(whole.Size, whole.Step)}.")
            )
        );

        string Added() => plus > 0 ? $", plus {plus}," : "";

        string PartOf(decimal size, decimal step)
        {
            var (exact, rounded) = ((share.Number * size / share.OutOf) + plus, new RequiredCount(share).Limit(size, step, false) + plus);
            return share.MoreThan || exact == rounded
                ? Figure(rounded)
                : $"{(exact == Math.Round(exact, 2) ? "" : "about ")}{Figure(Math.Round(exact, 2))} ({Figure(rounded)} if rounded up)";
        }
    }

    private IEnumerable<Whole> WholesOf(MeetingRuleKind? counted)
    {
        if (counted is not (MeetingRuleKind.Quorum or MeetingRuleKind.Majority or MeetingRuleKind.Request))
            yield break;
        if (counted == MeetingRuleKind.Majority)
        {
            var (least, most) = _tally.Range(MeetingNumber.Cast, heads: false);
            if (least == most && _tally is not { Yes: null, Cast: null, Candidates: [] })
                yield return new(least, "votes cast", _tally.Step);
            var (inPerson, byProxy) = Attendance;
            if (inPerson is null && _tally.Abstain > 0)
                yield return new(_tally.Yes + _tally.No + _tally.Abstain ?? 0, "who voted or abstained");
            var (present, step) = _tally.Weights is null ? ("present", 1) : ("votes present", _tally.Step);
            yield return new(inPerson ?? 0, byProxy > 0 ? $"{present} in person" : present, step);
            if (byProxy > 0)
                yield return new(inPerson + byProxy ?? 0, $"{present} or by proxy", step);
        }
        yield return new(_tally.Delegates ?? 0, "delegates");
        if (_tally.Weights is null || counted != MeetingRuleKind.Majority)
            yield return new(_tally.Members ?? 0, Voters);
        if (_tally.Vacancies > 0)
            yield return new(_tally.Members + _tally.Vacancies ?? 0, "seats");
        yield return new(_tally.Weights?.All ?? 0, "votes in all", _tally.Step);
    }

    private (decimal? InPerson, decimal ByProxy) Attendance =>
        _tally.Weights is { } weights ? (weights.InPerson, weights.ByProxy) : (_tally.Present - _tally.Guests, _tally.Proxies);

    private string Told()
    {
        if (part == MeetingRuleKind.Deadline && form is { Sent: { } sent, Day: { } day } && sent <= day)
            return $"{DateText.Said(sent)} is {Writing.Count(day.DayNumber - sent.DayNumber, "day")} before {DateText.Said(day)}.";
        (decimal? Number, string Name)[] numbers = part switch
        {
            MeetingRuleKind.Quorum =>
            [
                (_tally.Present - _tally.Guests, _tally.Guests > 0 ? "present with a vote" : "present"),
                (Some(_tally.Proxies), "by proxy"),
                (_tally.Weights?.InPerson, "votes present"),
                (Some(_tally.Weights?.ByProxy), "votes by proxy"),
            ],
            MeetingRuleKind.Majority when !form.IsAtBest =>
            [
                .. _tally.Candidates.Where(_ => !form.IsUnopposed).Select(one => ((decimal?)one.Votes, $"for {one.Name}")),
                (_tally.Yes, "for"),
                (_tally.No, "against"),
                (Some(_tally.Abstain), "abstaining"),
            ],
            MeetingRuleKind.Request => [(_tally.Signed, _tally.Signed == 1 ? "signature" : "signatures")],
            _ => [],
        };
        var told = numbers.Where(one => one.Number is not null).Select(one => $"{Figure(one.Number!.Value)} {one.Name}").ToList();
        return told is [] ? "" : $"You have {Writing.List(told)}.";

        static decimal? Some(decimal? number) => number > 0 ? number : null;
    }

    /// <param name="Size">Zero if it is not known.</param>
    /// <param name="Name">It follows the size.</param>
    /// <param name="Step">A share is rounded to this: a person, or the least weight of a vote.</param>
    private sealed record Whole(decimal Size, string Name, decimal Step = 1);
}
