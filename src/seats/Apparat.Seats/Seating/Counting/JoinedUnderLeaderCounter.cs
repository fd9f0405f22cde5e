namespace Apparat.Seats;

/// <summary>Counts who joined under each leader. Somebody who had a seat when the leader took office never did, even after a break.</summary>
internal static class JoinedUnderLeaderCounter
{
    public const int MostLeaders = 200;

    public static List<JoinedUnder> Count(ListedBody body, AppointmentList leaders, RequiredCount share, DateOnly until)
    {
        var people = body.Appointments.ToLookup(a => PersonNameNormaliser.Key(a.Name), a => a.Person);
        var terms = LeadersOf(body, leaders, people).Where(term => term.Start <= until).OrderBy(term => term.Start).ToList();
        if (terms.Count > MostLeaders)
            throw new TableException(
                $"{leaders.File} has more than {MostLeaders} leaders of one body. Keep those that you want to compare."
            );
        if (terms.Concat(body.Appointments).FirstOrDefault(a => a.From is null) is { } undated)
            throw new TableException($"{undated.Name} (line {undated.Line}) has no start. To count who joined under a leader, add it.");
        var changes = body.Changes(until);
        return [.. terms.Select((term, at) => Under(term, term.Gone ?? terms.ElementAtOrDefault(at + 1)?.From))];

        JoinedUnder Under(HeldSeat leader, ListedDate? gone)
        {
            var self = people[PersonNameNormaliser.Key(leader.Name)].ToHashSet();
            var inherited = body.SittingOn(leader.Start).Select(a => a.Person).Except(self).ToHashSet();
            if (!body.HasPast)
            {
                var sitting = body.SittingOn(until).FindAll(seat => !self.Contains(seat.Person));
                var came = sitting.Count(seat => !inherited.Contains(seat.Person) && !(gone?.First <= seat.Start));
                return new(leader.Name, [new(ListedDate.Of(until), came, sitting.Count)], gone?.First <= until ? gone : null);
            }
            List<JoinedCount> steps = [new(leader.From!, 0, inherited.Count)];
            foreach (var day in changes.Where(day => day.Key > leader.Start && (gone is null || day.Key < gone.First)))
            {
                var colleagues = day.Where(change => !self.Contains(change.Seat.Person)).ToList();
                var joined = colleagues.Where(change => !inherited.Contains(change.Seat.Person)).Sum(change => change.By);
                steps.Add(new(day.First().On, steps[^1].Joined + joined, steps[^1].Colleagues + colleagues.Sum(change => change.By)));
            }
            return new(leader.Name, steps, gone?.First <= until ? gone : null)
            {
                Majority = steps.Find(step => step.Joined >= share.Needed(step.Colleagues))?.On,
            };
        }
    }

    // A table of leaders may cover several bodies. If the list names none, its leaders are those who sat in it.
    private static List<HeldSeat> LeadersOf(ListedBody body, AppointmentList leaders, ILookup<string, string> people)
    {
        if (leaders.Bodies is [var only] && (only.Name.Length == 0 || body.Name.Length == 0))
            return only.Appointments;
        if (body.Name.Length > 0)
            return leaders.Bodies.Find(led => led.Name.Equals(body.Name, StringComparison.OrdinalIgnoreCase))?.Appointments ?? [];
        return
            leaders.Bodies.FindAll(led => led.Appointments.Exists(a => people.Contains(PersonNameNormaliser.Key(a.Name)))) is [var theirs]
            ? theirs.Appointments
            : throw new TableException(
                $"{leaders.File} has leaders of several bodies. Keep those of one, or add a column \"Body\" to the list."
            );
    }
}
