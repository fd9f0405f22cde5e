using System.Globalization;

namespace Apparat.Seats;

/// <summary>Tables that a recount writes as CSV.</summary>
internal static class RecountCsv
{
    /// <summary>A members.csv with the seats as they were read, in which the user can fill in the appointers.</summary>
    public static string Members(VotingRecord record)
    {
        var isDated = record.Votes[0].IsDated;
        // A row without dates would put one group in place of all that the ballots give.
        var groups = record.SeatsInVotes.ToLookup(seat => seat.Member, seat => seat.Group);
        (string Heading, bool IsWanted, Func<Roster, Membership, string> Cell)[] all =
        [
            ("name", true, (_, seat) => seat.Member.Name),
            ("from", isDated, (_, seat) => DateText.Iso(seat.From)),
            ("to", isDated, (_, seat) => seat.To == DateOnly.MaxValue ? "" : DateText.Iso(seat.To)),
            ("appointed_by", true, (_, seat) => seat.AppointedBy),
            ("group", true, (_, seat) => isDated || groups[seat.Member].All(seat.Group.Equals) ? seat.Group : ""),
            ("weight", record.Rosters.Any(r => r.HasWeights), (_, seat) => seat.Weight.ToString(CultureInfo.InvariantCulture)),
            ("body", isDated && record.Rosters.Any(r => r.Body.Length > 0), (roster, _) => roster.Body),
        ];
        var columns = Array.FindAll(all, c => c.IsWanted);
        var rows = record.Rosters.SelectMany(r => r.Memberships, (roster, seat) => Row(columns.Select(c => c.Cell(roster, seat))));
        return string.Concat(rows.Distinct().Prepend(Row(columns.Select(c => c.Heading))));
    }

    /// <summary>A row for each member and a column for each vote, in the codes that pscl::rollcall takes by default.</summary>
    public static string Matrix(VotingRecord record)
    {
        var votes = record.Held.ToList();
        var rows = record
            .Memberships.Select(m => m.Member)
            .Distinct()
            .ToDictionary(m => m, _ => Enumerable.Repeat("9", votes.Count).ToArray());
        foreach (var (i, vote) in votes.Index())
        {
            foreach (var stance in vote.Stances)
                rows[stance.Seat.Member][i] =
                    !stance.IsCast ? "NA"
                    : stance.Side == Side.For ? "1"
                    : "0";
        }
        var headings = votes.Select(v =>
            string.Join(
                ' ',
                new[] { v.IsDated ? DateText.Iso(v.Date) : "", record.Rosters.Length > 1 ? v.Roster.Body : "", v.Title }.Where(p =>
                    p.Length > 0
                )
            )
        );
        return string.Concat(rows.Select(row => Row(row.Value.Prepend(row.Key.Name))).Prepend(Row(headings.Prepend("name"))));
    }

    private static string Row(IEnumerable<string> cells) => $"{string.Join(',', cells.Select(CsvText.Cell))}\n";
}
