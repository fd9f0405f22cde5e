using System.Numerics;

namespace Apparat.Rulebooks;

/// <summary>One vote of one body. A group is for it, everybody else is against, and <see cref="MeetingPlanner"/> counts.</summary>
internal sealed class RouteVote
{
    /// <summary>No more than so many join for each member.</summary>
    public const int MostNewcomers = 10;

    private readonly ResolvedMeetingRules _meeting;
    private readonly ResolvedDecision _figures;
    private readonly Lazy<int?> _fewest;
    private readonly Lazy<int?> _fewestNewcomers;
    private readonly Lazy<int> _attendance;

    public RouteVote(SeatedBody body, ResolvedMeetingRules meeting, ResolvedDecision rows)
    {
        (Body, _meeting, Rows) = (body, meeting, rows);
        _figures = rows with
        {
            Majority = FigureOf(rows.Majority) with
            {
                Readings = [.. rows.Majority.Readings.Where(one => !one.Tests.IsEmpty).DefaultIfEmpty(CountReading.PlainMajority)],
            },
            Quorum = FigureOf(rows.Quorum),
            Request = rows.Request is { HasFigure: true } request ? FigureOf(request) : null,
        };
        _attendance = new(() =>
            (int)Math.Clamp(Judge(new() { Members = body.Size }).Require(_figures.Quorum).Safe ?? 0, body.Attendance, body.Size)
        );
        _fewest = new(() => FindFewest(body.Size, areNew: false));
        _fewestNewcomers = new(() => FindFewest(MostNewcomers * body.Size, areNew: true));
    }

    public SeatedBody Body { get; }

    /// <summary>With their exceptions, which change no figure here.</summary>
    public ResolvedDecision Rows { get; }

    public MeetingKind Kind => _meeting.Kind;

    /// <summary>Whether people only sign, and need not meet.</summary>
    public bool IsPetition { get; init; }

    /// <summary>Its own notice, or that of the meeting if that is longer: both must be given.</summary>
    public RuleRow NoticeRule => RouteCalendar.Of(_meeting.Notice) > RouteCalendar.Of(Rows.Notice) ? _meeting.Notice : Rows.Notice;

    /// <summary>The days of that notice, with those of delivery.</summary>
    public int Notice =>
        NoticeRule.Times.IsEmpty
            ? 0
            : RouteCalendar.After(
                RouteCalendar.Of(NoticeRule),
                _meeting.Delivery?.Body == Body.Id ? RouteCalendar.In(_meeting.Delivery.Delay) : 0
            );

    /// <summary>What the votes in favour must reach, on any reading.</summary>
    public IEnumerable<CountTest> Tests => _figures.Majority.Readings.SelectMany(reading => reading.Tests);

    /// <summary>The smallest group that carries it; null if none does.</summary>
    public int? Fewest(bool areNew = false) => (areNew && Body.IsMembers ? _fewestNewcomers : _fewest).Value;

    /// <summary>The meeting at which a group tries. Nobody else comes to help it to a quorum.</summary>
    public MeetingTally TallyOf(int people, bool areNew = false) =>
        areNew && Body.IsMembers
            ? Tally(people, Body.Attendance + people, Body.Size + people)
            : Tally(people, Math.Clamp(_attendance.Value, people, Body.Attendance + people), Body.Size);

    /// <summary>The meeting of those who are left after a removal.</summary>
    public MeetingTally TallyOfRemaining(int people, int remaining) =>
        Tally(people, remaining, remaining) with
        {
            Vacancies = Body.Size - remaining,
        };

    public int SignaturesAt(MeetingTally tally) => _figures.Request is { } request ? (int)(Judge(tally).Require(request).Safe ?? 0) : 0;

    public bool Carries(MeetingTally tally) => Passes(tally) && !IsTie(tally);

    /// <summary>Whether the votes would be enough if there were a quorum.</summary>
    public bool HasMajority(MeetingTally tally) => Judge(tally).Count(_figures.Majority).Verdict == CountVerdict.Carried;

    /// <summary>The vote that wins some seats of a proportional election.</summary>
    public RouteVote ToWin(int seats, int of) =>
        new(
            Body,
            _meeting,
            Rows with
            {
                Majority = Rows.Majority with
                {
                    Readings = [new(new CountTest(MeetingNumber.Yes, MoreThan(seats, of + 1), MeetingNumber.Cast))],
                },
            }
        );

    /// <summary>The same without the quorum and the notice of a meeting. With signatures and no majority of its own, it is a petition.</summary>
    public RouteVote WithoutMeeting()
    {
        var hasOwnMajority = Rows.Majority is { IsInherited: false, Id: not RuleIds.Ordinary };
        return new(Body, _meeting.With(Own(_meeting.Notice)), Rows with { Quorum = Own(Rows.Quorum), Notice = Own(Rows.Notice) })
        {
            IsPetition = Rows.Request is { HasFigure: true } && !hasOwnMajority,
        };

        static RuleRow Own(RuleRow row) => row.IsInherited || row.Id is RuleIds.Quorum or RuleIds.Notice ? new(row.Key, row.Part) : row;
    }

    private static Quantity MoreThan(int part, int whole)
    {
        var common = (int)BigInteger.GreatestCommonDivisor(part, whole);
        return new(part / common, whole / common, MoreThan: true);
    }

    private static RuleRow FigureOf(RuleRow row) => new(row.Key, row.Part) { Readings = row.Readings, Certainty = Certainty.Confirmed };

    private MeetingPlanner Judge(MeetingTally tally) => new(_meeting with { Rows = [_meeting.Notice] }, new(Kind, tally, []));

    // The person concerned comes, but has no vote.
    private MeetingTally Tally(int people, int present, int members) =>
        new()
        {
            Members = members,
            Present = present,
            Yes = people,
            No = Math.Max(0, present - people - Tests.Min(test => test.LeavesOut)),
            Signed = people,
        };

    private bool Passes(MeetingTally tally)
    {
        var judge = Judge(tally);
        return (_figures.Request is null || judge.Count(_figures.Request).Verdict == CountVerdict.Carried)
            && (IsPetition || judge.Count(_figures).Verdict == CountVerdict.Carried);
    }

    // Level sides meet a rule of "one half", but ties lose. A rule that asks for less is no contest of sides.
    private bool IsTie(MeetingTally tally) =>
        !IsPetition
        && tally.Yes == tally.No
        && Tests.Any(test => test.Counted == MeetingNumber.Yes && test.Amount.IsShare && 2 * test.Amount.Number == test.Amount.OutOf);

    private int? FindFewest(int most, bool areNew) => Bisection.Fewest(most, people => Carries(TallyOf(people, areNew)));
}
