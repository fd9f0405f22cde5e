namespace Apparat.Tallying;

/// <summary>The one count of a real meeting's quorums, motions and elections: a function of a rule and the facts, which reads no document.</summary>
public static class MeetingCount
{
    /// <summary>Tests the quorum, and then the votes or the candidates' totals.</summary>
    /// <exception cref="ArgumentException">A test has a negative amount, or a share above the whole.</exception>
    public static CountResult Of(CountRule rule, MeetingTally facts)
    {
        if (rule.Quorum.Concat(rule.Majority).Any(t => t.Amount.Number < 0 || (t.Amount.OutOf != 0 && t.Amount.Number > t.Amount.OutOf)))
            throw new ArgumentException("An amount must be a number from 0, or a share from 0 to 1.", nameof(rule));
        if (facts.FindContradiction() is { } contradiction)
            return new(CountVerdict.Open, [], []) { Contradiction = contradiction };
        var quorum = Apply(rule.Quorum, facts);
        var votes = facts.Candidates.IsEmpty ? CountMotion(rule.Majority, facts) : CountElection(rule.Majority, facts);
        var hasVoted = votes.Verdict != CountVerdict.Open || votes.Majority.Any(r => r.Had is not null);
        return AllHold(quorum) switch
        {
            false => new(CountVerdict.NoQuorum, quorum, votes.Majority),
            // Too few votes are too few with or without a quorum.
            null when votes.Verdict is not (CountVerdict.Lost or CountVerdict.NobodyElected) => new(
                CountVerdict.Open,
                quorum,
                votes.Majority
            ),
            true when !hasVoted && !quorum.IsEmpty => new(CountVerdict.Quorate, quorum, votes.Majority),
            _ => votes with { Quorum = quorum },
        };
    }

    /// <summary>The quorum alone. Votes only show who was there.</summary>
    internal static CountResult OfQuorum(ImmutableArray<CountTest> tests, MeetingTally facts, string voter)
    {
        ImmutableArray<CountedTest> results = [.. tests.Select(test => Apply(test, facts, voter))];
        return new(
            AllHold(results) is not { } holds ? CountVerdict.Open
                : holds ? CountVerdict.Quorate
                : CountVerdict.NoQuorum,
            results,
            []
        );
    }

    /// <summary>One test. A number that is missing does no harm if every value that it could have gives the same result.</summary>
    internal static CountedTest Apply(CountTest test, MeetingTally facts, string voter = "member")
    {
        var isWeighted = facts.Weights is not null && !test.CountsHeads;
        var (count, step) = (test.Required, test.CountsHeads ? 1 : facts.Step);
        var had = facts.Range(test.Counted, test.CountsHeads);
        var whole = test.Amount.IsShare ? facts.Range(test.Of, test.CountsHeads) : (0, 0);
        if (test.LeavesOut > 0 && !isWeighted)
            whole = (Math.Max(0, whole.Least - test.LeavesOut), whole.Most is { } most ? Math.Max(0, most - test.LeavesOut) : null);
        decimal? Limit(decimal? size) => size is { } known ? count.Limit(known, step, test.AtMost) : null;
        var (low, high) = (Limit(whole.Least), Limit(whole.Most) ?? (test.TakesFewer ? test.OrNumber : null));
        var (isUnder, isOver) = test.AtMost ? (had.Most <= low, had.Least > high) : (had.Most < low, had.Least >= high);
        bool? holds = isUnder || isOver ? isUnder == test.AtMost : null;

        // Before a vote, the chair wants to know what it takes if everybody votes.
        var isForecast =
            test.Of == MeetingNumber.Cast && facts.Range(MeetingNumber.Present, test.CountsHeads) is var room && room.Least == room.Most;
        var (size, proviso) =
            whole.Least == whole.Most ? (whole.Least, "")
            : isUnder ? (whole.Least, " Of a larger number it is no fewer.")
            : isOver && whole.Most is null ? (null, $"The clause never asks for more than {test.OrNumber}.")
            : isOver || isForecast
                ? (whole.Most, test.Of == MeetingNumber.Cast ? " That is if all of them vote." : " That is if all of them come.")
            : ((decimal?)null, "");
        var ofWhom =
            whole.Least != whole.Most && isUnder && test.Of != MeetingNumber.Cast ? "who took part"
            : test.LeavesOut > 0 && !isWeighted ? "others"
            : NameOf(test.Of, isWeighted, voter);
        var sum = size is { } of ? count.ShowSum(of, ofWhom, step, test.AtMost) : "";
        return new(test, holds, Limit(size) ?? (isOver ? high : null), had.Least == had.Most || isOver ? had.Least : null, sum + proviso)
        {
            Missing =
                holds is not null ? null
                : size is null || had.Least == had.Most ? test.Of
                : test.Counted,
        };
    }

    private static ImmutableArray<CountedTest> Apply(ImmutableArray<CountTest> tests, MeetingTally facts) =>
        [.. tests.Select(test => Apply(test, facts))];

    private static bool? AllHold(ImmutableArray<CountedTest> results) =>
        results.Aggregate((bool?)true, (all, result) => all & result.Holds);

    private static CountResult CountMotion(ImmutableArray<CountTest> tests, MeetingTally facts)
    {
        var results = Apply(tests, facts);
        var isTied =
            facts.Yes > 0
            && facts.Yes == facts.No
            && AllHold(Apply(tests, facts with { Yes = facts.Yes + facts.Step, Cast = null })) == true;
        var verdict = (tests.IsEmpty ? null : AllHold(results)) switch
        {
            null => CountVerdict.Open,
            true => CountVerdict.Carried,
            false => isTied ? CountVerdict.Tied : CountVerdict.Lost,
        };
        return new(verdict, [], results);
    }

    private static CountResult CountElection(ImmutableArray<CountTest> tests, MeetingTally facts)
    {
        var ranked = facts
            .Candidates.OrderByDescending(c => c.Votes)
            .Select(c => (c.Name, c.Votes, Results: Apply(tests, facts with { Yes = c.Votes })))
            .ToList();
        if (ranked.Exists(c => AllHold(c.Results) is null))
            return new(CountVerdict.Open, [], ranked.Find(c => AllHold(c.Results) is null).Results);
        var forNobody = facts.Candidates.Where(c => c.IsNobody).Sum(c => c.Votes);
        var enough = ranked.FindAll(c => c.Votes > forNobody && AllHold(c.Results) == true);
        // The best of those who are left out.
        var bar = enough.Count > facts.Places ? enough[facts.Places].Votes : 0;
        var elected = enough.FindAll(c => c.Votes > bar);
        var tied = enough.FindAll(c => c.Votes == bar && elected.Count < facts.Places);
        var verdict =
            tied.Count > 0 ? CountVerdict.Tied
            : elected.Count > 0 ? CountVerdict.Elected
            : CountVerdict.NobodyElected;
        return new(verdict, [], ranked[0].Results) { Elected = [.. elected.Select(c => c.Name)], Tied = [.. tied.Select(c => c.Name)] };
    }

    private static string NameOf(MeetingNumber number, bool isWeighted, string voter) =>
        number switch
        {
            MeetingNumber.Members or MeetingNumber.Seats when isWeighted => "votes in all",
            MeetingNumber.Members => $"{voter}s",
            MeetingNumber.Seats => "seats",
            MeetingNumber.InPerson => isWeighted ? "votes present in person" : "present in person",
            MeetingNumber.Present => isWeighted ? "votes present" : "present",
            MeetingNumber.Cast => "votes cast",
            MeetingNumber.Yes => "votes in favour",
            MeetingNumber.No => "votes against",
            MeetingNumber.Abstain => "abstentions",
            MeetingNumber.Signed => "signatures",
            _ => "meetings",
        };
}
