namespace Apparat.Tests;

/// <summary>Random lists go in as CSV, and the answers are held against a count of every single day.</summary>
public sealed class SeatLaws
{
    private const int DaysBack = 900;
    private const int DaysAhead = 5500;
    private const string Chief = "Ann Holt";

    private static readonly int Lists = SampleCount.Of(150, few: 12);
    private static readonly DateOnly Today = new(2026, 6, 1);
    private static readonly string[] Appointers = [Chief, "Imrie", "Joss"];
    private static readonly string[] Sources = [.. Appointers, Chief, "Imrie", "Members", ""];
    private static readonly (string Words, Func<int, int, bool> IsMet)[] Shares =
    [
        ("half", (held, size) => 2 * held > size),
        ("two thirds", (held, size) => 3 * held >= 2 * size),
        ("more than 1/3", (held, size) => 3 * held > size),
    ];

    private sealed record Row(string Name, string By, DateOnly? From, DateOnly? Until = null, DateOnly? TermEnds = null);

    [Fact]
    public void Counts_and_past_majorities_equal_those_of_every_day()
    {
        var spells = 0;
        for (var seed = 0; seed < Lists; seed++)
        {
            var (random, (share, isMet)) = (new Random(seed), Shares[seed % Shares.Length]);
            var (rows, on) = (WithAPast(random), Today.AddDays(-random.Next(DaysBack)));
            var body = Count(rows, new(Today) { On = on, Share = share });

            Assert.Equal(SittingOn(rows, on).Count, body.Sitting);
            Assert.Equal(
                SittingOn(rows, on).Where(row => row.By != "").CountBy(row => row.By).ToDictionary(),
                body.Appointers.ToDictionary(a => a.AppointedBy, a => a.Seats)
            );
            foreach (var day in Enumerable.Range(-DaysBack, DaysBack + 1).Select(Today.AddDays))
            {
                var sitting = SittingOn(rows, day);
                Assert.Equal(
                    Appointers.Where(name => isMet(sitting.Count(row => row.By == name), sitting.Count)),
                    body.Majorities!.Where(s => s.From.First <= day && !(s.Lost?.First <= day)).Select(s => s.AppointedBy).Order()
                );
            }
            spells += body.Majorities!.Count;
        }
        Assert.InRange(spells, Lists, int.MaxValue);
    }

    [Fact]
    public void The_day_of_the_majority_and_each_remedy_equal_those_of_every_day()
    {
        var tipped = 0;
        for (var seed = 0; seed < Lists; seed++)
        {
            var (random, (share, isMet)) = (new Random(seed), Shares[seed % Shares.Length]);
            var rows = WithTerms(random);
            var options = new SeatOptions(Today)
            {
                By = Chief,
                Succeeds = ["Imrie"],
                Share = share,
                Leaves = random.Next(3) == 0 ? Today.AddDays(60 * random.Next(25)) : null,
                Cap = random.Next(5),
                Longer = random.Next(1, 4),
                PerYear = random.Next(1, 3),
                Reading = [("ended", "stay")],
            };
            var outlook = Count(rows, options).Outlook!;
            var unchanged = DayByDay(rows, options, null);

            AssertSame(unchanged, outlook.Course);
            foreach (var kind in Enum.GetValues<SeatRemedyKind>())
            {
                var held = DayByDay(rows, options, kind);
                // Only a remedy that makes no difference may be left out.
                if (outlook.Remedies.SingleOrDefault(remedy => remedy.Kind == kind) is { } shown)
                    AssertSame(held, shown.Course);
                else
                    Assert.Equal(unchanged.ConvertAll(IsEnough), held.ConvertAll(IsEnough));
            }
            tipped += outlook.Course.TippedBy is null ? 0 : 1;

            bool IsEnough(int held) => isMet(held, rows.Count);

            void AssertSame(List<int> held, SeatCourse course)
            {
                Assert.Equal(held, held.Select((_, day) => course.All.Last(step => step.On.First <= Today.AddDays(day)).Held));
                var first = IsEnough(rows.Count(IsOfTheChief)) ? 0 : held.FindIndex(IsEnough);
                Assert.Equal(first < 0 ? null : Today.AddDays(first), course.Majority?.On.First);
            }
        }
        Assert.InRange(tipped, Lists / 5, Lists);
    }

    [Fact]
    public void With_retirements_members_without_a_vote_and_an_appointer_who_has_left_the_days_are_those_of_every_day()
    {
        var lost = 0;
        for (var seed = 0; seed < Lists; seed++)
        {
            var random = new Random(seed);
            var rows = Enumerable
                .Range(0, random.Next(3, 12))
                .Select(at =>
                    (Name: $"Person {at}", By: at == 0 || random.Next(4) > 0 ? Chief : "Imrie", Votes: at == 0 || random.Next(5) > 0)
                )
                .Select((row, at) => (row.Name, row.By, row.Votes, Retires: Today.AddDays(at == 0 ? 2000 : 90 * random.Next(-3, 20))))
                .ToList();
            var (voters, on) = (rows.FindAll(row => row.Votes), Today.AddDays(random.Next(400)));
            var list = rows.Select(row => $"|{row.Name},{row.By},2020-01-01,{row.Retires:O},{(row.Votes ? "yes" : "no")}");
            var options = new SeatOptions(Today)
            {
                On = on,
                By = Chief,
                Succeeds = ["all"],
                Leaves = Today.AddDays(-1),
            };
            var body = SeatLists.CountOnly($"Name,Appointed by,From,Mandatory retirement,Voting{string.Concat(list)}", options).Bodies[0];
            var days = Enumerable.Range(0, 2002).Select(on.AddDays).ToList();
            var kept = days.TakeWhile(day => 2 * voters.Count(row => row.By == Chief && row.Retires >= day) > voters.Count).ToList();

            Assert.Equal((voters.Count, voters.Count(row => row.Retires < on)), (body.Size, body.Vacant));
            Assert.Empty(body.Outlook!.Course.Steps);
            Assert.Equal(kept is [.., var last] ? last : null, body.MajorityEndsWith?.TermEnds!.Last);
            Assert.Equal(
                days.Find(day => 2 * voters.Count(row => row.Retires < day) > voters.Count),
                body.Outlook.Successor!.Course.Majority!.On.First
            );
            lost += Math.Sign(kept.Count);
        }
        Assert.InRange(lost, Lists / 6, Lists);
    }

    [Theory]
    [InlineData(12, 3, 3, 3)]
    [InlineData(24, 1, 1, 1, 1, 1, 1, 1)]
    [InlineData(6, 2, 2, 4)]
    public void Evenly_spaced_terms_agree_with_the_formula_for_staggered_boards(int months, params int[] classes)
    {
        var ends = classes.SelectMany((seats, at) => Enumerable.Repeat(Today.AddMonths((at + 1) * months).AddDays(-1), seats));
        var body = Count([.. ends.Select((end, at) => new Row($"Person {at}", "Imrie", null, TermEnds: end))], new(Today) { By = Chief });

        Assert.Equal(
            Today.AddMonths(StaggeredTerms.MonthsToCapture(classes, months, (classes.Sum() / 2) + 1)!.Value),
            body.Outlook!.Course.Majority!.On.First
        );
    }

    [Theory]
    [InlineData("Name,Appointed by,From,Until")]
    [InlineData("name,appointed_by,from,to")]
    public void A_recount_has_the_same_members_on_every_day(string headings)
    {
        for (var seed = 0; seed < Lists; seed++)
            SeatLists.AssertSameMembersInARecount(
                SeatLists.Pasted(
                    headings + string.Concat(WithAPast(new(seed)).Select(row => $"|{row.Name},{row.By},{row.From:O},{row.Until:O}"))
                )
            );
    }

    [Theory]
    [InlineData("seats/us-supreme-court")]
    [InlineData("seats/garden-society")]
    public void So_it_has_for_a_shipped_list(string name) =>
        SeatLists.AssertSameMembersInARecount(TableInputFile.At(CountSeats.PathOf(name)));

    private static BodySeats Count(List<Row> rows, SeatOptions options)
    {
        var lines = rows.Select(row => $"{row.Name},{row.By},{row.From:O},{row.Until:O},{row.TermEnds:O}\n");
        return CountSeats
            .In(TableInputFile.Pasted($"Name,Appointed by,From,Until,Term ends\n{string.Concat(lines)}"), options, null, default)
            .Bodies.Single();
    }

    // Each seat has a line of holders, with handovers, gaps and overlapping reappointments. The first two hold the list's span open.
    private static List<Row> WithAPast(Random random)
    {
        var first = Today.AddDays(-DaysBack);
        List<Row> rows = [new("Person A", "Joss", first), new("Person B", "Imrie", first, first.AddDays(3))];
        for (var seat = random.Next(1, 9); seat > 0; seat--)
        {
            for (var (from, name) = (first, $"Person {rows.Count}"); from <= Today; )
            {
                var (until, gap) = (from.AddDays(10 * random.Next(3, 50)), random.GetItems([-10, 0, 1, 40], 1)[0]);
                rows.Add(new(name, Sources[random.Next(Sources.Length)], from, until < Today ? until : null));
                (from, name) = (until < Today ? until.AddDays(gap) : DateOnly.MaxValue, gap < 0 ? name : $"Person {rows.Count}");
            }
        }
        return [.. rows.OrderBy(_ => random.Next())];
    }

    private static List<Row> SittingOn(List<Row> rows, DateOnly day)
    {
        var lastDayCounts = !rows.Exists(row => row.From == day);
        var inOffice = rows.Where(row => row.From <= day && (row.Until is null || day < row.Until || (day == row.Until && lastDayCounts)));
        return [.. inOffice.OrderByDescending(row => row.From).DistinctBy(row => row.Name)];
    }

    // With vacancies, holdovers, seats for life, shared end dates, and sometimes a seat for the appointer.
    private static List<Row> WithTerms(Random random)
    {
        var since = Today.AddYears(-3);
        List<Row> rows =
        [
            new(random.Next(2) == 0 ? Chief : "Person A", "Members", since),
            new("Person B", "Imrie", since, TermEnds: End()),
        ];
        for (var seat = random.Next(1, 11); seat > 0; seat--)
        {
            var by = Sources[random.Next(Sources.Length)];
            rows.Add(
                random.Next(8) == 0
                    ? new("Vacant", by, null)
                    : new($"Person {seat}", by, since, TermEnds: random.Next(8) == 0 ? null : End())
            );
        }
        return rows;

        DateOnly End() => Today.AddDays((120 * random.Next(-1, 12)) - random.Next(2));
    }

    private static bool IsOfTheChief(Row row) => row.Name == Chief || (row.By == Chief && row.Name != "Vacant");

    // Every morning, those whose term is over go, and the chief fills as many of their seats as the rule allows.
    private static List<int> DayByDay(List<Row> rows, SeatOptions options, SeatRemedyKind? rule)
    {
        var extra = rule == SeatRemedyKind.Longer ? options.Longer!.Value : 0;
        var seats = rows.ConvertAll(row => row.TermEnds >= Today ? row with { TermEnds = row.TermEnds.Value.AddYears(extra) } : row);
        var (held, gains) = (new List<int>(), new List<DateOnly>());
        foreach (var day in Enumerable.Range(0, DaysAhead).Select(Today.AddDays))
        {
            var due =
                day > options.Leaves
                    ? []
                    : seats.FindAll(seat => seat.By is Chief or "Imrie" && (seat.Name == "Vacant" || seat.TermEnds < day));
            seats.RemoveAll(due.Contains);
            foreach (var seat in due)
            {
                var isCapped = rule == SeatRemedyKind.Cap && seats.Count(other => other.By == Chief) >= options.Cap;
                var mustWait =
                    rule == SeatRemedyKind.Staggered
                    && !IsOfTheChief(seat)
                    && gains.Count(gain => gain.AddYears(1) > day) >= options.PerYear;
                seats.Add(
                    mustWait
                        ? seat
                        : new("Successor", isCapped || rule == SeatRemedyKind.Election ? "Members" : Chief, day, TermEnds: day.AddYears(3))
                );
                if (!mustWait && !IsOfTheChief(seat))
                    gains.Add(day);
            }
            held.Add(seats.Count(IsOfTheChief));
        }
        return held;
    }
}
