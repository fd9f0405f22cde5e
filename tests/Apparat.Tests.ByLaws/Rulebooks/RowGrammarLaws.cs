using System.Text.Json;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>A row is read rightly or named. It never becomes another rule.</summary>
public sealed class RowGrammarLaws
{
    private const string Citation = @"\[([0-9,]+)\]";

    private static readonly JsonSerializerOptions Values = new() { IgnoreReadOnlyProperties = true };
    private static readonly PassageIndex Sentences = new(Rowers.Read(KiteClub.Text));

    // What chat sites do to a line.
    private static readonly Func<string, string>[] Marks =
    [
        line => line,
        line => $"[cite_start]{Replace(line, Citation, "[cite: $1]")}",
        line => Replace(line, Citation, "[^$1]"),
        line => Replace(line, Citation, "【$1】"),
        line => Replace(line, Citation, @"\[$1\]"),
        line => Replace(line, Citation, "[$1](https://example.org/a?b=1)"),
        line => Replace(line, Citation, "[$1] [cite: 1]"),
        line => Replace(line, Citation, "[$1]【4:0†source】"),
        line => Replace(line, Citation, "[$1] ([rules.txt](https://example.org))"),
        line => Replace(line, Citation, ":contentReference[oaicite:0]{index=0} [$1]"),
        line => Replace(line, "^([a-z]+):", "**$1:**"),
        line => Replace(line, "^(vote: [^ ]+) ", "$1\n"),
        line => line.Replace(' ', '\u00A0'),
    ];

    private readonly Random _dice = new(75);

    [Fact]
    public void A_row_that_is_written_and_read_again_is_the_same()
    {
        for (var round = 0; round < SampleCount.Of(1500, few: 600); round++)
        {
            var row = round % 3 == 0 ? AnyFact() : AnyRule();
            var read = RowGrammar.Read(row.Key, FactWording.Of(row), RowContext.Usual);

            Assert.True(read.Value is { } again && ContentOf(again) == ContentOf(row), $"{row.Key}: {FactWording.Of(row)} | {read.Unread}");
        }
    }

    [Theory]
    [InlineData("amend-needs", "nobody", "members")]
    [InlineData("amend-at", "any", "annual")]
    [InlineData("proxies", "yes", "no")]
    [InlineData("proxies", "at most 5 each", "at most 2 each")]
    public void Of_two_readings_the_higher_hurdle_holds_in_either_order(string id, string lower, string higher)
    {
        Assert.Equal([higher, higher], [Chosen($"{lower} ?? {higher}"), Chosen($"{higher} ?? {lower}")]);

        string Chosen(string words) => FactWording.Of(RowGrammar.Read(new(BodyIds.Board, id), words, RowContext.Usual).Value!);
    }

    [Fact]
    public void An_added_word_that_bears_on_the_count_is_never_dropped()
    {
        string[] bearing =
        [
            "not",
            "life",
            "unless",
            "except",
            "officers",
            "twice",
            "under",
            "proxies",
            "abstentions",
            "absent",
            "per branch",
            "or fewer",
            "(founders)",
            "7",
            "and the Treasurer",
            "after",
        ];
        for (var round = 0; round < SampleCount.Of(3000, few: 600); round++)
        {
            var row = AnyRule() with { Proviso = "" };
            var words = row.Words.Split(' ').ToList();
            words.Insert(_dice.Next(words.Count + 1), OneOf(bearing));
            var text = string.Join(' ', words);

            // "7 two thirds" is no number, but "7 more than half" is one.
            Assert.True(
                RuleGrammar.Read(row.Key, row.Part, text).Value is not { } read
                    || (text.Contains("7 more than") && read.Words.Contains("plus 7")),
                text
            );
        }
    }

    [Fact]
    public void What_copying_does_to_a_reply_is_mended()
    {
        var clean = Read(KiteClub.Lines);
        for (var round = 0; round < SampleCount.Of(60, few: 10); round++)
        {
            var (bullet, ends) = (OneOf("", "- ", "* ", "12. ", "> "), OneOf<string[]>(["\n"], [" "], ["\r\n\r\n", " "]));
            var copied = string.Concat(KiteClub.Lines.Split('\n').Select(line => bullet + OneOf(Marks)(line) + OneOf(ends)));

            var read = Read(copied, OneOf(ends));

            Assert.True(read.LeftOut is [], string.Join('\n', read.LeftOut));
            Assert.Equal(clean.Rows.Select(ContentOf), read.Rows.Select(ContentOf));
            Assert.Equal(clean.Points[0].Fix, Assert.Single(read.Points).Fix);
        }
    }

    [Fact]
    public void After_a_lost_heading_or_colon_no_rule_has_another_figure()
    {
        var (lines, clean) = (KiteClub.Lines.Split('\n'), FiguresOf(Read(KiteClub.Lines)));
        foreach (var (at, line) in lines.Index())
        {
            var read = Read(string.Join('\n', [.. lines[..at], Replace(line, "^DECISION.*|[:=]", ""), .. lines[(at + 1)..]]));

            Assert.True(read.LeftOut is not [], line);
            Assert.True(FiguresOf(read).IsSubsetOf(clean), $"{line}: {FiguresOf(read).Except(clean).FirstOrDefault()}");
        }

        static HashSet<string> FiguresOf(ParsedModelRulebook reply) =>
            [.. reply.Rows.OfType<RuleRow>().Where(row => row.HasFigure).Select(row => $"{row.Key}={row.Words}")];
    }

    private static string Replace(string text, string pattern, string by) =>
        Regex.Replace(text, pattern, by, RegexOptions.None, TimeSpan.FromMinutes(1));

    private static string ContentOf(Row row) => JsonSerializer.Serialize(row with { Certainty = default, Title = "" }, Values);

    // A first try stands before it, and a remark after it.
    private static ParsedModelRulebook Read(string rulebook, string lineEnd = "\n")
    {
        var opening = $"RULEBOOK {RulebookRequest.CodeOf(Sentences.Marks)}";
        var reply =
            $"{opening}\nBODY members = All [1]\nquorum: 99 [4]\nEND\nSorry, once more: {opening}{lineEnd}{rulebook}{lineEnd}END{lineEnd}That was {opening}";
        return new(
            SavedModelRulebook.Of(ReplyLineMender.Mend(ModelReplyCleaner.Lines(reply).Select(line => line.Text)), Sentences.Marks, ""),
            Sentences
        );
    }

    private T OneOf<T>(params T[] choices) => choices[_dice.Next(choices.Length)];

    private RuleRow AnyRule()
    {
        var (body, proviso) = (OneOf(BodyIds.Members, BodyIds.Board), OneOf("", "", "two officers agree; or the clerk"));
        var vote = AnyTest(
            MeetingNumber.Yes,
            MeetingNumber.Cast,
            MeetingNumber.Present,
            MeetingNumber.InPerson,
            MeetingNumber.Members,
            MeetingNumber.Seats
        );
        var door = AnyTest(OneOf(MeetingNumber.Present, MeetingNumber.InPerson), MeetingNumber.Members) with
        {
            CountsHeads = OneOf(true, false),
        };
        CountReading[] majorities =
        [
            new(),
            new(vote),
            new(vote with { Counted = MeetingNumber.No }),
            new(vote, new(MeetingNumber.No, new(_dice.Next(9))) { AtMost = true }),
            new(AnyTest(MeetingNumber.Yes, MeetingNumber.Cast), new(MeetingNumber.Yes, Quantity.Majority)),
        ];
        _dice.Shuffle(majorities);
        return OneOf<RuleRow>(
            new(new(body, RuleIds.Amend), MeetingRuleKind.Majority) { Readings = [.. majorities.Take(OneOf(1, 1, 2))], Proviso = proviso },
            new(new(body, RuleIds.Quorum), MeetingRuleKind.Quorum)
            {
                Readings = [new(door) { IsOpenOnProxies = door.Counted == MeetingNumber.Present && OneOf(true, false) }],
                Proviso = proviso,
            },
            new(new(body, RuleIds.Request), MeetingRuleKind.Request)
            {
                Readings = [new(AnyTest(MeetingNumber.Signed, MeetingNumber.Members))],
            },
            new(new(body, RuleIds.Notice), MeetingRuleKind.Deadline)
            {
                Times = [new(AnyLength(), OneOf<NoticeLength?>(null, new(36, DayKind.Months)))],
            },
            new(new(body, RuleIds.Tie), MeetingRuleKind.Tie) { Tie = OneOf(Enum.GetValues<TieOutcome>()) }
        );
    }

    private CountTest AnyTest(MeetingNumber counted, params MeetingNumber[] bases)
    {
        var test = new CountTest(counted, OneOf<Quantity>(new(1, 2), new(2, 3), new(1, 8), new(4, 7), new(11, 20)), OneOf(bases));
        test = test with { LeavesOut = test.Of == MeetingNumber.Cast ? 0 : OneOf(0, 0, 1) };
        return OneOf(
            test,
            new(counted, new(OneOf(1, 15, 1200))),
            test with
            {
                Amount = test.Amount with { MoreThan = true },
            },
            test with
            {
                Amount = new(1, 1),
                Plus = OneOf(0, -2),
            },
            test with
            {
                Plus = OneOf(1, -1, 0),
                RoundsDown = OneOf(true, false),
            },
            test with
            {
                RoundsToNearest = true,
            },
            test with
            {
                OrNumber = 20,
                TakesFewer = OneOf(true, false),
                Plus = OneOf(0, 1),
            }
        );
    }

    private NoticeLength AnyLength() =>
        OneOf(
            new(_dice.Next(1, 30), OneOf(DayKind.Plain, DayKind.Clear, DayKind.Working, DayKind.Months)),
            NoticeLength.OfHours(_dice.Next(1, 100)),
            new(5, DayKind.Own) { OwnName = OneOf("school day", "College Teaching Day") }
        );

    private Row AnyFact()
    {
        var (body, way, number, isSo) = (BodyIds.Board, RuleIds.Remove, _dice.Next(1, 10), OneOf(true, false));
        SeatChooser[] bodies = [.. RowContext.Usual.Bodies, new(BodyIds.Outside, "Board of Trade"), new(BodyIds.Outside, "parish council")];
        _dice.Shuffle(bodies);
        return OneOf<Row>(
            new SizeRow(body, number, OneOf<int?>(null, number, 12)),
            new SeatRow(
                body,
                [
                    new(bodies[0], OneOf(SeatCountQualifier.Exactly, SeatCountQualifier.AtMost), number)
                    {
                        Consent = OneOf(null, bodies[1]),
                        Label = OneOf("", "the wardens"),
                    },
                    new(OneOf(bodies[2], SeatChooser.ByOffice), OneOf(SeatCountQualifier.Rest, SeatCountQualifier.Some)),
                ]
            ),
            new TermRow(body, isSo ? 6 * number : null),
            new TermLimitRow(body, isSo, isSo ? number : null),
            new RetirementRow(body, isSo ? new(1, number) : new(number)),
            new MethodRow(body, isSo),
            new LeadRow(body, AnyLength()),
            new WaitRow(body, AnyLength()),
            new IntervalRow(body, AnyLength()),
            new DeliveryRow(body, AnyLength()),
            new ProxyRow(body, isSo, isSo ? number : null),
            new FreeRow(body, way, isSo),
            new ScopeRow(body, way, [.. RowContext.Usual.Bodies.Take(number % 3).Select(one => one.Id)]),
            new OccasionRow(body, way, isSo ? [] : [MeetingKind.Annual, MeetingKind.Regular]),
            new RepeatRow(body, way, number),
            new WithinRow(body, way, AnyLength()),
            new ConsentRow(body, way, [.. bodies.Take(number % 3)])
        );
    }
}
