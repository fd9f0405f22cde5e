namespace Apparat.Runs;

/// <summary>Tells in numbers what a shortened chronicle does not tell by name: the renewal of a body, and the new members of a year.</summary>
internal sealed class RoutineSeatTeller(ChronicleFocus focus, TraceEntryWording phrases)
{
    // By body, to whom each new member of the year owes the seat.
    private readonly SortedDictionary<int, List<PersonId>> _patronsOfYear = [];

    public void Count(TraceEntry placed)
    {
        _patronsOfYear.TryAdd(placed.Organ.Index, []);
        _patronsOfYear[placed.Organ.Index].Add(placed.By);
    }

    /// <summary>All that was counted since the last call; null if nothing was.</summary>
    public ChronicleLine? SumUp(int year)
    {
        if (_patronsOfYear.Count == 0)
            return null;
        var text = string.Join(". ", _patronsOfYear.Select((body, place) => Joining(new OrganId(body.Key), body.Value, place == 0)));
        _patronsOfYear.Clear();
        var from = focus.Scenario.Calendar.From;
        return new(year == from.Year ? from : new DateOnly(year, 1, 1), Invariant($"During {year}"), "summary", $"{text}.");
    }

    /// <summary>Null if the body is a lesser one, or other lines name its new members.</summary>
    public ChronicleLine? TellRenewal(MonthOfTrace month, int at, ChronicleLine line)
    {
        var renewed = month.Entries[at];
        if (!focus.IsMain(renewed.Organ))
            return null;
        var patrons = PatronsOfNewcomers(month, at);
        if (patrons.Count == 0)
            return TellUnchanged(month, at, line);
        if (focus.HasTiers && renewed.Organ == focus.Prize)
            return null;
        // The new holder of a post is named in another line, so this one could only say who elected them.
        if (phrases.IsPost(renewed.Organ) && TraceEntryWording.ElectorsOf(renewed) is null)
            return null;
        return line.Saying(phrases.Renews(renewed with { Value = patrons.Count }, OwedTo(patrons)));
    }

    // All the bodies that the same electors leave as they were share a sentence.
    private ChronicleLine TellUnchanged(MonthOfTrace month, int at, ChronicleLine line)
    {
        var entries = month.Entries;
        var electors = TraceEntryWording.ElectorsOf(entries[at]);
        var kept = Enumerable
            .Range(at, entries.Length - at)
            .Where(other =>
                entries[other].Kind == TraceKind.Renewed
                && focus.IsMain(entries[other].Organ)
                && TraceEntryWording.ElectorsOf(entries[other]) == electors
                && (electors is not null || other == at)
                && (entries[other].Yes == 0) == (entries[at].Yes == 0)
                && PatronsOfNewcomers(month, other).Count == 0
            )
            .ToList();
        foreach (var other in kept)
            month.Silent[other] = true;
        return line.Saying(phrases.Keeps(kept.ConvertAll(other => entries[other].Organ), entries[at]));
    }

    private static List<PersonId> PatronsOfNewcomers(MonthOfTrace month, int renewed)
    {
        var entries = month.Entries;
        return
        [
            .. Enumerable
                .Range(0, renewed)
                .Where(at => entries[at].Kind == TraceKind.Placed && entries[at].Organ == entries[renewed].Organ && !month.IsBack(at))
                .Select(at => entries[at].By),
        ];
    }

    private string Joining(OrganId body, List<PersonId> patrons, bool isFirst)
    {
        var (members, join) = patrons.Count == 1 ? ("new member", "joins") : ("new members", "join");
        var subject = isFirst ? $"{patrons.Count} {members}" : $"{patrons.Count}";
        return $"{subject} {join} {phrases.The(body, start: false)}{OwedTo(patrons)}";
    }

    private string OwedTo(List<PersonId> patrons)
    {
        var thanks = patrons
            .Where(patron => !patron.IsNone)
            .CountBy(patron => patron)
            .OrderByDescending(seats => seats.Value)
            .ThenBy(seats => seats.Key.Index)
            .Select(
                (seats, place) =>
                    patrons.Count == 1 ? $"thanks to {phrases.Name(seats.Key)}"
                    : seats.Value == patrons.Count ? $"all thanks to {phrases.Name(seats.Key)}"
                    : $"{seats.Value}{(place == 0 ? " of them thanks" : "")} to {phrases.Name(seats.Key)}"
            )
            .ToList();
        return thanks.Count == 0 ? "" : $", {Writing.List(thanks)}";
    }
}
