namespace Apparat.Tests;

/// <summary>Counts small lists, in which a bar parts the rows.</summary>
internal static class SeatLists
{
    public static SeatOptions Usual { get; } = new(new(2025, 1, 15));

    public static TableInputFile Pasted(string rows) => TableInputFile.Pasted(rows.Replace('|', '\n'));

    /// <summary>Each list that is counted must also give a recount the same members.</summary>
    public static SeatAnswer Count(string list, SeatOptions? options = null, string? leaders = null) =>
        Count(Pasted(list), options, leaders);

    public static SeatAnswer Count(TableInputFile list, SeatOptions? options = null, string? leaders = null)
    {
        var answer = CountSeats.In(list, options ?? Usual, leaders is null ? null : Pasted(leaders), TestContext.Current.CancellationToken);
        AssertSameMembersInARecount(list, options?.Reading ?? []);
        return answer;
    }

    /// <summary>Without the comparison with a recount, for tests that are not about reading a list.</summary>
    public static SeatAnswer CountOnly(string list, SeatOptions? options = null, string? leaders = null) =>
        CountSeats.In(Pasted(list), options ?? Usual, leaders is null ? null : Pasted(leaders), TestContext.Current.CancellationToken);

    /// <summary>The options with the first answer to each question of one round.</summary>
    public static SeatOptions Answered(string list, SeatOptions options)
    {
        var first = Assert.Throws<TableException>(() => Count(list, options));
        return options with { Reading = [.. first.Further.Prepend(first).Select(one => (one.Answers[0].Option, one.Answers[0].Value))] };
    }

    /// <summary>On each day around a change. Within a year or month of leaving, a recount also has those whom seats gives as a range.</summary>
    public static void AssertSameMembersInARecount(TableInputFile list, params IReadOnlyList<(string Option, string Value)> reading)
    {
        var cancel = TestContext.Current.CancellationToken;
        var answer = CountSeats.In(list, new(DateOnly.FromDateTime(DateTime.Now)) { Reading = reading }, null, cancel);
        var folder = new RecountFileLoader([list with { Table = RecountFileLoader.Members }], [], cancel)
        {
            MembersReading = [.. reading.Select(said => $"{said.Option} {said.Value}")],
        };
        if (reading is [] && !answer.List.Appointments.Any(seat => (seat.From ?? seat.Gone) is not null))
        {
            Assert.Null(new ListedMemberships(folder).Read());
            return;
        }
        var rosters = new RosterReader(folder, null, [], new Dictionary<string, string>());
        Assert.Empty(folder.Diagnostics.All);
        foreach (var body in answer.List.Bodies)
        {
            var days =
                from change in body.Changes(answer.On).SelectMany(day => day)
                where change.On.First > DateOnly.MinValue
                from day in new[] { change.On.First.AddDays(-1), change.On.First, change.On.Last.AddDays(1) }
                select day;
            foreach (var (day, sitting) in rosters.Find(body.Name)!.On(days.Append(answer.On)))
            {
                var leaving = body.Appointments.Where(seat => seat.Start <= day && seat.Gone is { IsDay: false } gone && day <= gone.Last);
                Assert.Equal(
                    body.SittingOn(day).UnionBy(leaving, seat => seat.Name).Select(seat => (seat.Name, seat.AppointedBy)).Order(),
                    sitting.Select(seat => (seat.Member.Name, seat.AppointedBy)).Order()
                );
            }
        }
    }
}
