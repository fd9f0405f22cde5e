namespace Apparat.Runs;

/// <summary>Tells who takes or leaves the seats that a shortened chronicle follows, and the events that fill or empty them.</summary>
internal sealed class SeatChangeTeller(
    Trace trace,
    ChronicleFocus focus,
    TraceEntryWording phrases,
    CareerWording careers,
    AsideWording asides
)
{
    private readonly Scenario _scenario = trace.Scenario;
    private readonly OrganId? _title = Chronicle.TitleIn(trace);

    /// <summary>One sentence for all that a person gains in a month, or loses.</summary>
    public ChronicleLine Tell(MonthOfTrace month, int at, ChronicleLine line)
    {
        var entries = month.Entries;
        var (first, isBack) = (entries[at], month.IsBack(at));
        var seats = month.Take(at, other =>
            entries[other].Kind == first.Kind
            && entries[other].Person == first.Person
            && entries[other].By == first.By
            && focus.IsTold(entries[other])
            && month.IsBack(other) == isBack
        );
        var organs = seats.ConvertAll(seat => seat.Organ);
        var branch = focus.BranchOf(seats);
        line = line with { Seats = [.. organs] };
        if (focus.IsBrief && organs.Exists(phrases.IsPost))
            organs.RemoveAll(organ => !phrases.IsPost(organ) && !focus.IsMain(organ));
        return first.Kind == TraceKind.Left
            ? line.Saying(phrases.Leaves(phrases.Name(first.Person), organs, branch))
            : TellPlacing(month, at, line, organs, branch);
    }

    /// <summary>An event, with the seat that it fills.</summary>
    public ChronicleLine TellEvent(MonthOfTrace month, int at, ChronicleLine line)
    {
        var dated = _scenario.Events[(int)month.Entries[at].Value];
        line = line with { Event = dated };
        if (dated.Happening.Fills is { } filled && month.PlacedByEvent(at, filled) is { } placed)
            return WithVotesForTitle(line with { Seats = [placed.Organ] }, line.Text, placed);
        var next = month.Entries.ElementAtOrDefault(at + 1);
        return line with { IsMinor = next.Kind == TraceKind.Heard || (next.Kind == TraceKind.Left && !focus.IsMain(next.Organ)) };
    }

    private ChronicleLine TellPlacing(MonthOfTrace month, int at, ChronicleLine line, List<OrganId> organs, string? branch)
    {
        var entries = month.Entries;
        var (placed, isBack) = (entries[at], month.IsBack(at));
        if (entries.Take(at).Any(e => (e.Kind, e.Person) == (TraceKind.HandedOn, placed.Person) && organs.Contains(e.Organ)))
        {
            var client = Called([placed], placed.By)[0] is { } called ? $", {called}" : "";
            return WithVotesForTitle(line, $"{line.By} leaves {phrases.Seat(organs.Find(phrases.IsPost))} to a follower{client}.", placed);
        }
        var patron = PatronOf(placed, organs);
        if (focus.HasTiers && !isBack && IsClientInPrize(placed))
        {
            // The clients whom one leader brings into the prize share a sentence.
            var beside = month.Take(at, other => IsClientInPrize(entries[other]) && entries[other].By == placed.By);
            if (beside.Count > 0 || organs.Count == 1)
                return line.Saying(phrases.Enter(Called([placed, .. beside], patron), placed.Organ, patron));
        }
        var who = focus.HasTiers ? Called([placed], PersonId.None)[0] ?? line.Person! : line.Person!;
        return WithVotesForTitle(line, phrases.Takes(who, organs, patron, isBack, branch), placed);
    }

    // The credit for an election goes to the largest following among the votes, which in brief would read as an appointment.
    private PersonId PatronOf(TraceEntry placed, List<OrganId> organs)
    {
        var readsAsAppointment = focus.IsBrief && organs.Exists(organ => _scenario.Charter[organ].IsOffice);
        return placed.By != placed.Person && organs.Exists(focus.IsMain) && !readsAsAppointment ? placed.By : PersonId.None;
    }

    private bool IsClientInPrize(TraceEntry e) =>
        e.Kind == TraceKind.Placed && e.Organ == focus.Prize && !phrases.IsPost(e.Organ) && !focus.IsLeader(e.Person);

    // Of several people without a name, the first is called by their career. Beside a name, that would read as the named person's.
    private List<string?> Called(List<TraceEntry> placed, PersonId patron)
    {
        var first = placed.Exists(e => IsNamed(e.Person, patron)) ? -1 : placed.FindIndex(e => careers.Before(e) is not null);
        return
        [
            .. placed.Select(
                (e, place) =>
                    IsNamed(e.Person, patron) ? phrases.Name(e.Person)
                    : place == first ? careers.Before(e)
                    : null
            ),
        ];
    }

    // One page does not call a real person the client of a leader when only the lot has made them so.
    private bool IsNamed(PersonId person, PersonId patron) =>
        person.Index < _scenario.Cast.People.Length
        && (!focus.IsBrief || patron.IsNone || _scenario.Cast.Ties.Any(tie => (tie.From, tie.To) == (person, patron)));

    private ChronicleLine WithVotesForTitle(ChronicleLine line, string text, TraceEntry placed)
    {
        var takesTitle = focus.HasTiers && _title is { } title && line.Seats.Contains(title);
        var votes = takesTitle ? asides.TitleAndVotes(placed.Person, placed.Turn) : "";
        return (line with { IsAboutTitle = votes.Length > 0 }).Saying(text + votes);
    }
}
