namespace Apparat.Seats;

/// <summary>Gives each person one seat at a time: where their rows overlap, the later appointment counts.</summary>
internal sealed class SeatOverlapResolver
{
    private const int DaysOfHandover = 366;

    private readonly List<string> _merged = [];
    private readonly List<string> _namesakes = [];

    public IEnumerable<string> Notes
    {
        get
        {
            if (_merged.Count > 0)
                yield return $"Counted once, though in several rows at a time: {OutlookWording.Some([.. _merged.Distinct()])}. Namesakes need a column \"Member id\".";
            if (_namesakes.Count > 0)
                yield return $"Counted as namesakes, since no date tells which appointer came later: {OutlookWording.Some([.. _namesakes.Distinct()])}.";
        }
    }

    public List<HeldSeat> Settle(IEnumerable<HeldSeat> rows) =>
        [.. rows.GroupBy(row => row.Person).SelectMany(own => own.Count() == 1 ? own : OfOneName([.. own]))];

    private static bool Outlasts(HeldSeat row, ListedDate? end) => ((row.Gone ?? row.TermEnds)?.First ?? DateOnly.MaxValue) > end?.First;

    private IEnumerable<HeldSeat> OfOneName(List<HeldSeat> rows)
    {
        var haveNoOrder = rows.DistinctBy(row => (row.From, row.Gone, row.TermEnds)).Count() == 1;
        if (!haveNoOrder || rows.TrueForAll(row => row.AppointedBy == rows[0].AppointedBy))
            return InTurn(rows);
        _namesakes.Add(rows[0].Name);
        return rows.Select(row => row with { Person = $"{row.Person} {row.Line}" });
    }

    private List<HeldSeat> InTurn(List<HeldSeat> rows)
    {
        // The seats that are not over yet, with the next on top. One that outlasts a later row, such as a spell in the chair, goes on after it.
        var (done, open) = (new List<HeldSeat>(), new Stack<HeldSeat>());
        foreach (var row in rows.OrderBy(r => r.Start).ThenBy(r => (r.Gone ?? r.TermEnds)?.Last ?? DateOnly.MaxValue))
        {
            while (open.TryPeek(out var over) && over.Gone?.First < row.Start)
                done.Add(open.Pop());
            var earlier = open.TryPeek(out var top) ? top : null;
            if (earlier is not null)
            {
                done.Add(earlier with { Gone = row.From ?? ListedDate.Of(row.Start), Ending = SeatEnding.Reappointed });
                if (Outlasts(earlier, ListedDate.Of(row.Start.AddDays(DaysOfHandover))))
                    _merged.Add(row.Name);
            }
            while (open.TryPeek(out var covered) && !Outlasts(covered, row.Gone))
                open.Pop();
            if (open.TryPop(out var resumed))
                open.Push(resumed with { From = row.Gone });
            var first = earlier?.FirstAppointedBy ?? earlier?.AppointedBy ?? row.FirstAppointedBy;
            open.Push(
                row with
                {
                    FirstAppointedBy = first == row.AppointedBy || first is "" ? null : first,
                    Ending = resumed is null ? row.Ending : SeatEnding.Reappointed,
                }
            );
        }
        return [.. done, .. open];
    }
}
