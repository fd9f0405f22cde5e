using System.Text;
using Apparat.Agendas;
using Apparat.Reviewing.Meetings;

namespace Apparat.Tests;

/// <summary>No later arrival, departure, correction or amendment changes a recorded vote unasked.</summary>
public sealed class RecordedVoteLaws : AtTheConsole
{
    private const int Steps = 40;

    private static readonly string[] Items = ["Buy “plot” #3: now", "Amend rule 2", "Elect a Chair: Zoë O'Neil, Bo"];

    [Fact]
    public void A_recorded_vote_stays_as_it_was_announced()
    {
        var meetings = SampleCount.Of(300, few: 4);
        var versions = Versions();
        var wouldHaveTurned = Enumerable.Range(0, meetings).Sum(seed => HoldOne(seed, versions));

        Assert.True(wouldHaveTurned >= meetings, $"Counting again would have turned only {wouldHaveTurned} votes.");
    }

    // Every step goes through the file. Gives the number of votes that a new count would turn at the end.
    private static int HoldOne(int seed, PreparedMeeting[] versions)
    {
        var (random, rules) = (new Random(seed), versions[0]);
        var clerk = new MeetingClerk(_ => rules);
        var meeting = new MeetingRecord
        {
            Attendance = new() { Members = 60, Present = 30 },
        };
        for (var step = 0; step < Steps; step++)
        {
            rules = random.Next(4) == 0 ? versions[random.Next(versions.Length)] : rules;
            var edits = Draw(random, meeting, $"step {step}");
            var asked = edits.Where(edit => edit.Action == MeetingAction.Change).Select(edit => meeting[edit.Item]);
            var announced = Announced(meeting.Items.Except(asked));
            try
            {
                meeting = MeetingFileReader.Read("", Encoding.UTF8.GetBytes(clerk.Write(clerk.Apply(meeting, edits))));
            }
            catch (ByLawException)
            {
                // A refused edit changes nothing.
            }
            Assert.Equal((seed, step, ""), (seed, step, string.Concat(announced.Except(Announced(meeting.Items)))));
            var minutes = MinutesWriter.Write(meeting).Text;
            Assert.All(meeting.Items, item => Assert.Contains(item.Recorded?.Minutes.Split(" A quorum")[0] ?? "", minutes));
        }
        return meeting.Items.Count(item =>
            item.Recorded is { } kept
            && clerk.Count(meeting, item with { Recorded = null, Attendance = new() }) is { Obstacle: null } again
            && again.Record().Recorded!.Result != kept.Result
        );
    }

    private static string[] Announced(IEnumerable<AgendaItem> items) =>
        [
            .. items
                .Where(item => item.Recorded is not null)
                .Select(item => $"{item.Note} {item.For} {item.Attendance} {item.Recorded! with { Marks = "" }}"),
        ];

    private static MeetingEdit[] Draw(Random random, MeetingRecord meeting, string note)
    {
        var (present, next) = (meeting.Attendance.Present!.Value, meeting.Items.Count + 1);
        var (yes, any) = (random.Next(present / 2, (3 * present / 4) + 1), random.Next(1, next));
        var figures = $"{yes}-{present - yes}";
        return (next == 1 ? 0 : random.Next(10)) switch
        {
            < 3 =>
            [
                new(MeetingAction.Add, Text: Items[random.Next(Items.Length)]),
                new(MeetingAction.Set, next, Text: $"{(random.Next(5) == 0 ? "agreed" : figures)}, note: {note}"),
                new(MeetingAction.Record, next),
            ],
            3 or 4 => [new(MeetingAction.Set, Fields: new() { ["present"] = $"{random.Next(8, 45)}" })],
            5 => [new(MeetingAction.Set, Fields: new() { ["members"] = $"{random.Next(50, 90)}", ["proxies"] = $"{random.Next(4)}" })],
            6 => [new(MeetingAction.Set, any, Text: random.Next(2) == 0 ? figures : "present 44"), new(MeetingAction.RecordAll)],
            7 => [new(MeetingAction.Change, any), new(MeetingAction.Set, any, Text: figures), new(MeetingAction.RecordAll)],
            _ => [new(random.GetItems([MeetingAction.MoveUp, MeetingAction.Remove, MeetingAction.Record], 1)[0], any)],
        };
    }

    // As read, confirmed, corrected in two ways, and amended.
    private PreparedMeeting[] Versions()
    {
        var text = AgendaFacts.Case("rules.md");
        var read = ByLawDocument.Open([Write("rules.md", text)]);
        var confirmed = read.Confirm("quorum").Confirm("ordinary").Confirm("amend").Save();
        ByLawDocument[] versions =
        [
            read,
            confirmed,
            confirmed.Confirm("amend=a majority of the votes cast").Confirm("ordinary=75% of those present"),
            confirmed.Confirm("quorum=half of the members"),
            ByLawDocument.Open([Write("rules.md", text.Replace("two thirds", "nine tenths", StringComparison.Ordinal))]),
        ];
        return Array.ConvertAll(versions, byLaws => byLaws.PrepareMeeting(MeetingKind.Annual));
    }
}
