using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>One way to take the words of a quorum, a majority or a request.</summary>
/// <param name="Tests">All must hold. An election without any goes to the most votes.</param>
internal sealed record CountReading(params ImmutableArray<CountTest> Tests)
{
    public static readonly CountReading PlainMajority = new(new CountTest(MeetingNumber.Yes, Quantity.Majority, MeetingNumber.Cast));

    /// <summary>Whether the words leave open if proxies count towards the quorum.</summary>
    public bool IsOpenOnProxies { get; init; }

    /// <summary>Whether the ballots rank the candidates. Apparat does not count those.</summary>
    public bool IsRanked { get; init; }

    /// <summary>Whether those who may vote are the delegates of a conference.</summary>
    public bool CountsDelegates { get; init; }

    /// <summary>What one of them is called.</summary>
    [JsonIgnore]
    public string Voter => CountsDelegates ? "delegate" : "member";

    /// <summary>Whether the motion passes unless its test of the votes against is met.</summary>
    public bool IsRejection => Tests is [{ Counted: MeetingNumber.No, AtMost: false }];

    /// <summary>The ways to take a majority of some body: one for each base that its words leave open.</summary>
    public static IEnumerable<CountReading> OfMajority(RequiredCount count, string body)
    {
        MeetingNumber[] bases = count.Base switch
        {
            null when body == BodyIds.Members => [MeetingNumber.Cast, MeetingNumber.Present],
            null => [MeetingNumber.Cast, MeetingNumber.Present, MeetingNumber.Members],
            MajorityBase.Voting => [MeetingNumber.Cast],
            MajorityBase.Present => [MeetingNumber.Present],
            _ => [MeetingNumber.Members],
        };
        return bases.Select(whole => new CountReading(CountTest.From(count, MeetingNumber.Yes, whole)));
    }

    /// <summary>The numbers of a meeting, with those whom this reading counts as its members.</summary>
    public MeetingTally CountedIn(MeetingTally tally) =>
        CountsDelegates && tally.Delegates is { } delegates
            ? tally with
            {
                Members = delegates,
                Signed = Tests.Any(test => test.Counted == MeetingNumber.Signed) ? tally.Signed : null,
            }
            : tally;

    /// <summary>The result of a vote on this reading.</summary>
    public CountResult Decide(MeetingTally tally)
    {
        // The most votes are not enough if as many were for none of the candidates.
        if (Tests.IsEmpty && tally is { Places: 1, Candidates: not [] } && tally.No >= tally.Candidates.Max(one => one.Votes))
            return new(CountVerdict.NobodyElected, [], []);
        var result = MeetingCount.Of(new() { Majority = Tests }, CountedIn(tally));
        return IsRejection && result.Majority is [{ Holds: { } isRejected }]
            ? result with
            {
                Verdict = isRejected ? CountVerdict.Lost : CountVerdict.Carried,
            }
            : result;
    }

    /// <summary>Itself, or one reading with the proxies and one without if that can matter.</summary>
    public CountReading[] Settle(bool hasProxies) =>
        IsOpenOnProxies && hasProxies
            ?
            [
                this with
                {
                    IsOpenOnProxies = false,
                },
                this with
                {
                    IsOpenOnProxies = false,
                    Tests = [.. Tests.Select(test => test with { Counted = MeetingNumber.InPerson })],
                },
            ]
            : [this];
}
