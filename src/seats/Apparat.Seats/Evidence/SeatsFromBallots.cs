namespace Apparat.Seats;

/// <summary>A row of ballots, with the date and the body of its vote.</summary>
internal readonly record struct DatedBallot(TableRow Row, DayRange Days, string Body);

/// <summary>Takes seats from the ballots: each runs from somebody's first ballot to their last.</summary>
internal static class SeatsFromBallots
{
    /// <summary>A change of group, appointer or weight begins a new seat. Those who voted on the last day still sit.</summary>
    public static (NameSpellingMatcher People, List<(string Body, Membership Seat)> Seats) Of(IEnumerable<DatedBallot> ballots)
    {
        var written = new Dictionary<(string Body, string Name), List<(DayRange Days, TableRow Row)>>();
        foreach (var (row, days, body) in ballots)
        {
            var own = written.TryGetValue((body, row["name"]), out var known) ? known : written[(body, row["name"])] = [];
            // One row stands for all that say the same of a seat, so that a million of them need not be kept.
            own.Add((days, own is [.., var (_, last)] && SaySame(last, row) ? last : row));
        }
        var people = new NameSpellingMatcher(written.SelectMany(own => Enumerable.Repeat(own.Key.Name, own.Value.Count)));
        var bodies = new NameSpellingMatcher(written.Keys.Select(key => key.Body));
        var seats =
            from body in written.GroupBy(own => bodies.Spelt(own.Key.Body))
            let lastDay = body.Max(own => own.Value.Max(b => b.Days.Last))
            from person in body.GroupBy(own => people.Find(own.Key.Name)!, own => own.Value)
            from seat in Terms(person.Key, [.. person.SelectMany(own => own).OrderBy(b => b.Days.First.DayNumber)], lastDay)
            select (body.Key, seat);
        return (people, [.. seats]);
    }

    private static bool SaySame(TableRow a, TableRow b)
    {
        foreach (var column in Membership.Details)
        {
            if (a[column] != b[column])
                return false;
        }
        return true;
    }

    private static IEnumerable<Membership> Terms(Member member, List<(DayRange Days, TableRow Row)> ballots, DateOnly lastDay)
    {
        var last = ballots.Max(b => b.Days.Last);
        var (seat, said) = (new Membership(member, ballots[0].Days.First, last == lastDay ? DateOnly.MaxValue : last), default(TableRow));
        foreach (var (days, row) in ballots)
        {
            var next = row == said ? seat : seat.As(row);
            if (next != seat && days.First > seat.From)
            {
                yield return seat with
                {
                    To = days.First.AddDays(-1),
                };
                next = next with { From = days.First };
            }
            (seat, said) = (next, row);
        }
        yield return seat;
    }
}
