using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>A town is played day by day. Its bodies fill each other's seats, and two offices change hands. Its list must tell the same story.</summary>
public sealed class CircleLaws
{
    private const string Chief = "Mayor Holt";
    private const int MonthsBack = 48;
    private const int MonthsAhead = 72;
    private const int TermMonths = 12;

    private static readonly DateOnly Today = new(2026, 6, 15);
    private static readonly DateOnly Founded = new DateOnly(2026, 6, 1).AddMonths(-MonthsBack);
    private static readonly string[] Bodies = ["Parks Board", "Port Board", "Audit Panel"];
    private static readonly string[] Fillers = [.. Bodies, "Mayor", "Mayor", "Mayor", "Governor", "Members"];

    private sealed class Seat(string body, string filler)
    {
        public string Body => body;

        public string Filler => filler;

        public string By { get; set; } = "";

        public DateOnly Due { get; set; } = Founded;

        public bool IsTheirs { get; set; }
    }

    [Fact]
    public void Direct_and_indirect_seats_and_the_forecast_equal_those_of_every_day()
    {
        var towns = SampleCount.Of(400);
        var gains = 0;
        for (var seed = 0; seed < towns; seed++)
        {
            var (list, counts) = Play(new(seed));
            var options = Usual with { Today = Today, Term = $"{TermMonths} months" };
            var answer = Count(list, options with { By = Chief });

            Assert.All(Count(list, options).Bodies, body => Assert.DoesNotMatch("Grey|Imrie", body.Outlook?.By ?? ""));
            foreach (var body in answer.Bodies)
            {
                var steps = body.Outlook!.Course.All.ToList();
                var foreseen = counts[body.Name].Select((_, day) => steps.FindLast(step => step.On.First <= Today.AddDays(day))!);
                Assert.Equal(counts[body.Name], foreseen.Select(step => (step.Held, step.Indirect)));
                gains += steps[^1].Indirect > steps[0].Indirect ? 1 : 0;
            }
        }
        Assert.InRange(gains, towns / 5, int.MaxValue);
    }

    private static (string List, Dictionary<string, List<(int Direct, int Indirect)>> Counts) Play(Random random)
    {
        var seats = Bodies
            .SelectMany(body => random.GetItems(Fillers, random.Next(2, 8)), (body, filler) => new Seat(body, filler))
            .ToList();
        var handover = Founded.AddMonths(MonthsBack - random.Next(20));
        // Only this body is sure to show who holds the two offices now.
        var list =
            $"Body,Name,Appointed by,From,Until,Term ends|Zoo Board,Ada,{Chief},{handover:O},,2040-01-01|Zoo Board,Bo,Governor Joss,{handover:O},,2040-01-01";
        list += $"|Zoo Board,Cy,Mayor Grey,{Founded:O},,2040-01-01|Zoo Board,Di,Governor Imrie,{Founded:O},,2040-01-01";
        var counts = Bodies.Append("Zoo Board").ToDictionary(body => body, _ => new List<(int, int)>());
        for (var day = Founded; day < Today.AddMonths(MonthsAhead); day = day.AddDays(1))
        {
            var due = seats.FindAll(seat => seat.Due == day);
            var heldOnTheEve = Bodies.Where(body => IsHeld(body) && Renews(due, body, body, Bodies.Length)).ToList();
            foreach (var seat in due)
            {
                seat.By = seat.Filler switch
                {
                    "Mayor" => day < handover ? "Mayor Grey" : Chief,
                    "Governor" => day < handover ? "Governor Imrie" : "Governor Joss",
                    var other => other,
                };
                (seat.IsTheirs, seat.Due) = (seat.By == Chief, day.AddMonths(day == Founded ? random.Next(1, TermMonths + 1) : TermMonths));
                if (day <= Today)
                    list += $"|{seat.Body},Person {list.Length},{seat.By},{day:O},{(seat.Due <= Today ? "" : ",")}{seat.Due.AddDays(-1):O}";
            }
            while (due.Find(seat => !seat.IsTheirs && (IsHeld(seat.Filler) || heldOnTheEve.Contains(seat.Filler))) is { } won)
                won.IsTheirs = true;
            foreach (var body in day >= Today ? Bodies : [])
            {
                var theirs = seats.FindAll(seat => seat.Body == body && seat.IsTheirs);
                counts[body].Add((theirs.Count(seat => seat.By == Chief), theirs.Count(seat => seat.By != Chief)));
            }
        }
        return (list, counts);

        bool IsHeld(string body) => 2 * seats.Count(seat => seat.Body == body && seat.IsTheirs) > seats.Count(seat => seat.Body == body);
    }

    private static bool Renews(List<Seat> due, string from, string to, int links) =>
        links > 0 && due.Exists(seat => seat.Filler == from && (seat.Body == to || Renews(due, seat.Body, to, links - 1)));
}
