namespace Apparat.Runs;

/// <summary>Calls a person by their career: the last branch that they led, or else their seat in the decisive body, or their highest.</summary>
internal sealed class CareerWording(Trace trace, TraceEntryWording phrases)
{
    /// <summary>Null for somebody who has held no seat before this entry.</summary>
    public string? Before(TraceEntry promotion) => Before(promotion.Person, promotion);

    public string? Before(PersonId person, TraceEntry moment)
    {
        var charter = trace.Scenario.Charter;
        var held = trace
            .FirstHolders.Where(first => first.Person == person)
            .Select(first => (first.Seat, Entry: (TraceEntry?)null))
            .Concat(
                from e in trace.Entries.TakeWhile(e => e != moment)
                where e.Kind == TraceKind.Placed && e.Person == person
                select (Seat: new Seat(e.Organ, (int)e.Value), Entry: (TraceEntry?)e)
            )
            .ToList();
        if (held.FindLastIndex(one => charter[one.Seat.Organ].LeadsBranches) is >= 0 and var post)
            return Boss(held[post].Seat.Number, held[post].Entry);
        if (held.Count == 0)
            return null;
        var (seat, entry) = held.MaxBy(one => (one.Seat.Organ == trace.Scenario.Question?.DecisiveBody, charter[one.Seat.Organ].Rank));
        var body = phrases.The(seat.Organ, start: false);
        return phrases.IsPost(seat.Organ) ? $"a former {charter[seat.Organ].Name}"
            : entry is { } placed ? Invariant($"a member of {body} since {Year(placed)}")
            : $"a veteran of {body}";
    }

    /// <summary>Whether an entry gives a branch one of the bosses whom it names as its next.</summary>
    public static bool IsRealAppointment(Scenario scenario, TraceEntry e) =>
        e.Kind == TraceKind.Placed
        && scenario.Charter[e.Organ].LeadsBranches
        && scenario.Cast.Branches.ElementAtOrDefault((int)e.Value)?.NextBosses.Contains(e.Person) == true;

    /// <summary>A branch by its name. One that has only a number is nothing that a reader could know.</summary>
    public static string Place(Cast cast, int branch) =>
        cast.Branches.ElementAtOrDefault(branch) switch
        {
            null => "a branch",
            { IsNumbered: false } named => named.Name,
            var numbered =>
                $"a {(cast.Branches.Any(other => other.Members > numbered.Members && !other.IsNumbered) ? "smaller " : "")}{Kind(numbered)}",
        };

    /// <summary>What the numbered branches are called: "province".</summary>
    public static string Kind(Branch branch) =>
        branch.IsNumbered && branch.Name.TrimEnd("0123456789 ".ToCharArray()) is [_, ..] kind ? kind.ToLowerInvariant() : "branch";

    private string Boss(int branch, TraceEntry? placed)
    {
        var boss = $"the boss of {Place(trace.Scenario.Cast, branch)}";
        return placed switch
        {
            null => boss,
            { By.IsNone: true } e => Invariant($"{boss} since {Year(e)}"),
            { } e => Invariant($"{boss} (put there by {phrases.Name(e.By)} in {Year(e)})"),
        };
    }

    private int Year(TraceEntry e) => trace.Scenario.Calendar.FirstDayOf(e.Turn).Year;
}
