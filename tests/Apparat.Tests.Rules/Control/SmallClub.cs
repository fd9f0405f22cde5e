using Apparat.Model;

namespace Apparat.Tests;

/// <summary>A small random organisation as plain figures. <see cref="PlainSearch"/> reads these, and the product their rows.</summary>
internal sealed record SmallClub(int Roll, int Voters, int Quorum, SmallClub.Body[] Bodies, SmallClub.Way[] Ways)
{
    public const string Members = "members";
    public const string Board = "board";
    public static readonly Quantity[] Shares = [Quantity.Majority, new(2, 3), new(3, 4), new(1, 1)];
    public static readonly string[] Everybody = [Members, Board, "chair", "panel", "guild"];

    public int Room { get; init; }

    /// <summary>Beside a fixed size, a power to add seats has no ceiling.</summary>
    public int MostAdded => Room == 0 ? 100 : Room;

    public int BoardQuorum { get; init; }
    public int? Wait { get; init; }
    public int? Meets { get; init; }
    public (int Signatures, int Within)? Call { get; init; }

    public Body this[string id] => Bodies.Single(body => body.Id == id);

    public static SmallClub Draw(int seed)
    {
        var dice = new Random(seed);
        var roll = dice.Next(4, 11);
        Body[] bodies =
        [
            Seated(
                Board,
                [.. Enumerable.Range(0, dice.Next(1, 4)).Select(_ => Filled(dice.Next(2, 5), [Members, Members, .. Everybody]))],
                Pick(0, 0, 1)
            ),
            Seated("chair", [Filled(1, Members, Board, "panel")], 0),
            Seated("panel", [Filled(2, Members, Board, "chair"), Filled(1, "chair", "guild")], 0),
            Seated("guild", [], 2),
        ];
        var ways =
            from id in new[]
            {
                "amend",
                "remove",
                "remove",
                "vacancy",
                "vacancy",
                "add",
                "nominate",
                "nominate",
                "admit",
                "expel",
                "appeal",
                "vet",
                "remove-panel",
                "vacancy-panel",
                "nominate-panel",
            }
            where dice.Next(id is "remove" or "vacancy" ? 3 : 5) < 2
            select new Way(id, Pick([Members, id == "remove" ? Members : Board, .. Everybody]), Pick(0, 0, 1, 2), Pick(0, 14, 200))
            {
                Needs = dice.Next(6) == 0 ? [Pick(Everybody)] : [],
                Of = id is "remove" or "vacancy" && dice.Next(3) == 0 ? Pick(bodies[0].Groups).By : null,
                IsAnnual = dice.Next(4) == 0,
                Meetings = Pick(1, 1, 1, 2),
            };
        return new(roll, dice.Next(1, roll + 1), dice.Next(1, roll), bodies, [.. ways.DistinctBy(way => (way.Id, way.By))])
        {
            Room = Pick(0, 2, 9),
            BoardQuorum = dice.Next(1, bodies[0].Size),
            Wait = Pick<int?>(null, null, null, 0, 200),
            Meets = Pick<int?>(null, null, 90),
            Call = dice.Next(2) == 0 ? (dice.Next(1, roll), Pick(0, 30)) : null,
        };

        T Pick<T>(params T[] all) => all[dice.Next(all.Length)];

        Seats Filled(int seats, params string[] by) => new(Pick(by), seats, dice.Next(8) == 0 ? Pick(Everybody) : null);

        Body Seated(string id, Seats[] groups, int byOffice) =>
            new(
                id,
                groups,
                byOffice,
                Pick<int?>(null, 1, 3),
                Pick<Quantity?>(null, null, new(1), new(1, 3)),
                Pick(0, 0, 0, 30, 365),
                dice.Next(4) == 0
            );
    }

    public ControlStudy Study() =>
        new(
            Rulebook.Merge(
                [
                    .. Rows()
                        .Select(row => row with { Certainty = Certainty.ReadByModel, Sources = [new Excerpt("1", "clause 1", "Words.")] }),
                ],
                []
            ) with
            {
                IsReadByModel = true,
                IsComplete = true,
            },
            new(Roll, (double)Voters / Roll) { Seats = [KeyValuePair.Create(Board, this[Board].Size)] },
            CancellationToken.None
        );

    private static NoticeLength Plain(int days) => new(days, DayKind.Plain);

    private static SeatChooser Chooser(string id) => new(id, id) { Id = id };

    private static RuleRow Count(string body, string id, MeetingRuleKind part, MeetingNumber counted, Quantity amount) =>
        new(new(body, id), part) { Readings = [new(new CountTest(counted, amount, MeetingNumber.Present))] };

    private IEnumerable<Row> Rows() =>
        new Row?[]
        {
            new BodyRow(Members, "Members"),
            Count(Members, "quorum", MeetingRuleKind.Quorum, MeetingNumber.Present, new(Quorum)),
            Count(Board, "quorum", MeetingRuleKind.Quorum, MeetingNumber.Present, new(BoardQuorum)),
            new PowerRow(new("automatic", "admit")),
            new FreeRow("automatic", "admit", Wait is not null),
            new WaitRow(Members, Plain(Wait ?? 0)),
            Meets is { } days ? new IntervalRow(Members, Plain(days)) : null,
            Call is null ? null : new PowerRow(new(Members, "call")),
            new WithinRow(Members, "call", Plain(Call?.Within ?? 0)),
            Count(Members, "request", MeetingRuleKind.Request, MeetingNumber.Signed, new(Call?.Signatures ?? 1)),
        }
            .Concat(Bodies.SelectMany(RowsOf))
            .Concat(Ways.SelectMany(RowsOf))
            .OfType<Row>();

    private Row?[] RowsOf(Body body) =>
        [
            new BodyRow(body.Id, body.Id),
            new SizeRow(body.Id, body.Size, body.Size + (body.Id == Board ? Room : 0)),
            new SeatRow(
                body.Id,
                [
                    .. body.Groups.Select(seats => new SeatGroup(Chooser(seats.By), SeatCountQualifier.Exactly, seats.Number)
                    {
                        Consent = seats.Consent is { } id ? Chooser(id) : null,
                    }),
                    new(SeatChooser.ByOffice, SeatCountQualifier.Exactly, body.ByOffice),
                ]
            ),
            new TermRow(body.Id, 12 * body.Years),
            body.Retire is { } yearly ? new RetirementRow(body.Id, yearly) : null,
            new LeadRow(body.Id, Plain(body.Lead)),
            new MethodRow(body.Id, body.IsProportional),
        ];

    private static Row?[] RowsOf(Way way) =>
        [
            new PowerRow(new(way.By, way.Id))
            {
                Conditions = [.. way.Needs.Select(body => new RowCondition("", [], ConditionKind.Consent) { Bodies = [body] })],
            },
            Count(way.By, way.Id, MeetingRuleKind.Majority, MeetingNumber.Yes, Shares[way.Share]),
            new RuleRow(new(way.By, RuleIds.NoticeOf(way.Id)), MeetingRuleKind.Deadline) { Times = [new(Plain(way.Notice), null)] },
            new FreeRow(way.By, way.Id, IsFree: true),
            way.Of is { } chooser ? new ScopeRow(way.By, way.Id, [chooser]) : null,
            way is { IsAnnual: true, By: Members } ? new OccasionRow(way.By, way.Id, [MeetingKind.Annual]) : null,
            new RepeatRow(way.By, way.Id, way.Meetings),
        ];

    internal sealed class Seats(string by, int number, string? consent)
    {
        public string By => by;
        public int Number => number;
        public string? Consent => consent;
    }

    internal sealed record Body(string Id, Seats[] Groups, int ByOffice, int? Years, Quantity? Retire, int Lead, bool IsProportional)
    {
        public int Size { get; } = Groups.Sum(seats => seats.Number) + ByOffice;
    }

    internal sealed record Way(string Id, string By, int Share = 0, int Notice = 0)
    {
        public string[] Needs { get; init; } = [];
        public string? Of { get; init; }

        /// <summary>The seats whose rules on candidates it must meet, if any.</summary>
        public Seats? Ballot { get; init; }
        public bool IsAnnual { get; init; }
        public int Meetings { get; init; } = 1;

        public bool Covers(Seats seats) => Of is null || Of == seats.By;
    }

    public Body BodyOf(Seats seats) => Bodies.Single(body => body.Groups.Contains(seats));

    /// <summary>The ways to a decision on some seats.</summary>
    public IEnumerable<Way> On(string id, Seats seats) =>
        Ways.Where(way => way.Id == RuleIds.On(id, BodyOf(seats).Id) && way.Covers(seats));

    /// <summary>Where members elect, nominations are for their seats. Others can always find members to nominate for them.</summary>
    public IEnumerable<Way> Nominations(Seats seats, string electors) =>
        electors == Members || (BodyOf(seats).Groups.All(one => one.By != Members) && On("nominate", seats).All(way => way.By != Members))
            ? On("nominate", seats)
            : [];

    /// <summary>The ways to refill some seats.</summary>
    public IEnumerable<Way> Refills(Seats seats) =>
        On("vacancy", seats)
            .DefaultIfEmpty(new("vacancy", seats.By))
            .Select(way =>
                way with
                {
                    Needs = way.By == seats.By && seats.Consent is { } body ? [.. way.Needs, body] : [.. way.Needs],
                    Ballot = way.By == seats.By || way.By == Members ? seats : null,
                }
            );
}
