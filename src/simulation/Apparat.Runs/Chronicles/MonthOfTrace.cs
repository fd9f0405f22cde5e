namespace Apparat.Runs;

/// <summary>The entries of one month, and what else happened in it to the person of each. An entry is named by its place.</summary>
internal sealed class MonthOfTrace(TraceEntry[] entries)
{
    // A congress makes hundreds of entries, but each person has only a few.
    private readonly ILookup<int, int> _placesOfPerson = Enumerable.Range(0, entries.Length).ToLookup(at => entries[at].Person.Index);
    private readonly int[] _carried =
    [
        .. Enumerable.Range(0, entries.Length).Where(at => entries[at] is { Kind: TraceKind.Voted, Value: > 0 }),
    ];
    private readonly int[] _events = [.. Enumerable.Range(0, entries.Length).Where(at => entries[at].Kind == TraceKind.Happened)];

    public TraceEntry[] Entries => entries;

    /// <summary>The entries that get no line of their own, since another line tells them.</summary>
    public bool[] Silent { get; } = new bool[entries.Length];

    /// <summary>The like entries from a place on that no line has told. They now count as told.</summary>
    public List<TraceEntry> Take(int from, Func<int, bool> isLike)
    {
        var taken = new List<TraceEntry>();
        for (var at = from; at < entries.Length; at++)
        {
            if (Silent[at] || !isLike(at))
                continue;
            taken.Add(entries[at]);
            Silent[at] = true;
        }
        return taken;
    }

    /// <summary>The first seat in a body that the event at a place has filled; null if it filled none.</summary>
    public TraceEntry? PlacedByEvent(int happened, OrganId body)
    {
        var effects = entries.Skip(happened + 1).TakeWhile(e => e.Kind is TraceKind.Placed or TraceKind.Left && e.Clause == default);
        return effects.Where(e => e.Kind == TraceKind.Placed && e.Organ == body).ToList() is [var first, ..] ? first : null;
    }

    public bool IsFilledByEvent(int at, Scenario scenario) =>
        Array.Exists(_events, earlier => earlier < at && scenario.Events[(int)entries[earlier].Value].Happening.Fills == entries[at].Organ);

    public bool CarriesOutMotion(int at) => MotionsBehind(at).Any();

    public bool IsVotedOut(int at) =>
        MotionsBehind(at).Any(vote => entries[vote].Move.Object == entries[at].Organ.Index || entries[vote].Move.Kind == MoveKind.Other);

    /// <summary>Whether somebody whose seat was voted away is chosen for it again.</summary>
    public bool IsBackFromVote(int at) => InSameBody(at, TraceKind.Left).Any(left => left < at && IsVotedOut(left));

    /// <summary>Whether somebody who leaves a body is back in it within the month, and so has kept the seat.</summary>
    public bool IsBack(int at) =>
        entries[at].Kind == TraceKind.Left
            ? InSameBody(at, TraceKind.Placed).Any(placed => placed > at)
            : InSameBody(at, TraceKind.Left).Any(left => left < at);

    public bool IsGone(int at) =>
        OfSamePerson(at, TraceKind.Stood)
            .Any(earlier => earlier < at && (Standing)(int)entries[earlier].Value is Standing.Dead or Standing.Expelled or Standing.Exiled);

    private IEnumerable<int> MotionsBehind(int at) =>
        _carried.Where(vote => vote < at && entries[vote].Clause == entries[at].Clause && IsAgainst(entries[vote], entries[at].Person));

    private static bool IsAgainst(in TraceEntry vote, PersonId person) =>
        vote.Person == person || vote.Second == person || vote.Third == person;

    private IEnumerable<int> OfSamePerson(int at, TraceKind kind) =>
        _placesOfPerson[entries[at].Person.Index].Where(other => entries[other].Kind == kind);

    private IEnumerable<int> InSameBody(int at, TraceKind kind) =>
        OfSamePerson(at, kind).Where(other => entries[other].Organ == entries[at].Organ);
}
