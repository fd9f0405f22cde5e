namespace Apparat.Rulebooks.Control;

/// <summary>Remove the holders of most seats, and choose who follows them.</summary>
internal sealed class ReplaceColleagues : IKeepingMove
{
    public IEnumerable<Act>? By(SittingDirectors directors)
    {
        var replaceable = (
            from seats in directors.Board.Classes
            let removal = directors.Use(ActKind.Remove, directors.Organisation.Ways(RuleIds.Remove).Where(way => way.Covers(seats)))
            let refill = directors.Use(ActKind.Refill, directors.Organisation.RefillsOf(seats))
            where removal is not null && refill is not null
            select (Class: seats, Acts: new[] { removal, refill with { Day = Math.Max(removal.Day, refill.Day) } })
        ).ToList();
        if (replaceable.Sum(one => one.Class.Seats) < directors.Board.Majority)
            return null;
        return from one in replaceable
            from act in one.Acts
            orderby act.Kind
            group (Act: act, one.Class) by (act.Kind, act.Vote) into same
            select same.First().Act with
            {
                Classes = [.. same.Select(one => one.Class)],
                Seats = same.Sum(one => one.Class.Seats),
            };
    }
}
